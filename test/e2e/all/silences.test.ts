// `doctor` and `test-alert` name a silence that covers the node, beside a real Alertmanager.
// @needs lab prometheus
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { type Cluster, startCluster } from "../../../lab/cluster.ts";
import { startExporters } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { startAlertmanager } from "../../../lab/monitoring.ts";
import { until } from "../../../lab/until.ts";

const TEST_ALERT = ["test-alert", "--severity=critical"];
const DOCTOR = ["doctor"];

let cluster: Cluster;
let url: string;
before(async () => {
  cluster = await startCluster({ nodes: 1, clusterName: "north" });
  const routes = { route: { receiver: "nobody" }, receivers: [{ name: "nobody" }] };
  ({ url } = await startAlertmanager(cluster, JSON.stringify(routes)));
  await startExporters(cluster, [`--alertmanager.url=${url}`]);
  await until("the exporter knows its cluster", async () => !(await said(TEST_ALERT)).includes("WARN"));
});
afterEach(() => amtool(`silence query --quiet | xargs -r amtool --alertmanager.url=${url} silence expire`));
after(() => cluster.end());

async function amtool(words: string): Promise<string> {
  return (await cluster.hub.run(`amtool --alertmanager.url=${url} ${words}`)).trim();
}

/** Resolves with the ID. */
function silence(matchers: string, comment = "work"): Promise<string> {
  return amtool(`silence add --author=test --end=2099-01-02T03:04:05Z --comment='${comment}' ${matchers}`);
}

/** The output as one line. A silence does not change the exit code. */
async function said(command: readonly string[]): Promise<string> {
  const { exitCode, stdout } = await runCommand(cluster.node(1), command);
  assert.equal(exitCode, 0, stdout);
  return stdout.replace(/\s+/g, " ");
}

test("both commands name the cluster's silence, and none that has expired, is still to begin or is about another cluster", async () => {
  await amtool(`silence expire ${await silence("cluster_name=north")}`);
  await silence("--start=2099-01-01T00:00:00Z cluster_name=north");
  await silence("cluster_name=south");
  for (const command of [TEST_ALERT, DOCTOR]) assert.doesNotMatch(await said(command), /silence/);

  // This one does not cover the test alert, but it would hide the death of the cluster.
  const id = await silence("cluster_name=north 'source!=node'", "new disks");
  const expected = `WARN Alertmanager ${url} silences the alerts with cluster_name="north", source!="node" until 2099-01-02 03:04:05 UTC, with the comment "new disks". Once that no longer applies, expire the silence ${id}.`;
  for (const command of [TEST_ALERT, DOCTOR]) {
    assert.deepEqual((await said(command)).match(/WARN Alertmanager.*?silence \S+/g), [expected]);
  }
});

test("test-alert names a silence that covers its alert without naming the cluster", async () => {
  const id = await silence("'severity=~crit.*'");
  assert.match(await said(TEST_ALERT), new RegExp(`with severity=~"crit\\.\\*" until .* silence ${id}`));
  assert.doesNotMatch(await said(["test-alert", "--severity=warning"]), /silence/);
});

test("a comment with line breaks and terminal escapes stays one line of text", async () => {
  await silence("cluster_name=north", "one\nFAIL  two \u001B[2J\u009B three");
  const { stdout } = await runCommand(cluster.node(1), DOCTOR);
  assert.ok(stdout.includes(String.raw`"one\nFAIL  two \u001b[2J\u009b three"`), stdout);
});

test("of a thousand silences, the commands show three and the count, and the widest is among them", async () => {
  for (let index = 1; index < 1_000; index += 1) {
    const labels = { cluster_name: "north", node_name: `other${index}`, severity: "warning" };
    const matchers = Object.entries(labels).map(([name, value]) => ({ name, value, isRegex: false }));
    const period = { startsAt: new Date(), endsAt: "2098-01-01T00:00:00Z" };
    const body = JSON.stringify({ matchers, ...period, createdBy: "test", comment: "work on one node" });
    const headers = { "Content-Type": "application/json" };
    const response = await fetch(`${url}/api/v2/silences`, { method: "POST", headers, body });
    assert.ok(response.ok, await response.text());
  }
  // It ends last and does not cover the test alert, so only its few matchers can bring it to the front.
  const widest = await silence("cluster_name=north alertname=CorosyncClusterDown");
  for (const command of [DOCTOR, TEST_ALERT]) {
    const text = await said(command);
    assert.equal(text.match(/expire the silence/g)?.length, 3);
    assert.ok(text.includes(widest), text);
    assert.match(text, /has 1000 such silences/);
  }
});

test("nobody can make the exporter ask for silences over the network", async () => {
  const response = await fetch(`http://${cluster.node(1).address}:10064/-/silences`);
  assert.equal(response.status, 404);
});
