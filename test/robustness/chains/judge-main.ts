// npm run chains:judge -- [--all] [--text] FILE…
// Prints the recordings whose answer is not right, or all. With --text, also what `why` prints for people.
import { parseArgs } from "node:util";
import { judge } from "./judge.ts";
import { chainQuorumWordErrors } from "./quorum-words.ts";
import { injectionText, readRecording, spanText } from "./recording.ts";
import { replay, replayIncidents } from "./replay.ts";

const { values, positionals: paths } = parseArgs({
  options: { all: { type: "boolean", default: false }, text: { type: "boolean", default: false } },
  allowPositionals: true,
});
if (paths.length === 0) {
  console.error('Expected the files that "npm run chains" has recorded');
  process.exit(2);
}

const counts = { right: 0, open: 0, wrong: 0 };
for (const path of paths) {
  const recording = readRecording(path);
  const { truth } = recording;
  const incidents = await replayIncidents(recording);
  const report = await replay(recording);
  const judgement = judge(truth, incidents);
  const wrong = [...judgement.wrong, ...chainQuorumWordErrors(report, recording)];
  const verdict = wrong.length > 0 ? "wrong" : judgement.verdict;
  counts[verdict] += 1;
  if (verdict === "right" && !values.all) continue;

  console.log(`${path}: ${verdict}. ${truth.cluster}; 0 s is ${new Date(truth.startMs).toISOString()}`);
  for (const each of truth.injections) console.log(`  done   ${injectionText(each)}`);
  for (const fault of incidents.flatMap(({ faults }) => faults)) {
    const span = spanText(fault.startMs - truth.startMs, (fault.endMs ?? Infinity) - truth.startMs);
    const parts = [
      `${fault.cause} ${fault.nodes.join(" ")}`,
      ...(fault.times > 1 ? [`${fault.times} times`] : []),
      ...fault.reset.map((name) => `reset ${name}`),
      ...fault.shutDown.map((name) => `shut down ${name}`),
      ...(fault.undated ?? []).map(({ cause, node }) => `undated ${cause} ${node}`),
    ];
    console.log(`  said   ${span}: ${parts.join(", ")}`);
  }
  for (const text of wrong) console.log(`  WRONG  ${text}`);
  for (const text of judgement.open) console.log(`  open   ${text}`);
  if (values.text) console.log(report);
}
console.log(`${counts.right} right, ${counts.open} open, ${counts.wrong} wrong`);
process.exitCode = counts.wrong > 0 ? 1 : 0;
