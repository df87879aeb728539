// start.js SUITE [FILE...]: runs what this machine can run of a suite in selection.ts, or only these files. It ends with the
// failures, and a line on what was skipped. With TEST_STRICT=1, a skip is a failure.
import { execFile, spawnSync } from "node:child_process";
import { delimiter, resolve } from "node:path";
import { run } from "node:test";
import { lacks, PRIVILEGED } from "../../lab/lacks.ts";
import { skipReason } from "../helpers/needs.ts";
import { bundleTests } from "./bundle.ts";
import { reportProgress } from "./progress.ts";
import {
  hasShortWaits,
  isBundled,
  LONG_TIMEOUT_MS,
  needsOfFile,
  type Stage,
  stagesOfChosen,
  type Suite,
  suites,
} from "./selection.ts";

interface Tally {
  passed: number;
  skippedTests: number;
  skippedFiles: number;
  readonly failures: string[];
  readonly skipReasons: Set<string>;
}

/**
 * A test file reports its results on stdout, and `--test-force-exit` does not wait for that pipe, so the last results
 * would be lost whenever this process is slow to read. Worker threads run this too, and cannot load TypeScript.
 */
const BLOCKING_STDOUT = "process.stdout._handle?.setBlocking(true)";

/** The option `forceExit` of run() would also end this process, before its last line. */
const TEST_FLAGS = ["--test-force-exit", `--import=data:text/javascript,${encodeURIComponent(BLOCKING_STDOUT)}`];

const [name = "", ...chosenFiles] = process.argv.slice(2);
const suite = suites[name];
if (suite === undefined) {
  console.error(`error: unknown suite "${name}": expected ${Object.keys(suites).join(", ")}`);
  process.exitCode = 2;
} else if (needsUserNamespace(suite)) {
  process.exitCode = rerunInUserNamespace();
} else {
  process.exitCode = (await passes(suite)) ? 0 : 1;
}

/** Without root, clusters run only inside a user namespace. */
function needsUserNamespace({ isUnit }: Suite): boolean {
  return !isUnit && process.getuid?.() !== 0 && lacks(["lab"]) === undefined;
}

function rerunInUserNamespace(): number {
  const { execPath, execArgv, argv } = process;
  const command = [PRIVILEGED, execPath, ...execArgv, ...argv.slice(1)];
  return spawnSync("sh", command, { stdio: "inherit" }).status ?? 1;
}

async function passes(suite: Suite): Promise<boolean> {
  const isWhole = chosenFiles.length === 0;
  const stages = isWhole ? suite.stages : stagesOfChosen(chosenFiles);
  // `npm test -- FILE` also runs the files of the long suite.
  const timeoutMs = isWhole ? suite.timeoutMs : Math.max(suite.timeoutMs, LONG_TIMEOUT_MS);
  const tally: Tally = { passed: 0, skippedTests: 0, skippedFiles: 0, failures: [], skipReasons: new Set() };
  if (suite.isUnit) process.env["TEST_UNIT"] = "1";

  const checks = isWhole && suite.hasChecks ? runChecks(tally) : undefined;
  for (const stage of stages) await runStage(stage, timeoutMs, tally);
  if (checks !== undefined) process.stdout.write(await checks);

  const isIncomplete = tally.skipReasons.size > 0 && process.env["TEST_STRICT"] === "1";
  for (const failure of tally.failures) console.log(`✖ ${failure}`);
  if (isIncomplete) console.log("error: TEST_STRICT=1 allows no skipped test");
  console.log(summary(tally, stages.flatMap(({ files }) => files).length));
  return tally.failures.length === 0 && !isIncomplete;
}

/** Resolves with their output. They have a low priority, so that they delay no token of a cluster. */
function runChecks({ failures }: Tally): Promise<string> {
  return new Promise((resolve) => {
    execFile("sh", ["-c", "nice sh scripts/check.sh 2>&1"], (error, output) => {
      if (error !== null) failures.push("npm run check\n  See above.");
      resolve(output);
    });
  });
}

async function runStage({ files, concurrency, prepare }: Stage, timeoutMs: number, tally: Tally): Promise<void> {
  const runnable = files.filter((file) => {
    const reason = skipReason(needsOfFile(file));
    if (reason === undefined) return true;
    console.log(`﹣ ${file} # ${reason}`);
    tally.skippedFiles += 1;
    tally.skipReasons.add(reason);
    return false;
  });
  if (runnable.length === 0) return;

  const areBundled = runnable.every(isBundled);
  const programs = areBundled
    ? await bundleTests(runnable, "build/bundles")
    : new Map(runnable.map((file) => [resolve(file), file]));
  const shortWaits = [...programs].filter(([, file]) => hasShortWaits(file)).map(([program]) => program);

  // In Node.js 20, run() gives its processes no other environment and flags than ours.
  const { env: ownEnvironment, execArgv: ownFlags } = process;
  process.env = { ...ownEnvironment, TEST_SHORT_WAITS: shortWaits.join(delimiter), ...prepare?.() };
  process.execArgv = [areBundled ? "--enable-source-maps" : "--import=tsx", ...TEST_FLAGS];
  const tests = run({ files: [...programs.keys()], concurrency, timeout: timeoutMs });
  tests.on("test:fail", ({ name, details }) => {
    tally.failures.push(`${name}\n  ${details.error.message}`);
  });
  tests.on("test:pass", ({ skip, details }) => {
    if (skip) {
      tally.skippedTests += 1;
      tally.skipReasons.add(skip === true ? "no reason given" : skip);
    } else if (details.type !== "suite") tally.passed += 1;
  });
  for await (const text of reportProgress(tests, programs)) process.stdout.write(text);
  process.env = ownEnvironment;
  process.execArgv = ownFlags;
}

function summary(tally: Tally, fileCount: number): string {
  const { passed, failures, skippedTests, skippedFiles, skipReasons } = tally;
  const result = `Tests: ${passed} passed, ${failures.length} failed, ${skippedTests} skipped`;
  if (skipReasons.size === 0) return result;
  const reasons = [...skipReasons].sort();
  const advice = [...new Set(reasons.map(adviceFor))].join("; ");
  return `${result}, and ${skippedFiles} of ${fileCount} files skipped (${reasons.join(", ")}). To run them: ${advice}.`;
}

function adviceFor(reason: string): string {
  // This reason is given only if the compiler and the headers are there, so the build itself has failed.
  if (reason === "needs the native addons") return "correct the error in build/addons.log";
  if (reason === "needs the Git history, for the last release") return "use a full clone";
  return '"npm test" as root on Debian, outside a container or in a privileged one';
}
