// The alert names what a person has to look at.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idleAlert } from "../../../src/alerting/rules/alert.ts";
import { nodeLabels } from "../../../src/alerting/rules/labels.ts";
import { corosyncFlappingSentences, testAlertText, alertText } from "../../../src/alerting/rules/text.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { at, cmap, healthy, membership, quorum, run } from "../../helpers/events.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { ABSENT, ALL, DEVICE, LOSS, RESET, scriptedNode, STUCK, VANISHED } from "./scripted-node.ts";
import { knowsNoCause } from "./explainers.ts";

test("a missing node that has no name is listed with its addresses", () => {
  const read = cmap(1100);
  const nodes = read.config.nodes.map((node) => {
    const name = String(node.nodeId);
    return { ...node, name, addresses: [`10.0.0.${name}`, `10.0.1.${name}`] };
  });
  const nameless = { ...read, config: { ...read.config, nodes } };
  const { state } = run([nameless, ...membership(1200, [1, 2])], healthy);
  const now = at(1300);
  const facts = { state, quorum: currentQuorumState(state, now), now, explainer: knowsNoCause, externalLabels: {} };
  const alert = idleAlert({ name: "CorosyncQuorumLost", peers: [] }, now);
  const text = alertText({ ...alert, phase: { kind: "firing" } }, facts);
  assert.match(text?.annotations.description ?? "", /Missing: 3 \(10\.0\.0\.3 10\.0\.1\.3\)\./);
});

test("an alert has the labels of its node, which external labels do not replace, and links to the node's runbook", () => {
  const externalLabels = { site: "north", cluster_name: "other", severity: "none" };
  const node = scriptedNode({ facts: { externalLabels, exporterUrl: "http://node1/" } });
  const common = { site: "north", cluster_name: "prod", node_name: "node1", source: "node" };
  node.cutTo([1, 2]);
  assert.deepEqual(node.alert(VANISHED).text?.labels, {
    ...common,
    alertname: "CorosyncPeerVanished",
    severity: "warning",
    peer_name: "node3",
  });
  node.cutTo([1]);
  const { labels, annotations } = node.alert(LOSS).text ?? assert.fail();
  assert.deepEqual(labels, { ...common, alertname: LOSS, severity: "critical" });
  assert.equal(annotations.local_runbook_url, `http://node1/runbooks/${LOSS}`);
  const tried = testAlertText(common, "critical");
  assert.deepEqual(tried.labels, { ...labels, alertname: "CorosyncTestAlert" });
  assert.match(tried.annotations.description, /node1 .* No action is needed/);
});

test("a test alert names the cluster only if the host has joined one", () => {
  const summaryOf = (labels: Record<string, string>) => testAlertText(labels, "critical").annotations.summary;
  assert.equal(summaryOf({ node_name: "node1" }), "This is a test.");
  assert.equal(summaryOf({ node_name: "node1", cluster_name: "prod" }), "This is a test from cluster prod.");
  assert.match(testAlertText({ node_name: "node1" }, "critical").annotations.description, /^Node node1 can send/);
});

test("a cluster without a name is named after its first node, and nothing is sent before the name is known", () => {
  const node = scriptedNode({ ownId: 2, settings: { clusterName: "" } });
  assert.equal(node.alert(LOSS).text?.labels["cluster_name"], "node1");
  assert.equal(nodeLabels(healthy, {}), undefined);
});

test("a quorum alert names votes only after the next poll, and its description no longer changes once it has resolved", () => {
  const node = scriptedNode();
  node.play([quorum(1, false)]);
  assert.equal(node.description(LOSS), "Node node1 of cluster prod has lost quorum.");
  node.wait(1);
  node.cutTo([1]);
  assert.match(node.description(LOSS), /1 of 3 votes.*may be fenced\. Missing: node2, node3\./);
  node.form(ALL);
  node.wait(30);
  node.form([1, 2]);
  assert.match(node.description(LOSS), /: quorate, 3 of 3 votes[^.]*\.$/);
});

test("a quorum alert that still fires after quorum has returned says so, and a node that never lost it does not", () => {
  const node = scriptedNode();
  assert.doesNotMatch(node.description(LOSS), /again/);
  node.cutTo([1]);
  node.form(ALL);
  node.wait(1);
  assert.equal(node.alert(LOSS).phase.kind, "recovering");
  assert.match(
    node.description(LOSS),
    /^Node node1 of cluster prod was without quorum, and has it again: quorate, 3 of 3/,
  );
});

test("the text of a page says whether corosync has crashed, hangs, was stopped after the alert began, or keeps failing", () => {
  for (const [condition, expected] of [
    ["crashed", /corosync has crashed\..* fenced\.$/],
    ["frozen", /: corosync does not answer\./],
    ["stopped", /lost quorum\. Status: corosync was stopped cleanly\.$/],
  ] as const) {
    const node = scriptedNode();
    node.cutTo([1]);
    node.setCorosync(condition);
    node.play([{ kind: "exited", at: node.now(), hasLeftSharedMemory: condition === "crashed" }]);
    assert.match(node.description(LOSS), expected);
  }
  assert.match(corosyncFlappingSentences(3).join(), /3 times in a row/);
});

test("a page that is sent while corosync is still exiting says that it has exited, as status does", () => {
  const node = scriptedNode();
  node.cutTo([1]);
  // A corosync that stops closes its connections before it removes its PID file, which looks the same as a crash.
  node.setCorosync("crashed");
  assert.match(node.description(LOSS), /: corosync has exited\./);
});

test("an alert about another node says that corosync was stopped cleanly here, and not that it does not answer", () => {
  const node = scriptedNode({ flags: flagBits.two_node });
  node.cutTo([1, 2]);
  stopCleanly(node);
  assert.match(node.description(VANISHED), /Status: corosync was stopped cleanly\.$/);
});

test("the alert for stuck membership names the start of the sync, and says 'no longer stuck' only while corosync answers", () => {
  const node = scriptedNode();
  node.wait(4);
  node.hangInSync();
  node.wait(20);
  assert.match(node.description(STUCK), /stuck since \S+ 08:00:04 UTC/);
  stopCleanly(node);
  assert.match(node.description(STUCK), /was stuck\. Status: corosync was stopped cleanly\.$/);
  node.startCorosync(ALL);
  assert.match(node.description(STUCK), /no longer stuck\. Status: quorate/);
});

test("the alert for a reset says when the node last ran, and mentions a quorum loss only if that alert was open", () => {
  const node = scriptedNode();
  node.bootAfter("reset");
  assert.match(node.description(RESET), /08:00:00 UTC\. It went down without/);
  node.startCorosync(ALL);
  node.wait(5);
  node.cutTo([1]);
  node.wait(5);
  node.bootAfter("reset");
  assert.match(node.description(RESET), /reset after \S+ 08:00:10 UTC\. It had lost quorum at \S+ 08:00:05 UTC/);
});

test("CorosyncPeerVanished warns that the peer may keep quorum only with two_node, and not after its return or clean stop", () => {
  const plain = scriptedNode();
  plain.cutTo([1, 2]);
  assert.match(
    plain.description(VANISHED),
    /lost contact with node3 .* UTC, and got no notice of a clean stop\. Status: quorate[^.]*\.$/,
  );
  const node = scriptedNode({ flags: flagBits.two_node });
  node.cutTo([1, 2]);
  assert.match(node.description(VANISHED), /keeps quorum too.*Do not stop any node yet.*check of the fencing/);
  node.form(ALL);
  assert.match(node.description(VANISHED), /sees node3 again/);
  node.form([1, 2]);
  assert.match(node.description(VANISHED), /stopped cleanly: node3\. Status: [^.]*\.$/);
});

test("the alerts for a missing node or quorum device say since when, and afterwards whether it is back or was removed", () => {
  const node = scriptedNode({ settings: { hasQdevice: true } });
  node.form([1, 2]);
  node.wait(600);
  assert.match(node.description(ABSENT), /not seen node3 since \S+ 08:00:00/);
  assert.match(node.description(DEVICE), /not voted for node1, node2 since \S+ 08:00:00/);
  node.form(ALL);
  node.configure({ flags: flagBits.qdevice_registered | flagBits.qdevice_cast_vote });
  assert.match(node.description(ABSENT), /sees node3 again/);
  assert.match(node.description(DEVICE), /is voting again/);
  node.configure({ flags: 0, settings: {} });
  assert.match(node.description(DEVICE), /was removed/);
});

test("an alert says what a finding is, and leaves its steps to a command, because they can stop services", () => {
  const read = cmap(1300);
  const bound = { ...read, config: { ...read.config, boundAddresses: ["127.0.0.1"] } };
  const { state } = run([...membership(1200, [1]), bound], healthy);
  const now = at(1400);
  const facts = { state, quorum: currentQuorumState(state, now), now, explainer: knowsNoCause, externalLabels: {} };
  const alert = idleAlert({ name: "CorosyncQuorumLost", peers: [] }, now);
  const description = alertText({ ...alert, phase: { kind: "firing" } }, facts)?.annotations.description ?? "";
  assert.match(description, /bound to the loopback address.* Run "votequorum-exporter doctor"/);
  assert.doesNotMatch(description, /restart/);
});

function stopCleanly(node: ReturnType<typeof scriptedNode>): void {
  node.setCorosync("stopped");
  node.play([{ kind: "exited", at: node.now(), hasLeftSharedMemory: false }]);
}
