// main.ts CONCURRENCY TIMEOUT_SECONDS FILE...: runs the test files that this machine can run, in that order, and ends with
// a line on what was skipped. With TEST_STRICT=1, a skip is a failure. Failures are also appended to the file that
// TEST_FAILURES names.
import { appendFileSync, writeFileSync } from "node:fs";
import { pipeline } from "node:stream/promises";
import { run } from "node:test";
import { spec } from "node:test/reporters";
import { skipReason } from "../needs.ts";
import { needsOfFile } from "./files.ts";

const [concurrency, timeoutSeconds, ...all] = process.argv.slice(2);
const counts = { passed: 0, failed: 0, skippedTests: 0, skippedFiles: 0 };
const reasons = new Set<string>();

const files = all.filter((file) => {
  const reason = skipReason(needsOfFile(file));
  if (reason === undefined) return true;
  console.log(`﹣ ${file} # ${reason}`);
  counts.skippedFiles += 1;
  reasons.add(reason);
  return false;
});

// The option `forceExit` would also end this process, before its last line.
process.execArgv.push("--test-force-exit");
const tests = run({
  files,
  concurrency: Number(concurrency),
  timeout: Number(timeoutSeconds) * 1_000,
});
tests.on("test:fail", ({ name, details }) => {
  counts.failed += 1;
  const failuresFile = process.env["TEST_FAILURES"];
  if (failuresFile !== undefined)
    appendFileSync(failuresFile, `✖ ${name}\n  ${details.error.message}\n`);
});
tests.on("test:pass", ({ skip, details }) => {
  if (skip) {
    counts.skippedTests += 1;
    reasons.add(skip === true ? "no reason given" : skip);
  } else if (details.type !== "suite") counts.passed += 1;
});
await pipeline(tests, new spec(), process.stdout, { end: false });

const isIncomplete = reasons.size > 0 && process.env["TEST_STRICT"] === "1";
if (isIncomplete) console.log("error: TEST_STRICT=1 allows no skipped test");
const summaryFile = process.env["TEST_SUMMARY"];
if (summaryFile === undefined) console.log(summary());
else writeFileSync(summaryFile, `${summary()}\n`);
process.exitCode = counts.failed > 0 || isIncomplete ? 1 : 0;

function summary(): string {
  const { passed, failed, skippedTests, skippedFiles } = counts;
  const result = `Tests: ${passed} passed, ${failed} failed, ${skippedTests} skipped`;
  if (reasons.size === 0) return result;
  return `${result}, and ${skippedFiles} of ${all.length} files skipped (${[...reasons].sort().join(", ")}). To run them: "npm test" as root on Debian, outside a container or in a privileged one.`;
}
