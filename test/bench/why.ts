// The CPU time of `why` for large journals: the real command, against stand-ins for the exporters.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { launchCommand } from "../../lab/launcher.ts";
import { serve } from "../why/exporters.ts";
import { absence, cutOff, type Lines, recorded, totemOf } from "../helpers/journals.ts";
import type { Section } from "./measure.ts";

const NODES = 32;
const RUNS = 3;
const SECONDS_APART = 180;
const NOW_SECONDS = 30 * 86_400;

const names = Array.from({ length: NODES }, (_, index) => `node${index + 1}`);

/** The cable of one node after the other is pulled. */
function journalOf(own: string, events: number): Lines {
  const others = names.filter((name) => name !== own);
  const incidents = Array.from({ length: events / 4 }, (_, index) => {
    const seconds = NOW_SECONDS - (index + 1) * SECONDS_APART;
    const victim = `node${(index % NODES) + 1}`;
    return victim === own ? cutOff(seconds, ...others) : absence(seconds, victim);
  });
  return incidents.reverse().flat().slice(-events);
}

/** User and system time of all threads, including the start of Node.js. */
async function cpuSeconds(url: string): Promise<number> {
  const command = [...launchCommand(), "why", "--since=30d", `--url=${url}`];
  const script = 'TIMEFORMAT="%U %S"; time "$@"';
  const { stdout, stderr } = await promisify(execFile)("bash", ["-c", script, "bash", ...command], {
    env: { ...process.env, LC_ALL: "C" },
  });
  if (!stdout.includes("node1 was cut off") || stdout.includes("Cannot query")) {
    throw new Error(`unexpected answer:\n${stdout}`);
  }
  return stderr.split(" ").reduce((sum, text) => sum + Number(text), 0);
}

async function measure(events: number): Promise<number> {
  const standIns = names.map((name) => ({ events: recorded(journalOf(name, events)), totem: totemOf(3) }));
  using exporters = await serve(standIns, names, NOW_SECONDS);
  let best = Infinity;
  for (let run = 0; run < RUNS; run++) best = Math.min(best, await cpuSeconds(exporters.urlOf(1)));
  return best;
}

export async function measureWhy(): Promise<Section> {
  const small = await measure(1000);
  const full = await measure(10_000);
  return {
    title: "The command `why`",
    text: `CPU time of the whole command, best of ${RUNS} runs, reading ${NODES} journals in which one node after the other is cut off. A journal is full at 10,000 events.`,
    table: [
      ["Events on each node", "CPU seconds", "Relative"],
      ["1,000", small.toFixed(1), "1"],
      ["10,000", full.toFixed(1), (full / small).toFixed(1)],
    ],
  };
}
