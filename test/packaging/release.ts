// The last release, built from its commit.
import { spawnSync } from "node:child_process";
import { resolve } from "node:path";
import type { TestOptions } from "node:test";
import { run } from "../../lab/process.ts";

/** Each release moves this on: see docs/contribute/releasing.md. */
const COMMIT = "a34bb9f5";

export const RELEASE_FOLDER = resolve(`build/releases/${COMMIT}`);

/** A clone without history lacks it. */
export const hasRelease = spawnSync("git", ["cat-file", "-e", COMMIT]).status === 0;

/** Options that skip a test where the release cannot be built. */
export const needsRelease: TestOptions = { skip: !hasRelease && "needs the Git history, for the last release" };

/** Returns its launcher. Tests that run side by side share one build. */
export async function buildRelease(): Promise<string> {
  await run(`mkdir -p ${RELEASE_FOLDER}
    exec 8>${RELEASE_FOLDER}.lock
    flock 8
    [ ! -e ${RELEASE_FOLDER}/dist/main.js ] || exit 0
    git archive ${COMMIT} | tar -x -C ${RELEASE_FOLDER}
    sh ${RELEASE_FOLDER}/scripts/bootstrap.sh run`);
  return `${RELEASE_FOLDER}/packaging/start.sh`;
}
