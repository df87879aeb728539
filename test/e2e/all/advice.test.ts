// What doctor and the manual advise, followed on a real cluster.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { startExporter } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { asUser } from "../../../lab/machine.ts";
import { says } from "../../helpers/says.ts";

test("doctor notices the outdated ping timeout after a reload, and following its advice ends the warning", async () => {
  await using cluster = await startCluster({ nodes: 1, totem: { token: 20_000 } });
  const node = cluster.node(1);
  await startExporter(node);
  await node.run("sed -i s/20000/3000/ /etc/corosync/corosync.conf; corosync-cfgtool -R");
  await says(
    node,
    "doctor",
    /WARN knet_ping_timeout \(10 s\) .* \(3 s\).* runbook cluster-setup\.md#an-outdated-ping-timeout 0$/,
  );
  await node.corosync.stop();
  await node.corosync.start();
  await says(node, "doctor", /^(?!.*knet_ping_timeout).*corosync answers: quorate/);
});

test("auto_tie_breaker takes effect only after a restart, as the manual says", async () => {
  await using cluster = await startCluster({ nodes: 2 });
  const node = cluster.node(1);
  await startExporter(node);
  await says(node, "doctor", /auto_tie_breaker would break the tie: see docs\/operate\/cluster-setup\.md/);
  await says(node, "runbook docs/operate/cluster-setup.md", /A reload does not activate it/);
  for (const each of cluster.nodes)
    await each.run("sed -i '/^quorum {/a auto_tie_breaker: 1' /etc/corosync/corosync.conf");
  await node.run("corosync-cfgtool -R");
  assert.ok(!(await node.quorumtool()).flags.includes("AutoTieBreaker"));
  for (const { corosync } of cluster.nodes) await corosync.stop();
  for (const { corosync } of cluster.nodes) await corosync.start();
  await says(node, "doctor", /^(?!.*split evenly).*corosync answers: quorate, 2 of 2/);
});

test("doctor finds a file with which the running corosync could not start again, and leaves that corosync alone", async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const node = cluster.node(1);
  await startExporter(node);
  const identity = () =>
    node.run("cat /run/corosync.pid; ls -i /dev/shm/*blackbox*; corosync-quorumtool -s | grep Ring");
  const before = await identity();
  await node.run("touch /etc/corosync/corosync.conf");
  await says(node, "doctor", /^(?!.*FAIL).*corosync answers: quorate/);
  assert.doesNotMatch((await runCommand(node, ["doctor"], { wrapper: asUser(65_534) })).stdout, /start again/);
  await node.run("echo 'totem {' >>/etc/corosync/corosync.conf");
  await says(node, "doctor", /FAIL corosync runs, but could not start again.* \S+#change-corosyncconf 1$/);
  assert.equal(await identity(), before);
});
