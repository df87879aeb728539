// An earlier release, built from its commit.
import { resolve } from "node:path";
import { run } from "../../lab/process.ts";

/** Returns its launcher. Tests that run side by side share one build. */
export async function buildRelease(commit: string): Promise<string> {
  const folder = resolve(`build/releases/${commit}`);
  await run(`mkdir -p ${folder}
    exec 8>${folder}.lock
    flock 8
    [ ! -e ${folder}/dist/main.js ] || exit 0
    git archive ${commit} | tar -x -C ${folder}
    # The launcher of the first release only works where the package installs it.
    sed -i 's|/usr/lib/votequorum-exporter|${folder}|; s|/usr/bin/node|node|' ${folder}/packaging/start.sh
    chmod +x ${folder}/packaging/start.sh
    sh ${folder}/scripts/bootstrap.sh run`);
  return `${folder}/packaging/start.sh`;
}
