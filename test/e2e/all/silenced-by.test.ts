// `doctor` judges silences as a real Alertmanager does, although it is asked before the node has a page.
// @needs lab prometheus
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { startCluster } from "../../../lab/cluster.ts";
import { startExporter, untilConfigured } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { startAlertmanager } from "../../../lab/monitoring.ts";
import { until } from "../../../lab/until.ts";

type Matcher = readonly [name: string, operator: "=" | "!=" | "=~" | "!~", value: string];

interface StoredAlert {
  readonly status: { readonly silencedBy: readonly string[] };
}

/** None has cluster_name="north", for which `doctor` names a silence whether or not it covers a page. */
const silences: readonly (readonly Matcher[])[] = [
  [["alertname", "=", "CorosyncQuorumLost"]],
  [["alertname", "=", "CorosyncTestAlert"]],
  [["alertname", "=~", "Watchdog|Corosync.*"]],
  [["alertname", "=~", "Quorum"]],
  [["cluster_name", "=~", "south|north"]],
  [["cluster_name", "=~", "nor|rth"]],
  [["cluster_name", "=~", "^north$"]],
  [["cluster_name", "=~", "NORTH"]],
  [["cluster_name", "=~", "(?i)NORTH"]],
  [["cluster_name", "=~", String.raw`\pL+`]],
  [["cluster_name", "=", "nor.*"]],
  [["node_name", "=", "node1"]],
  [["node_name", "=", "node2"]],
  [["node_name", "=~", String.raw`(?P<kind>[[:alpha:]]+)\d{1,3}\z`]],
  [["team", "=~", String.raw`\Qdb.eu\E`]],
  [["severity", "=", "critical"]],
  [["severity", "=", "page"]],
  [["note", "=~", "one.two"]],
  [["note", "=~", "(?s)one.two"]],
  [["note", "=~", "(?m)^one$"]],
  [["instance", "=~", ".+"]],
  ...(
    [
      ["instance", "=", ""],
      ["instance", "!=", ""],
      ["instance", "!=", "web1"],
      ["instance", "=~", "web1|"],
      ["instance", "!~", ".*"],
      ["constructor", "=", ""],
      ["node_name", "!=", "node1"],
      ["node_name", "!~", "node[23]"],
      ["node_name", "!~", "node[12]"],
    ] as const
  ).map((matcher): readonly Matcher[] => [["source", "=", "node"], matcher]),
];

async function addSilence(url: string, silence: readonly Matcher[]): Promise<string> {
  const matchers = silence.map(([name, operator, value]) => ({
    name,
    value,
    isRegex: operator.endsWith("~"),
    isEqual: operator.startsWith("="),
  }));
  const period = { startsAt: new Date(), endsAt: "2099-01-01T00:00:00Z" };
  const body = JSON.stringify({ matchers, ...period, createdBy: "test", comment: "work" });
  const headers = { "Content-Type": "application/json" };
  const response = await fetch(`${url}/api/v2/silences`, { method: "POST", headers, body });
  assert.ok(response.ok, body);
  return ((await response.json()) as { readonly silenceID: string }).silenceID;
}

test("doctor names exactly the silences by which Alertmanager then silences the node's page", async () => {
  await using cluster = await startCluster({ nodes: 3, clusterName: "north" });
  const node = cluster.node(1);
  const routes = { route: { receiver: "nobody" }, receivers: [{ name: "nobody" }] };
  const { url } = await startAlertmanager(cluster, JSON.stringify(routes));
  const rule = { source_labels: ["severity"], regex: "critical", target_label: "severity", replacement: "page" };
  const config = {
    alertmanagers: [{ url }],
    external_labels: { team: "db.eu", note: "one\ntwo" },
    alerting: { alert_relabel_configs: [rule] },
  };
  await writeFile(node.path("/run/config.yml"), JSON.stringify(config), { mode: 0o644 });
  await untilConfigured(await startExporter(node, ["--config.file=/run/config.yml"]));
  const byId = new Map<string, string>();
  for (const silence of silences) byId.set(await addSilence(url, silence), silence.flat().join(" "));
  const silencesIn = (text: string) => [...byId].filter(([id]) => text.includes(id)).map(([, matchers]) => matchers);

  const { stdout } = await runCommand(node, ["doctor"]);
  assert.doesNotMatch(stdout, /evaluate/);

  await cluster.node(2).corosync.stop();
  await cluster.node(3).corosync.stop();
  let silencedBy: readonly string[] = [];
  await until("Alertmanager has silenced the page", async () => {
    const response = await fetch(`${url}/api/v2/alerts?filter=alertname=CorosyncQuorumLost`);
    silencedBy = ((await response.json()) as readonly StoredAlert[]).flatMap(({ status }) => status.silencedBy);
    return silencedBy.length > 0;
  });
  assert.deepEqual(silencesIn(stdout), silencesIn(silencedBy.join()));
});
