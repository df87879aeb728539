// Plays random histories until one breaks a rule, and shrinks that one.
import fc from "fast-check";
import { histories, type History } from "./history.ts";
import { judge } from "./judge.ts";
import { play } from "./play.ts";
import { describeRecording } from "./recording.ts";

export async function assertRules(history: History): Promise<void> {
  const recording = await play(history);
  const lines = judge(recording).map(({ rule, text }) => `${rule}: ${text}`);
  if (lines.length > 0) throw new Error([...lines, describeRecording(recording)].join("\n"));
}

/** The variables HISTORIES and SEED make it a longer or another run. */
export async function assertHistories(check: (history: History) => Promise<void>, count: number): Promise<void> {
  const { HISTORIES = count, SEED = 1 } = process.env;
  await fc.assert(fc.asyncProperty(histories, check), {
    numRuns: Number(HISTORIES),
    seed: Number(SEED),
    plugins: [fc.unbiased()],
    includeErrorInReport: true,
  });
}
