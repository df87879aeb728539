// The queries that depend on rules or on history, in promtool.
import { test } from "node:test";
import { assertRuleTests, WITH_PUSH_RULES, WITHOUT_PUSH_RULES } from "../alerts/promtool.ts";
import { RULES } from "../alerts/shipped.ts";
import { rulesFile } from "./rules.ts";
import { cluster, fleet, interpolate, queriesOf, queryOf, stateOf, seriesShownIn } from "./shipped.ts";

/** Series with one value per minute, and what a query returns for them after 20 minutes. */
function assertQuery(
  expr: string,
  input: Readonly<Record<string, string>>,
  expected: Readonly<Record<string, number>>,
  ruleFiles = WITHOUT_PUSH_RULES,
): void {
  assertRuleTests(
    [
      {
        interval: "1m",
        input_series: Object.entries(input).map(([series, values]) => ({ series, values })),
        promql_expr_test: [
          {
            expr: interpolate(expr, "10m"),
            eval_time: "20m",
            exp_samples: Object.entries(expected).map(([labels, value]) => ({ labels, value })),
          },
        ],
      },
    ],
    "1m",
    ruleFiles,
  );
}

test("the fleet dashboard lists every quorum device that is down, and the cluster dashboard only its own", () => {
  const input = {
    'up{instance="used"}': "1x20",
    'corosync_qnetd_up{instance="used"}': "1 0x19",
    'corosync_qnetd_cluster_connected_nodes{instance="used",cluster_name="shop"}': "2 stale",
    'corosync_qnetd_up{instance="other"}': "1 0x19",
  };
  const down = (instance: string) => ({
    [`{alertname="CorosyncQnetdDown",instance="${instance}",node_name=" ",severity="warning"}`]: 60_000,
  });
  assertQuery(queryOf(fleet, "Firing alerts"), input, { ...down("used"), ...down("other") });
  assertQuery(queryOf(cluster, "Firing alerts"), input, down("used"));
});

test("the table of alerts keeps its columns while there is no alert, or Grafana would later cut off their texts", () => {
  assertQuery(
    `group without (note) (${seriesShownIn(cluster, "Firing alerts")})`,
    { 'votequorum_up{cluster_name="shop"}': "1x20", 'votequorum_quorate{cluster_name="shop"}': "1x20" },
    { '{node_name=" ",severity=" "}': 1 },
  );
});

test("the fleet shows the lowest token headroom of the time range, and none for exporters that do not measure it", () => {
  assertQuery(
    queryOf(fleet, "Token headroom, lowest first"),
    {
      'corosync_totem_token_timeout_seconds{cluster_name="old"}': "4x20",
      'corosync_totem_token_timeout_seconds{cluster_name="calm"}': "4x20",
      'corosync_totem_token_timeout_seconds{cluster_name="late"}': "4x20",
      'corosync_totem_token_timeout_seconds{cluster_name="lost"}': "4x20",
      'corosync_totem_token_longest_gap_seconds{cluster_name="calm"}': "0x20",
      'corosync_totem_token_longest_gap_seconds{cluster_name="late"}': "0 3x4 0x15",
      'corosync_totem_token_longest_gap_seconds{cluster_name="lost"}': "0 5x4 0x15",
    },
    { '{cluster_name="calm"}': 0.75, '{cluster_name="late"}': 0.25, '{cluster_name="lost"}': 0 },
  );
});

// Grafana's numericComparer returns NaN for an empty cell, which leaves the whole table unsorted.
test("a cluster whose link is only slow still has a value for packet loss, so that the table can be sorted", () => {
  assertQuery(
    queryOf(fleet, "Lossy and slow links, worst first"),
    {
      'corosync_knet_link_pings_sent_total{cluster_name="lossy"}': "0+60x20",
      'corosync_knet_link_pings_answered_total{cluster_name="lossy"}': "0+45x20",
      'corosync_knet_link_latency_seconds{cluster_name="slow"}': "0.001x20",
      'corosync_knet_link_recent_latency_seconds{cluster_name="slow"}': "0.02x20",
    },
    { '{cluster_name="lossy"}': 0.25, '{cluster_name="slow"}': 0 },
  );
});

function of(node: string, metric: string): string {
  return `${metric}{cluster_name="shop",node_name="${node}",instance="${node}"}`;
}

function sees(node: string, peer: string): string {
  return `votequorum_node_state{cluster_name="shop",node_name="${node}",instance="${node}",peer_name="${peer}",state="member"}`;
}

const rowsOfMissingNodes = `group by (peer_name) (${seriesShownIn(cluster, "Missing nodes")})`;
const NO_NODE_RESPONDS = { '{peer_name="No node responds"}': 1 };

test("a missing node is listed with the last time that the nodes with quorum saw it, more exactly than a step", () => {
  assertQuery(
    queryOf(cluster, "Missing nodes"),
    {
      [of("n1", "votequorum_quorate")]: "1x20",
      [of("n1", "votequorum_total_votes")]: "2x20",
      [of("n2", "votequorum_total_votes")]: "2x20",
      [sees("n1", "n1")]: "1x20",
      [sees("n1", "n2")]: "1x12 0x7",
      [sees("n1", "n3")]: "0x20",
      [of("n2", "votequorum_quorate")]: "1x10 0x9",
      [sees("n2", "n1")]: "1x10 0x9",
      [sees("n2", "n2")]: "1x20",
    },
    { '{peer_name="n2"}': 12 * 60_000 + 45_000, '{peer_name="n3"}': 0 },
  );
});

test("the panel Missing nodes lists all nodes if each is isolated, and says so if none responds", () => {
  const expr = seriesShownIn(cluster, "Missing nodes");
  for (const quorate of ["0x20", "1x20"]) {
    assertQuery(
      expr,
      {
        [of("n1", "votequorum_quorate")]: quorate,
        [of("n2", "votequorum_quorate")]: quorate,
        [of("n1", "votequorum_total_votes")]: "1x20",
        [of("n2", "votequorum_total_votes")]: "1x20",
        [sees("n1", "n1")]: "1x20",
        [sees("n1", "n2")]: "0x20",
        [sees("n2", "n1")]: "0x20",
        [sees("n2", "n2")]: "1x20",
      },
      { '{peer_name="n1"}': 0, '{peer_name="n2"}': 0 },
    );
  }
  const target = { 'up{instance="n1"}': "1x5 0x14", [of("n1", "votequorum_up")]: "1x5 stale" };
  assertQuery(rowsOfMissingNodes, { ...target, [sees("n1", "n1")]: "1x5 stale" }, NO_NODE_RESPONDS);
});

test("token headroom is shown as 0 after a token loss, and while membership is stuck", () => {
  const calm = {
    [of("n1", "corosync_totem_token_timeout_seconds")]: "4x20",
    [of("n1", "corosync_totem_token_longest_gap_seconds")]: "0x20",
  };
  const faults = [
    { [of("n1", "corosync_totem_token_losses_total")]: "3x18 4 4" },
    { [of("n1", "votequorum_sync_blocked_seconds")]: "0x18 30 90" },
  ];
  const lowestPoint = `min_over_time((${queryOf(cluster, "Token headroom")})[15m:10m])`;
  for (const expr of [lowestPoint, queryOf(fleet, "Token headroom, lowest first")]) {
    for (const fault of faults) assertQuery(expr, { ...calm, ...fault }, { '{cluster_name="shop"}': 0 });
  }
});

test("a cluster that stopped pushing 3 minutes ago is unresponsive, although Prometheus still returns its last samples", () => {
  const lingering = "1x17";
  const input = {
    'up{instance="n1"}': lingering,
    [of("n1", "votequorum_up")]: lingering,
    [of("n1", "votequorum_quorate")]: lingering,
    [of("n1", "votequorum_node_failures_tolerated")]: lingering,
    [of("n1", "votequorum_total_votes")]: lingering,
    [of("n1", "votequorum_missing_voters")]: "0x17",
    [sees("n1", "n1")]: lingering,
  };
  const noResponse = { '{cluster_name="shop"}': stateOf("Quorum", "Unresponsive") };
  for (const rules of [WITH_PUSH_RULES, WITHOUT_PUSH_RULES, []]) {
    assertQuery(queryOf(cluster, "Quorum"), input, noResponse, rules);
    assertQuery(queryOf(fleet, "Clusters, worst first"), input, noResponse, rules);
  }
  assertQuery(queryOf(cluster, "Failures tolerated"), input, {});
  assertQuery(rowsOfMissingNodes, input, NO_NODE_RESPONDS);
  const unreachable = { '{node_name="n1"}': stateOf("Quorum on each node", "unreachable") };
  assertQuery(queryOf(cluster, "Quorum on each node"), input, unreachable, WITH_PUSH_RULES);
});

// Grafana-managed alerting records series, but has no ALERTS.
test("the dashboard shows a split brain even if its alert does not fire", () => {
  assertQuery(
    queryOf(cluster, "Quorum"),
    {
      [of("n1", "votequorum_quorate")]: "1x20",
      [of("n2", "votequorum_quorate")]: "1x20",
      [sees("n1", "n2")]: "1x15 0x4",
      [sees("n2", "n1")]: "1x15 0x4",
    },
    { '{cluster_name="shop"}': stateOf("Quorum", "Split brain") },
    [rulesFile(({ record }) => record !== undefined)],
  );
});

test("the nodes of a cluster that dies during a split brain keep their rows", () => {
  const nodeOf = (node: string, peer: string) => ({
    [`up{instance="${node}"}`]: "1x9 0x10",
    [of(node, "votequorum_up")]: "1x9 stale",
    [of(node, "votequorum_quorate")]: "1x9 stale",
    [sees(node, peer)]: "0x9 stale",
  });
  const unreachable = stateOf("Quorum on each node", "unreachable");
  assertQuery(
    queryOf(cluster, "Quorum on each node"),
    { ...nodeOf("n1", "n2"), ...nodeOf("n2", "n1") },
    { '{node_name="n1"}': unreachable, '{node_name="n2"}': unreachable },
  );
});

test("the panel Failures tolerated shows 0 while membership is stuck", () => {
  assertQuery(
    queryOf(cluster, "Failures tolerated"),
    {
      [of("n1", "votequorum_node_failures_tolerated")]: "1x20",
      [of("n1", "votequorum_sync_blocked_seconds")]: "0x18 30 90",
    },
    { '{cluster_name="shop"}': 0 },
  );
});

test("the packet loss panel shows 100% for a disconnected link", () => {
  assertQuery(
    queryOf(cluster, "Packet loss to each node"),
    { 'corosync_knet_link_connected{cluster_name="shop",peer_name="n2",link="1"}': "1x10 0x9" },
    { '{peer_name="n2",link="1"}': 1 },
  );
});

test("the nodes of a cluster whose exporters are all down count as not monitored", () => {
  assertQuery(
    queryOf(fleet, "Nodes not monitored"),
    {
      [of("n1", "votequorum_up")]: "1x5 stale",
      [of("n2", "votequorum_up")]: "1x5 stale",
      'up{instance="n1"}': "1x5 0x14",
      'up{instance="n2"}': "1x5 0x14",
    },
    { "{}": 2 },
  );
});

test("targets that were never scraped count as not monitored with either rule file, and a member among them only once", () => {
  const scraped = { 'up{instance="n1"}': "1x20", [of("n1", "votequorum_up")]: "1x20" };
  const never = { 'up{instance="n2:10064"}': "0x20", 'up{instance="n3:10064"}': "0x20" };
  const expr = queryOf(fleet, "Nodes not monitored");
  assertQuery(expr, { ...scraped, 'up{instance="other:9100"}': "0x20" }, { "{}": 0 });
  for (const file of [RULES, "alerts/minimal/votequorum.rules.yml"]) {
    assertQuery(expr, { ...scraped, ...never, [sees("n1", "n2")]: "1x20" }, { "{}": 2 }, [file]);
  }
});

test("a healthy cluster with two firing tickets is one cluster with a warning", () => {
  const input = {
    [of("n1", "votequorum_quorate")]: "1x20",
    [of("n1", "corosync_reload_failed")]: "1x20",
    [of("n2", "corosync_reload_failed")]: "1x20",
  };
  assertQuery(queryOf(fleet, "Clusters with a warning"), input, { "{}": 1 });
});

test("a dead cluster of which only the page is left needs attention", () => {
  const input = { 'ALERTS{alertname="CorosyncClusterDown",alertstate="firing",cluster_name="shop"}': "1x20" };
  assertQuery(queryOf(fleet, "Clusters that need attention now"), input, { "{}": 1 }, []);
});

test("a new cluster without a quorum device is not shown as unresponsive for the time before its first scrape", () => {
  const title = "Vote of the quorum device";
  assertQuery(
    `min_over_time((${queryOf(cluster, title, "All nodes")})[20m:5m])`,
    { [of("n1", "corosync_qdevice_configured")]: "_x15 0x5" },
    { "{}": stateOf(title, "none configured") },
    [],
  );
});

test("the dashboard counts how often each node left, without the departures that a node saw while it was cut off itself", () => {
  const cuts = { n1: 1, n2: 1, n3: 2 };
  const input: Record<string, string> = {};
  const risesBy = (count: number) => `0x9 ${count}x10`;
  for (const [node, own] of Object.entries(cuts)) {
    const labels = `cluster_name="shop",node_name="${node}"`;
    input[`votequorum_quorate{${labels}}`] = "1x9 0 1x9";
    input[`votequorum_quorum_changes_total{${labels},to="inquorate"}`] = risesBy(own);
    for (const [peer, theirs] of Object.entries(cuts))
      input[`votequorum_node_leaves_total{${labels},peer_name="${peer}"}`] = risesBy(peer === node ? 0 : own + theirs);
  }
  assertQuery(queryOf(cluster, "What happened to each node"), input, {
    '{node_name="n1"}': 1,
    '{node_name="n2"}': 1,
    '{node_name="n3"}': 2,
  });
});

test("a node that was off has left, even if that cost the other one its quorum", () => {
  const rises = "0x9 1x10";
  const labels = (node: string) => `cluster_name="shop",node_name="${node}"`;
  assertQuery(
    queryOf(cluster, "What happened to each node"),
    {
      [`votequorum_quorum_changes_total{${labels("n1")},to="inquorate"}`]: rises,
      [`votequorum_node_leaves_total{${labels("n1")},peer_name="n2"}`]: rises,
      [`votequorum_quorum_changes_total{${labels("n2")},to="inquorate"}`]: "0x9 stale _x5 0x4",
      [`votequorum_node_leaves_total{${labels("n2")},peer_name="n1"}`]: "0x9 stale _x5 0x4",
    },
    { '{node_name="n1"}': 0, '{node_name="n2"}': 1 },
  );
});

test("the fleet dashboard shows a token headroom of 0 if membership was stuck earlier in the time range", () => {
  assertQuery(
    queryOf(fleet, "Token headroom, lowest first"),
    { [of("n1", "votequorum_sync_blocked_seconds")]: "0 30 0x18" },
    { '{cluster_name="shop"}': 0 },
  );
});

test("both dashboards tell a corosync that is down on all nodes from nodes that do not answer", () => {
  const stopped = (node: string) => ({
    [`up{instance="${node}"}`]: "1x20",
    [of(node, "votequorum_up")]: "1x10 0x9",
    [of(node, "votequorum_quorate")]: "1x10 stale",
  });
  const off = (node: string) => ({
    ...stopped(node),
    [`up{instance="${node}"}`]: "1x10 0x9",
    [of(node, "votequorum_up")]: "1x10 stale",
  });
  for (const [input, quorum, missing, notMonitored] of [
    [{ ...stopped("n1"), ...stopped("n2") }, "Corosync down", "No corosync responds", 0],
    [{ ...stopped("n1"), ...off("n2") }, "Unresponsive", "No corosync responds", 1],
    [{ ...off("n1"), ...off("n2") }, "Unresponsive", "No node responds", 2],
  ] as const) {
    assertQuery(queryOf(cluster, "Quorum"), input, { '{cluster_name="shop"}': stateOf("Quorum", quorum) });
    assertQuery(rowsOfMissingNodes, input, { [`{peer_name="${missing}"}`]: 1 });
    assertQuery(queryOf(fleet, "Nodes not monitored"), input, { "{}": notMonitored });
    assertQuery("max(cluster:votequorum_state:code)", input, { "{}": 9 });
  }
});

test('the row of an exporter that does not answer does not say "Not monitored: 0 s"', () => {
  const counter = "votequorum_unobserved_seconds_total";
  assertQuery(
    queriesOf(cluster).find((expr) => expr.includes(counter)) ?? "",
    {
      [of("n1", "votequorum_up")]: "1x20",
      [of("n1", counter)]: "0x20",
      [of("n2", "votequorum_up")]: "1x10 stale",
      [of("n2", counter)]: "0x10 stale",
    },
    { '{node_name="n1"}': 0 },
  );
});
