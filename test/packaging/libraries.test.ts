// The packages are built on Debian 12, and have to load on RHEL 9, whose libstdc++ is older.
// @needs lab
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, test } from "node:test";
import { run } from "../../lab/process.ts";

const isDebian12 = readFileSync("/etc/os-release", "utf8").includes("bookworm");

describe("on Debian 12", { skip: !isDebian12 && "needs Debian 12" }, () => {
  test("every addon loads with libstdc++ 11", async () => {
    const library = (await run("sh scripts/oldest-libstdcxx.sh")).trim();
    const load = `
      for (const name of ["votequorum", "cmap", "process"])
        require("./native/build/Release/" + name + ".node");
      fs.readFileSync("/proc/self/maps", "utf8")`;
    const maps = execFileSync(process.execPath, ["--print", load], { env: { LD_PRELOAD: library }, encoding: "utf8" });
    const loaded = new Set(maps.match(/\/.*libstdc\+\+.*/g));
    assert.deepEqual([...loaded], [library]);
  });

  test("an addon that needs libstdc++ 12 is refused, with the symbol and the distribution", (t) => {
    const folder = mkdtempSync(join(tmpdir(), "addon-"));
    t.after(() => rmSync(folder, { recursive: true }));
    const addon = join(folder, "waits.node");
    execFileSync("g++", ["-shared", "-fPIC", "-xc++", "-", "-o", addon], {
      input: `#include <condition_variable>
        void Wait(std::condition_variable& changed, std::unique_lock<std::mutex>& lock) { changed.wait(lock); }`,
    });
    const { status, stderr } = spawnSync(process.execPath, ["--import=tsx", "scripts/distributions.ts", "", addon], {
      encoding: "utf8",
    });
    assert.match(stderr, /would not install on RHEL 9\./);
    assert.match(stderr, /GLIBCXX_3\.4\.30 for std::condition_variable::wait/);
    assert.equal(status, 1);
  });
});

test("the build names no distribution whose corosync is older than the .deb requires", async () => {
  const served = async (version: string) => {
    const depends = `libc6 (>= 2.34), libcmap4 (>= 1.99.9), libvotequorum8 (>= ${version})`;
    return (await run(`node --import=tsx scripts/distributions.ts '${depends}'`)).replace(/ For .*/, "");
  };
  assert.match(await served("3.1.7"), /Debian 12, Proxmox VE 8, .*Ubuntu 24\.04, .*Debian 13/);
  const withNewer = await served("3.1.9");
  assert.match(withNewer, /RHEL 9, .*Debian 13/);
  assert.doesNotMatch(withNewer, /Debian 12|Proxmox VE 8|Ubuntu/);
});
