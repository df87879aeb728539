// `npm start` and `npm run lab`: runs the exporter on the best corosync that this machine allows.
import { lacks, type Need } from "../lab/lacks.ts";
import { UsageError } from "../src/config/usage-error.ts";
import { errorText } from "../src/text.ts";
import { watchHost } from "./host.ts";
import { runLoopback } from "./loopback.ts";
import { asksForHelp, HELP, type ModeName, type Options, readOptions } from "./options.ts";
import { runInNamespaces } from "./outside.ts";
import { say } from "./prompt.ts";
import { playRecording } from "./recording.ts";

interface Mode {
  readonly name: ModeName;
  readonly title: string;
  readonly needs: readonly Need[];
  /** Resolves when it serves. Leaves nothing running if it rejects. */
  readonly start: (options: Options) => Promise<void>;
}

/** The best comes first. */
const MODES: readonly Mode[] = [
  { name: "host", title: "monitoring this host", needs: ["host", "addon"], start: watchHost },
  { name: "cluster", title: "running a real cluster", needs: ["lab"], start: runInNamespaces },
  {
    name: "loopback",
    title: "running one real corosync on loopback",
    needs: ["loopback", "corosync"],
    start: runLoopback,
  },
  { name: "recording", title: "playing a recorded incident", needs: [], start: playRecording },
];

async function main(): Promise<void> {
  const argv = process.argv.slice(2);
  if (asksForHelp(argv)) {
    say(HELP);
    return;
  }
  const options = await readOptions(argv);
  const reasons: string[] = [];
  for (const { name, title, needs, start } of MODES) {
    if (name !== (options.mode ?? name)) continue;
    const missing = lacks(needs);
    if (missing !== undefined) {
      reasons.push(`${title} needs ${missing}`);
      continue;
    }
    say(
      reasons.length === 0
        ? `==> ${title}`
        : `==> ${title}, because ${reasons.join("; ")} (see docs/contribute/testing.md)`,
    );
    try {
      await start(options);
      return;
    } catch (error) {
      if (error instanceof UsageError) throw error;
      // The last line of a daemon's output says why it ended.
      reasons.push(
        `${title} failed: ${errorText(error)
          .trim()
          .replace(/\n.*\n|\n/s, " … ")}`,
      );
    }
  }
  throw new Error(`${reasons.join("; ")} (see docs/contribute/testing.md)`);
}

// Unlike the default, this runs the listeners for "exit".
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit());

try {
  await main();
} catch (error) {
  process.stderr.write(`error: ${errorText(error)}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}
