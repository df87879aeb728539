// The script of docs/operate/maintenance.md, on a real cluster. Only `ssh`, `apt-get`, `systemctl`, `sleep` and `date` are replaced.
// @needs lab prometheus
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { startCluster } from "../../../lab/cluster.ts";
import { startExporters, untilConfigured } from "../../../lab/exporter.ts";
import { launchCommand } from "../../../lab/launcher.ts";
import { until } from "../../../lab/until.ts";

const [, printed = ""] = /```sh\n(set -e\n.*?)```/s.exec(readFileSync("docs/operate/maintenance.md", "utf8")) ?? [];
const script = printed.replaceAll(/\{ not_filled_in \w+; \}/g, "{ :; }");

test("the manual's rolling upgrade script reboots each node without losing quorum, and aborts if a node does not rejoin", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "rolling-"));
  t.after(() => rmSync(folder, { recursive: true }));
  await using cluster = await startCluster({ nodes: 3 });
  const exporters = await startExporters(cluster);
  await Promise.all(exporters.map(untilConfigured));

  const commands = {
    ssh: `pid=$(cat ${folder}/$(echo $1 | cut -d@ -f2)); shift
      exec nsenter --target=$pid --net --mount --uts sh -c "$*"`,
    "votequorum-exporter": `exec ${launchCommand().join(" ")} "$@"`,
    "apt-get": "true",
    systemctl: `touch ${folder}/$1-$(hostname)`,
    sleep: `touch ${folder}/waiting; exec /bin/sleep 1`,
    date: `cat ${folder}/seconds`,
  };
  for (const [name, text] of Object.entries(commands)) {
    const mode = 0o755;
    await writeFile(join(folder, name), `#!/bin/sh\n${text}\n`, { mode });
  }
  for (const { name, pid } of cluster.nodes) {
    await writeFile(join(folder, name), String(pid));
  }
  await writeFile(join(folder, "seconds"), "0");
  const run = (text = script) => {
    const env = { ...process.env, PATH: `${folder}:${process.env["PATH"]}` };
    return promisify(execFile)("sh", ["-c", text], { env });
  };

  await assert.rejects(run(printed), { code: 1, stderr: /^Fill in move_services_away first/ });
  assert.ok(!existsSync(join(folder, "reboot-node1")));

  const running = run();
  for (const [index, node] of cluster.nodes.entries()) {
    const isRequested = () => existsSync(join(folder, `reboot-${node.name}`));
    await Promise.race([running, until(`${node.name} reboots`, isRequested)]);
    const others = cluster.nodes.filter((each) => each !== node);
    await node.corosync.stop();
    for (const other of others) assert.ok((await other.quorumtool()).quorate);
    await node.powerOff();
    await node.boot();
    await exporters[index]?.service.start();
  }
  await running;

  for (const { name } of cluster.nodes) rmSync(join(folder, `reboot-${name}`));
  const unhealthy = script.replace("healthy() { :; }", "healthy() { false; }").replace("minutes=15", "minutes=0");
  await assert.rejects(run(unhealthy), { code: 1, stderr: /^Giving up at node1: the services are not healthy/ });
  assert.ok(!existsSync(join(folder, "reboot-node1")));

  // node1 comes back, but corosync does not start at boot.
  const givesUp = assert.rejects(run(), {
    code: 1,
    stderr: /^Giving up: node1 is not a healthy member after 15 minutes.*not-a-member/,
  });
  const appears = (name: string) => Promise.race([givesUp, until(name, () => existsSync(join(folder, name)))]);
  await appears("reboot-node1");
  await cluster.node(1).corosync.stop();
  // Until all know it, the answer is UNKNOWN.
  for (const exporter of exporters) {
    await exporter.shows("that node1 has left", (scrape) => {
      const votes = scrape.value("votequorum_total_votes");
      return votes === (exporter === exporters[0] ? undefined : 2);
    });
  }
  await cluster.node(1).run("rm /run/rebooting");
  rmSync(join(folder, "waiting"), { force: true });
  await appears("waiting");
  await writeFile(join(folder, "seconds"), String(15 * 60));
  await givesUp;
  assert.ok(!existsSync(join(folder, "reboot-node2")));

  const withoutNode1 = script.replace("in node1 ", "in ");
  await assert.rejects(run(withoutNode1), { code: 1, stdout: /^NO: without node2/ });
});
