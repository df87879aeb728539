// An earlier release, built from its commit.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { run } from "../../lab/process.ts";

/** Clusters that run side by side share one build. */
const launchers = new Map<string, Promise<string>>();

/** Returns its launcher. */
export function buildRelease(commit: string): Promise<string> {
  const launcher = launchers.get(commit) ?? build(commit);
  launchers.set(commit, launcher);
  return launcher;
}

async function build(commit: string): Promise<string> {
  const folder = resolve(`build/releases/${commit}`);
  if (!existsSync(`${folder}/dist/main.js`)) {
    await run(`mkdir -p ${folder}
      git archive ${commit} | tar -x -C ${folder}
      # The launcher of the first release only works where the package installs it.
      sed -i 's|/usr/lib/votequorum-exporter|${folder}|; s|/usr/bin/node|node|' ${folder}/packaging/start.sh
      chmod +x ${folder}/packaging/start.sh
      sh ${folder}/scripts/bootstrap.sh run`);
  }
  return `${folder}/packaging/start.sh`;
}
