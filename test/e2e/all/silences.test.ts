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

test("test-alert names the silences of pages with any severity, and those of its own alert too", async () => {
  const ofPages = await silence("'severity=~crit.*'");
  const ofTickets = await silence("severity=warning");
  const ofTests = await silence("alertname=CorosyncTestAlert");
  async function named(command: readonly string[]): Promise<readonly string[]> {
    const text = await said(command);
    return [ofPages, ofTickets, ofTests].filter((id) => text.includes(id));
  }
  assert.deepEqual(await named(DOCTOR), [ofPages]);
  assert.deepEqual(await named(TEST_ALERT), [ofPages, ofTests]);
  assert.deepEqual(await named(["test-alert", "--severity=warning"]), [ofPages, ofTickets, ofTests]);
});

test("a silence whose expression cannot be evaluated is named with that doubt", async () => {
  const id = await silence(`'node_name=~"(abcdef){1000}"'`);
  const expected = `cannot evaluate a regular expression there (it is too large), so check yourself whether the silence ${id} covers this node.`;
  const text = await said(DOCTOR);
  assert.ok(text.includes(expected), text);
});

test("a comment with line breaks and terminal escapes stays one line of text", async () => {
  await silence("cluster_name=north", "one\nFAIL  two \u001B[2J\u009B three");
  const { stdout } = await runCommand(cluster.node(1), DOCTOR);
  assert.ok(stdout.includes(String.raw`"one\nFAIL  two \u001b[2J\u009b three"`), stdout);
});

test("of a thousand silences, the commands show 20 and the count, first one that covers a page, and then the widest", async () => {
  for (let index = 2; index < 1_000; index += 1) {
    const labels = { cluster_name: "north", node_name: `other${index}`, severity: "warning" };
    const matchers = Object.entries(labels).map(([name, value]) => ({ name, value, isRegex: false }));
    const period = { startsAt: new Date(), endsAt: "2098-01-01T00:00:00Z" };
    const body = JSON.stringify({ matchers, ...period, createdBy: "test", comment: "work on one node" });
    const headers = { "Content-Type": "application/json" };
    const response = await fetch(`${url}/api/v2/silences`, { method: "POST", headers, body });
    assert.ok(response.ok, await response.text());
  }
  // It ends last and covers no alert of the node, so only its few matchers can bring it to the front.
  const widest = await silence("cluster_name=north alertname=CorosyncClusterDown");
  const covering = await silence("cluster_name=north node_name=node1 severity=critical source=node");
  for (const command of [DOCTOR, TEST_ALERT]) {
    const text = await said(command);
    const ids = [...text.matchAll(/expire the silence ([\w-]+)/g)].map(([, id]) => id);
    assert.equal(ids.length, 20);
    assert.deepEqual(ids.slice(0, 2), [covering, widest]);
    assert.match(text, /has 1000 such silences/);
  }
});

test("nobody can make the exporter ask for silences over the network", async () => {
  const response = await fetch(`http://${cluster.node(1).address}:10064/-/silences`);
  assert.equal(response.status, 404);
});
