// Which test files each command runs, and in which order. Only the path and the tags of a file decide that.
import { readdirSync, statSync } from "node:fs";
import { relative } from "node:path";
import type { Need } from "../../lab/lacks.ts";
import { type Environment, sanitizers, valgrind } from "./instruments.ts";
import { readTags, type Tags } from "./tags.ts";

/** A file without the tag `@group` is in the first group that matches its path. */
export const groupPatterns = {
  packaging: /^test\/packaging\//,
  longClusters: /^test\/e2e\/all\//,
  slow: /\.(slow|browser)\.test/,
  clusters: /^test\/e2e\//,
  /** These use real disks, sockets and processes, and wait for their timeouts. */
  realTime: /^test\/(commands\/[^/]+$|journal\/|net\/|runtime\/|service\/http\/|[^/]+$)/,
  unit: /^test\//,
} as const;

type Group = keyof typeof groupPatterns | NonNullable<Tags["group"]>[0];

/** Files that run side by side. They get the same flags of Node.js, so either all of them are bundled or none is. */
export interface Stage {
  readonly files: readonly string[];
  readonly concurrency: number;
  /** Builds what the stage needs, and returns the environment of its tests. */
  readonly prepare?: () => Environment;
}

export interface Suite {
  readonly stages: readonly Stage[];
  /** For one file that hangs. */
  readonly timeoutMs: number;
  /** Whether format, types and lint are checked beside the tests. */
  readonly hasChecks?: true;
  /** Whether whatever needs more than Node.js is skipped, even if the machine has it. */
  readonly isUnit?: true;
}

const MINUTE_MS = 60_000;
export const LONG_TIMEOUT_MS = 20 * MINUTE_MS;

export const testFiles = readdirSync("test", { recursive: true, encoding: "utf8" })
  .filter((path) => path.endsWith(".test.ts"))
  .map((path) => `test/${path}`)
  .sort();

const tagsByFile: ReadonlyMap<string, Tags> = new Map(testFiles.map((path) => [path, readTags(path)]));

// Those that mostly wait come first, so that the others compute meanwhile.
const platformFiles = filesOf("clusters", "realTime", "unit");

/**
 * Of the groups `clusters`, `realTime` and `unit`, these files take the most time, on the clock or on the processor.
 * They run in `npm run test:long`, so that `npm test` stays quick. It keeps the real cluster of paging.test.ts, and
 * the single corosync of loopback.test.ts, which needs no namespaces.
 */
const isThorough = (path: string) => path.endsWith(".thorough.test.ts");

/** In a plain container its corosync runs on the host itself, where other tests expect none, so it runs alone. */
const loopbackStage: Stage = { files: filesOf("loopback"), concurrency: 1 };

const quickStages: readonly Stage[] = [
  { files: platformFiles.filter((path) => !isThorough(path)), concurrency: 4 },
  loopbackStage,
];

const longStages: readonly Stage[] = [
  { files: platformFiles.filter(isThorough), concurrency: 4 },
  { files: filesOf("slow"), concurrency: 3 },
  { files: filesUnder("sanitizers"), concurrency: 2, prepare: sanitizers },
  // Apart from the tests that keep the processors busy, because a late token changes what a cluster reports.
  { files: largestFirst(filesOf("longClusters")), concurrency: 3 },
  { files: filesOf("alone"), concurrency: 1 },
  // Apart from the next stage, because install.test.ts replaces the packages.
  { files: largestFirst(filesOf("builds")), concurrency: 2 },
  { files: filesOf("packaging"), concurrency: 2 },
];

export const suites: Readonly<Record<string, Suite>> = {
  unit: {
    timeoutMs: 5 * MINUTE_MS,
    isUnit: true,
    stages: [{ files: filesOf("unit"), concurrency: 4 }],
  },
  quick: { timeoutMs: 5 * MINUTE_MS, stages: quickStages },
  /** For another Debian or Node.js: all that needs no more programs than `npm test` does. */
  platform: { timeoutMs: 5 * MINUTE_MS, stages: [{ files: platformFiles, concurrency: 4 }, loopbackStage] },
  long: { timeoutMs: LONG_TIMEOUT_MS, hasChecks: true, stages: longStages },
  all: { timeoutMs: LONG_TIMEOUT_MS, hasChecks: true, stages: [...quickStages, ...longStages] },
  valgrind: {
    timeoutMs: 60 * MINUTE_MS,
    stages: [{ files: filesUnder("valgrind"), concurrency: 1, prepare: valgrind }],
  },
};

/**
 * Whether a file runs as a bundle instead of through tsx, which pays for the many short ones. Only its path decides,
 * because tsx changes how Node.js loads modules, and a file could otherwise pass alone and fail in its suite.
 */
export function isBundled(path: string): boolean {
  return [...platformFiles, ...loopbackStage.files].includes(path);
}

/** The stages for files that are named on the command line, which run one at a time. */
export function stagesOfChosen(paths: readonly string[]): readonly Stage[] {
  const chosen = paths.map((path) => relative(".", path));
  return [chosen.filter(isBundled), chosen.filter((path) => !isBundled(path))].map((files) => ({
    files,
    concurrency: 1,
  }));
}

export function needsOfFile(path: string): readonly Need[] {
  return tagsByFile.get(path)?.needs ?? [];
}

/** Whether this is a unit test that needs only Node.js, and so waits for nothing slow unless it calls `needs()`. */
export function hasShortWaits(path: string): boolean {
  return groupOf(path) === "unit" && needsOfFile(path).length === 0;
}

function filesOf(...groups: readonly Group[]): readonly string[] {
  return groups.flatMap((group) => testFiles.filter((path) => groupOf(path) === group));
}

function groupOf(path: string): string | undefined {
  const patterns = Object.entries(groupPatterns);
  return tagsByFile.get(path)?.group?.[0] ?? patterns.find(([, pattern]) => pattern.test(path))?.[0];
}

function filesUnder(instrument: Tags["instruments"][number]): readonly string[] {
  return testFiles.filter((path) => tagsByFile.get(path)?.instruments.includes(instrument));
}

/** A large file tends to take long, and should not run alone at the end. */
function largestFirst(files: readonly string[]): readonly string[] {
  return [...files].sort((a, b) => statSync(b).size - statSync(a).size);
}
