// Every command and the page give the same reason why corosync does not answer on a node, and its next step works.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { type Exporter, startExporter, untilConfigured } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { asUser } from "../../../lab/machine.ts";
import { until } from "../../../lab/until.ts";
import type { StatusDocument } from "../../../src/api/status.ts";
import type { DownCode } from "../../../src/state/health/down-reason.ts";

const COMMANDS = ["status", "status --cluster", "doctor", "ok-to-stop", "why"];

/** Like the image, which has corosync's libraries, but neither its program nor its folder, and has its own /dev/shm. */
const HIDE_COROSYNC = `
  mkdir /run/hidden
  mknod /run/hidden/corosync c 0 0
  mount -t overlay -o lowerdir=/run/hidden:/usr/sbin overlay /usr/sbin
  mount -t tmpfs tmpfs /etc/corosync
  mount -t tmpfs tmpfs /dev/shm
  exec env container=oci "$@"`;

/** Resolves with the reason and its next step. */
async function allSay(node: ClusterNode, exporter: Exporter, code: DownCode, pattern: RegExp): Promise<string> {
  const { summary } = await until(`the reason is "${code}"`, async () => {
    const status = (await (await exporter.get("/api/v1/status")).json()) as StatusDocument;
    return status.downReason === code && status;
  });
  assert.match(summary, pattern);
  const plain = (text: string) => text.replace(/\s+/g, " ").toLowerCase();
  for (const command of COMMANDS) {
    const { stdout } = await runCommand(node, command.split(" "));
    assert.ok(plain(stdout).includes(plain(summary)), `${command}: ${stdout}`);
  }
  assert.match(await (await exporter.get("/")).text(), new RegExp(pattern, "i"));
  return summary;
}

test("a corosync that was stopped, has crashed, or was not started after a boot", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const node = cluster.node(1);
  const exporter = await startExporter(node);
  await untilConfigured(exporter);
  await node.corosync.stop();
  await allSay(node, exporter, "stopped", /stopped cleanly at .* UTC/);

  await node.corosync.start();
  await exporter.shows("corosync answers", (scrape) => scrape.value("votequorum_up") === 1);
  await node.corosync.kill();
  await allSay(node, exporter, "crashed", /crashed or was killed at .*journalctl/);

  await node.powerOff();
  await node.reset();
  await node.heal();
  await exporter.service.start();
  await allSay(node, exporter, "not-started", /since this host booted/);
});

test("a corosync that refuses the user, until the printed command is run", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const node = cluster.node(1);
  const exporter = await startExporter(node, [], { wrapper: asUser(61183) });
  const summary = await allSay(node, exporter, "refused", /refuses user ID 61183/);
  await node.run(/"(.*)"/.exec(summary)?.[1] ?? assert.fail(summary));
  await exporter.shows("corosync answers", (scrape) => scrape.value("votequorum_up") === 1);
});

test("a container that sees no corosync is not said to be in no cluster", async () => {
  await using cluster = await startCluster({ nodes: 1, start: false });
  const node = cluster.node(1);
  const wrapper = ["unshare", "--mount", "sh", "-ec", HIDE_COROSYNC, "container"];
  const exporter = await startExporter(node, [], { wrapper });
  await allSay(node, exporter, "not-visible", /not visible from this container: check/);

  await node.corosync.start();
  await until("it misses the shared memory", async () => {
    assert.match((await runCommand(node, ["status"])).stdout, /shared memory of corosync is not visible/);
    return true;
  });
});

test("a host without corosync.conf", async () => {
  await using cluster = await startCluster({ nodes: 1, start: false });
  const node = cluster.node(1);
  await node.run("rm /etc/corosync/corosync.conf");
  await allSay(node, await startExporter(node), "no-cluster", /not part of a cluster, .* does not exist/);
});
