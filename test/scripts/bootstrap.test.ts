// Runs a copy of the script with a folder of its own as /etc, and with stand-ins for the programs that would change this host.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { test, type TestContext } from "node:test";
import { until } from "../../lab/until.ts";
import { folderOf } from "../helpers/folder.ts";

/**
 * Like a package, it starts its daemon through the PATH that dpkg gets, and runs its script. It then waits until the file
 * "go" exists.
 */
const APT_GET = `
  [ "$1" = install ] || exit 0
  for word; do
    case $word in DPkg::Path=*) dpkg_path=\${word#*=} ;; esac
  done
  for program in invoke-rc.d deb-systemd-invoke; do
    "\${dpkg_path%%:*}/$program" || echo "start with $program" >>calls
  done
  sh -e postinst || exit 100
  touch installing
  while [ -e installing ] && [ ! -e go ]; do sleep 0.05; done
  echo installed >>calls`;

const programs = { id: "echo 0", "dpkg-query": "exit 1", "apt-get": APT_GET, systemctl: "", npm: "" };

/** Defines `enable LINK FILE`, which creates an executable file and a link to it. */
const ENABLE = `enable() {
  mkdir -p "$(dirname "$1")" "$(dirname "$2")" && touch "$2" && chmod +x "$2" && ln -sf "$PWD/$2" "$1"
}`;
const SYSTEM = "etc/systemd/system";
const AT_BOOT = `${SYSTEM}/multi-user.target.wants`;

interface Installation {
  /** Shell commands that prepare the host. */
  readonly before?: string;
  /** Shell commands that the installed package runs. */
  readonly postinst?: string;
  /** Shell commands that must succeed after the installation. */
  readonly after?: string;
  /** The script's process group gets it during the installation. */
  readonly signal?: NodeJS.Signals;
}

/** Returns what was done to the host, and the links that are then in its /etc. */
async function install(
  t: TestContext,
  { before = "", postinst = `enable ${AT_BOOT}/daemon.service lib/daemon.service`, after = "", signal }: Installation,
): Promise<{ calls: string; links: string[] }> {
  const folder = folderOf(t, { calls: "", postinst: `${ENABLE}\n${postinst}`, ...(!signal && { go: "" }) });
  const shell = (commands: string) => execFileSync("sh", ["-ec", commands], { cwd: folder, encoding: "utf8" });
  for (const name of ["bin", "etc", "node_modules", "scripts"]) mkdirSync(`${folder}/${name}`);
  const source = readFileSync("scripts/bootstrap.sh", "utf8");
  writeFileSync(`${folder}/scripts/bootstrap.sh`, source.replaceAll("/etc/", "etc/"));
  for (const [name, script] of Object.entries(programs))
    writeFileSync(`${folder}/bin/${name}`, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  shell(`${ENABLE}\n${before}`);
  const env = { PATH: `${folder}/bin:${process.env["PATH"] ?? ""}` };
  const script = spawn("sh", [`${folder}/scripts/bootstrap.sh`, "debian"], { env, detached: true });
  const closed = once(script, "close");
  if (signal) {
    await until("apt is installing", () => existsSync(`${folder}/installing`));
    assert.ok(script.pid !== undefined);
    process.kill(-script.pid, signal);
    writeFileSync(`${folder}/go`, "");
  }
  await closed;
  shell(after);
  const links = shell("find etc -type l").split("\n").filter(Boolean).sort();
  return { calls: readFileSync(`${folder}/calls`, "utf8"), links };
}

test("if the terminal is closed, the installation finishes, and starts no daemon now or at the next boot", async (t) => {
  assert.deepEqual(await install(t, { signal: "SIGHUP" }), { calls: "installed\n", links: [] });
});

test("an installation that is terminated starts no daemon now or at the next boot", async (t) => {
  assert.deepEqual(await install(t, { signal: "SIGTERM" }), { calls: "", links: [] });
});

test("no service, alias, socket, timer or user unit stays enabled, and SysV links only stop a service", async (t) => {
  const postinst = `
    enable ${AT_BOOT}/a.service lib/a.service
    enable ${SYSTEM}/alias.service lib/a.service
    enable ${SYSTEM}/sockets.target.wants/a.socket lib/a.socket
    enable ${SYSTEM}/timers.target.requires/a.timer lib/a.timer
    enable etc/systemd/user/default.target.wants/a.service lib/user/a.service
    enable etc/rc2.d/S01a etc/init.d/a`;
  assert.deepEqual(await install(t, { postinst }), { calls: "installed\n", links: ["etc/rc2.d/K01a"] });
});

test("a file or link with the name of a new unit stays if it does not enable that unit", async (t) => {
  const before = `
    enable ${SYSTEM}/old/daemon.service lib/old.service
    mkdir ${SYSTEM}/own.target.wants
    touch ${SYSTEM}/own.target.wants/daemon.service`;
  const after = `test -f ${SYSTEM}/own.target.wants/daemon.service`;
  assert.deepEqual((await install(t, { before, after })).links, [`${SYSTEM}/old/daemon.service`]);
});

test("if apt fails, the units that it has enabled are disabled, and the host's own stay enabled", async (t) => {
  const before = `enable ${AT_BOOT}/debootstrap.service ${SYSTEM}/debootstrap.service`;
  const postinst = `enable ${AT_BOOT}/a.service lib/a.service; false`;
  assert.deepEqual(await install(t, { before, postinst }), { calls: "", links: [`${AT_BOOT}/debootstrap.service`] });
});

test("a unit stays enabled if an upgraded package moves it to another target, or changes its order", async (t) => {
  const before = `enable ${AT_BOOT}/a.service lib/a.service; enable etc/rc2.d/S01a etc/init.d/a`;
  const postinst = `mv ${AT_BOOT} ${SYSTEM}/sysinit.target.wants; mv etc/rc2.d/S01a etc/rc2.d/S02a`;
  const { links } = await install(t, { before, postinst });
  assert.deepEqual(links, ["etc/rc2.d/S02a", `${SYSTEM}/sysinit.target.wants/a.service`]);
});

test("the link that a removed package has left stays only if it enables the host's own unit", async (t) => {
  const before = `
    enable ${AT_BOOT}/removed.service lib/removed.service
    enable ${AT_BOOT}/own.service lib/own.service
    mv lib/own.service ${SYSTEM}
    rm lib/removed.service`;
  const { links } = await install(t, { before, postinst: "touch lib/removed.service lib/own.service" });
  assert.deepEqual(links, [`${AT_BOOT}/own.service`]);
});
