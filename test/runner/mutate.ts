// `npm run mutate -- FOLDER [TEST…]`: lets Stryker change the code in a folder of src/, one small change at a time, and lists
// the changes that no test notices. Stryker is installed in build/, so that CI and other contributors do not need it.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, relative } from "node:path";
import { needsOfFile, testFiles } from "./selection.ts";

/** Version 9 runs on Node.js 20. */
const VERSION = "9.6.1";
const TOOLS = `build/stryker-${VERSION}`;
const STRYKER = `${TOOLS}/node_modules/.bin/stryker`;

const BUNDLE = "node --import tsx test/runner/bundle-main.ts";

const USAGE = `Usage: npm run mutate -- FOLDER [TEST…] [--OPTION=VALUE…]
  FOLDER  a folder or file in src/, such as src/metrics
  TEST    test files or folders; by default the folder of that name in test/
  OPTION  for Stryker, such as --concurrency=4
Tests that need a cluster are left out.`;

function main([path = "", ...rest]: readonly string[]): number {
  const options = rest.filter((word) => word.startsWith("--"));
  const chosenTests = rest.filter((word) => !options.includes(word));
  const source = relative(".", path);
  if (!source.startsWith("src/") || !existsSync(source)) return usageError(`"${path}" is not a folder or file in src/`);
  const isFolder = statSync(source).isDirectory();
  const ownTests = (isFolder ? source : dirname(source)).replace("src", "test");
  const places = chosenTests.length > 0 ? chosenTests : [ownTests];
  const empty = places.find((place) => testsIn(place).length === 0);
  if (empty !== undefined) return usageError(`${empty} has no test that runs without a cluster`);

  if (!existsSync(STRYKER) && install() !== 0) return 1;
  const output = `build/mutation/${source.replaceAll("/", "-")}`;
  const config = strykerConfig(isFolder ? `${source}/**/*.ts` : source, places.flatMap(testsIn), output);
  mkdirSync(output, { recursive: true });
  writeFileSync(`${output}/stryker.json`, JSON.stringify(config));
  return run("nice", STRYKER, "run", `${output}/stryker.json`, ...options);
}

function testsIn(place: string): readonly string[] {
  return testFiles.filter((file) => !relative(place, file).startsWith("..") && !needsOfFile(file).includes("lab"));
}

function install(): number {
  const packages = ["core", "tap-runner"].map((name) => `@stryker-mutator/${name}@${VERSION}`);
  return run("npm", "install", "--ignore-scripts", `--prefix=${TOOLS}`, ...packages);
}

function strykerConfig(sources: string, tests: readonly string[], output: string): object {
  return {
    mutate: [sources],
    // Most strings are texts for people, and a test for each would only repeat it.
    mutator: { excludedMutations: ["StringLiteral"] },
    buildCommand: [BUNDLE, ...tests].join(" "),
    testRunner: "tap",
    tap: { testFiles: tests.map((file) => file.replace(/\.ts$/, ".js")), nodeArgs: ["--test-reporter=tap"] },
    concurrency: 1,
    // A timeout counts as noticed, so it must not happen just because the machine is busy.
    timeoutMS: 30_000,
    // esbuild checks no types.
    disableTypeChecks: false,
    ignorePatterns: ["/build"],
    tempDirName: `${output}/sandbox`,
    reporters: ["progress", "clear-text", "html", "json"],
    clearTextReporter: { logTests: false, reportTests: false },
    jsonReporter: { fileName: `${output}/report.json` },
    htmlReporter: { fileName: `${output}/report.html` },
  };
}

function run(command: string, ...args: readonly string[]): number {
  // Single tests that need more than Node.js are skipped, as in `npm run test:unit`. Those that need only openssl
  // run, because they are quick, and every change of the TLS settings would survive without them.
  const env = { ...process.env, TEST_UNIT: "1", TEST_UNIT_ALLOWS: "openssl" };
  return spawnSync(command, args, { stdio: "inherit", env }).status ?? 1;
}

function usageError(message: string): number {
  console.error(`error: ${message}\n${USAGE}`);
  return 2;
}

process.exitCode = main(process.argv.slice(2));
