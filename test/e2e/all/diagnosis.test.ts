// `status` and `doctor` name the reason when a real cluster does not form or does not work.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { startExporter, startExporters, untilConfigured } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { until } from "../../../lab/until.ts";
import { assertExample } from "../../helpers/example.ts";
import { says } from "../../helpers/says.ts";

const CONF = "/etc/corosync/corosync.conf";

test("the commands report a full /dev/shm, both before and after the exporter has to reconnect to corosync", async () => {
  await using cluster = await startCluster({ nodes: 2, quorum: { two_node: 1 }, resolveNames: true });
  const [full, other] = [cluster.node(1), cluster.node(2)];
  const exporter = await startExporter(full);
  await startExporter(other);
  assertExample("doctor", await says(full, "doctor", /corosync answers.* can query node2 WARN This node.* 0$/));
  // Each node has a /dev/shm of its own.
  const fill = "cat /dev/zero >>/dev/shm/filler || true";
  await full.run(`mount -o remount,size=32m /dev/shm; ${fill}`);
  await says(full, "doctor", /corosync answers.* FAIL \/dev\/shm is full.* 1$/);
  await exporter.service.stop();
  await until("corosync has freed the exporter's buffers", () => full.run("! ls /dev/shm/qb-*/qb-request-*"));
  await full.run(fill);
  await exporter.service.start();
  await says(full, "status", /^VOTEQUORUM UNKNOWN: .*\/dev\/shm.* 3$/);
  await says(other, "status --cluster", /- On node1: .*\/dev\/shm.* 1$/);
});

test("the commands lead to the runbook of a journal that cannot be written, and not while it can", async () => {
  await using cluster = await startCluster({ nodes: 2, quorum: { two_node: 1 }, resolveNames: true });
  const [broken, other] = [cluster.node(1), cluster.node(2)];
  // This disk has free space, so that only the exporter's own error can lead to the runbook.
  await broken.run("mkdir /run/disk && mount -t tmpfs -o ro tmpfs /run/disk");
  await startExporter(broken, ["--journal.path=/run/disk/journal.jsonl"]);
  await startExporter(other);
  const runbook = /Cannot write the journal.* runbook VotequorumJournalFailing\.md \d$/;
  await says(broken, "doctor", runbook);
  await says(broken, "status", runbook);
  await says(other, "status --cluster", runbook);
  await says(other, "doctor", /^(?!.*VotequorumJournalFailing).* can query node1 /);
});

test("a corosync-qdevice that is not running is told apart from one that is not connected", async () => {
  await using cluster = await startCluster({ nodes: 2, qdevice: true, start: false });
  await cluster.qnetd.stop();
  await cluster.node(1).boot();
  await cluster.node(2).corosync.start();
  await startExporters(cluster);
  await says(cluster.node(1), "doctor", /corosync answers.* FAIL .*not connected to corosync-qnetd.*5403.* 1$/);
  await says(cluster.node(2), "doctor", /corosync answers.* FAIL .*corosync-qdevice is not running.* 1$/);
  await says(cluster.node(2), "status --cluster", /node1: .*not connected.* node2: .*not running.* 1$/);
});

test("status --cluster and doctor suggest comparing the authkey if nodes with different keys never form a cluster", async () => {
  await using cluster = await startCluster({
    nodes: 2,
    start: false,
    totem: { crypto_cipher: "aes256", crypto_hash: "sha256" },
  });
  for (const node of cluster.nodes) {
    await node.run("head -c 256 /dev/urandom >/etc/corosync/authkey");
    await node.boot();
  }
  await startExporters(cluster);
  await says(cluster.node(2), "status --cluster", /sha256sum \/etc\/corosync\/authkey.* 2$/);
  await says(cluster.node(2), "doctor", /sha256sum \/etc\/corosync\/authkey.* 1$/);
});

test("nodes without a name are shown by their ring host name, and a name that resolves to loopback is reported", async () => {
  await using cluster = await startCluster({
    nodes: 2,
    start: false,
    names: false,
    totem: { transport: "udpu" },
    quorum: { two_node: 1 },
  });
  const hosts = "10.0.0.1 lb1.example\n10.0.0.2 lb2.example\n";
  for (const each of cluster.nodes) {
    await each.writeFile("/etc/hosts", hosts);
    await each.run(`sed -i -E 's/10.0.0.([12])/lb\\1.example/' ${CONF}`);
    await each.boot();
  }
  await startExporters(cluster);
  const node = cluster.node(1);
  await says(node, "status", /Seen from lb1.example .* 2 lb2.example member .* 0$/);
  await says(node, "status --cluster", / 2 lb2.example yes .* 0$/);
  await says(node, "status --cluster --json", /^\[\{"nodeId":1,"name":"1",/);

  await node.writeFile("/etc/hosts", hosts.replace("10.0.0.1", "127.0.0.1"));
  await says(node, "doctor", /WARN .*lb1.example \(127.0.0.1\) is a loopback.* 0$/);
  await node.corosync.stop();
  await node.corosync.start();
  await says(node, "doctor", /FAIL corosync is bound to the loopback address 127.0.0.1.* 1$/);
  await says(cluster.node(2), "status --cluster", /lb1.example: corosync is bound to the loopback.* 2$/);

  // This is the finding's advice.
  await node.writeFile("/etc/hosts", hosts);
  await node.corosync.stop();
  await node.corosync.start();
  await says(node, "status --cluster", /^VOTEQUORUM OK/);
});

test("doctor and status --cluster report a ring address that no interface of its node has, and on which the configurations disagree", async () => {
  await using cluster = await startCluster({ nodes: 2, start: false });
  const [wrong, other] = [cluster.node(1), cluster.node(2)];
  await wrong.run(`sed -i 's/10.0.0.1$/10.0.0.77/' ${CONF}`);
  await Promise.all([wrong.boot(), other.boot()]);
  await startExporters(cluster);
  for (const command of ["doctor", "status --cluster"]) {
    await says(wrong, command, /10.0.0.77 is not on this host/);
    await says(other, command, /addresses of node1 on link 0 differ: 10.0.0.77 on node1; 10.0.0.1 on node2/);
  }
});

test("status is not OK while corosync waits for consensus and still counts a dead node", async () => {
  await using cluster = await startCluster({ nodes: 3, totem: { token: 3000, consensus: 300_000 } });
  await startExporters(cluster);
  const node = cluster.node(1);
  await says(node, "status", /^VOTEQUORUM OK/);
  await cluster.node(3).powerOff();
  const status = await says(node, "status", /^VOTEQUORUM CRITICAL: .*the token is lost.* 2$/);
  assert.match(status, /^3 +node3 +member/m);
  await says(node, "status --cluster", /^VOTEQUORUM CRITICAL: the token is lost.* 2$/);
  await says(node, "doctor", /FAIL .*the token is lost.* 1$/);
});

test("doctor names the node with a smaller MTU", async () => {
  await using cluster = await startCluster({ nodes: 3, start: false });
  await cluster.node(3).impair({ mtuBytes: 1200 });
  await Promise.all(cluster.nodes.map((node) => node.corosync.start()));
  await startExporters(cluster);
  await says(
    cluster.node(3),
    "doctor",
    /WARN The MTUs of link 0 differ: 14\d\d .* on node1, node2; 11\d\d .* on node3\..* 0$/,
  );
});

for (const qnetdNetwork of ["ring0", "management"] as const) {
  test(`doctor warns only if qnetd shares the network of the single ring: qnetd on ${qnetdNetwork}`, async () => {
    await using cluster = await startCluster({ nodes: 2, qdevice: true, qnetdNetwork });
    await untilConfigured(await startExporter(cluster.node(1)));
    const { stdout } = await runCommand(cluster.node(1), ["doctor"]);
    assert.equal(/like\s+the\s+only\s+ring/.test(stdout), qnetdNetwork === "ring0", stdout);
  });
}

test("--config.check refuses a file in which systemd would ignore or misread the flags, and the service names that file", async () => {
  await using cluster = await startCluster({ nodes: 1, start: false });
  const node = cluster.node(1);
  for (const [line, expected] of [
    ['export ARGS="--log.level=debug"', /systemd ignores a line of \/etc\/default\/votequorum-exporter/],
    ['ARGS="--log.level=debug" # checked', /\/etc\/default\/votequorum-exporter has a # after ARGS/],
  ] as const) {
    await node.writeFile("/etc/default/votequorum-exporter", `${line}\n`);
    const { exitCode, stderr } = await runCommand(node, ["--config.check"]);
    assert.equal(exitCode, 2);
    assert.match(stderr, expected);
  }
  const ARGS = "--log.level=debug# checked";
  const { stderr } = await runCommand(node, ARGS.split(" "), { env: { ARGS } });
  assert.match(stderr, /ARGS in \/etc\/default\/votequorum-exporter .* systemd allows no comment/);
});
