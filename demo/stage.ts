// Prints the stage of scripts/bootstrap.sh that the demo needs for its command line.
import { lacks } from "../lab/lacks.ts";
import { UsageError } from "../src/config/usage-error.ts";
import { asksForHelp, type Options, readOptions } from "./options.ts";

type Stage = "none" | "run" | "lab" | "monitoring";

async function stageOf(argv: readonly string[]): Promise<Stage> {
  if (asksForHelp(argv)) return "none";
  try {
    return stageFor(await readOptions(argv));
  } catch (error) {
    // The demo reports it.
    if (error instanceof UsageError) return "none";
    throw error;
  }
}

function stageFor({ mode, hasMonitoring }: Options): Stage {
  const canWatchHost = lacks(["host"]) === undefined;
  switch (mode ?? (canWatchHost ? "host" : "cluster")) {
    case "host":
      return canWatchHost ? "run" : "none";
    case "cluster":
      return hasMonitoring ? "monitoring" : "lab";
    case "loopback":
      return "lab";
    case "recording":
      return "none";
  }
}

console.log(await stageOf(process.argv.slice(2)));
