// Runs a copy of the script with stand-ins for the programs that would change this host.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { test, type TestContext } from "node:test";
import { until } from "../../lab/until.ts";
import { folderOf } from "../helpers/folder.ts";

/** Like a package, it starts its daemon through the PATH that dpkg gets. It then waits for as long as "installing" exists. */
const APT_GET = `
  [ "$1" = install ] || exit 0
  for word; do
    case $word in DPkg::Path=*) dpkg_path=\${word#*=} ;; esac
  done
  for program in invoke-rc.d deb-systemd-invoke; do
    "\${dpkg_path%%:*}/$program" || echo "start with $program" >>calls
  done
  touch installing
  while [ -e installing ] && [ ! -e go ]; do sleep 0.05; done
  echo installed >>calls`;

const programs = {
  id: "echo 0",
  "dpkg-query": "exit 1",
  "apt-get": APT_GET,
  systemctl: 'echo "$*" >>calls',
  npm: "",
};

/** Returns what was done to the host, after the script's process group has got the signal during the installation. */
async function callsAfter(t: TestContext, signal: NodeJS.Signals): Promise<string> {
  const folder = folderOf(t, { calls: "" });
  cpSync("scripts/bootstrap.sh", `${folder}/scripts/bootstrap.sh`);
  for (const name of ["bin", "node_modules"]) mkdirSync(`${folder}/${name}`);
  for (const [name, script] of Object.entries(programs))
    writeFileSync(`${folder}/bin/${name}`, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const env = { PATH: `${folder}/bin:${process.env["PATH"] ?? ""}` };
  const script = spawn("sh", [`${folder}/scripts/bootstrap.sh`, "debian"], { env, detached: true });
  const closed = once(script, "close");
  await until("apt is installing", () => existsSync(`${folder}/installing`));
  assert.ok(script.pid !== undefined);
  process.kill(-script.pid, signal);
  writeFileSync(`${folder}/go`, "");
  await closed;
  return readFileSync(`${folder}/calls`, "utf8");
}

test("if the terminal is closed, the installation finishes, and starts no daemon now or at the next boot", async (t) => {
  assert.equal(await callsAfter(t, "SIGHUP"), "installed\ndisable --quiet debootstrap\n");
});

test("an installation that is terminated starts no daemon now or at the next boot", async (t) => {
  assert.equal(await callsAfter(t, "SIGTERM"), "disable --quiet debootstrap\n");
});
