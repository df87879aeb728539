// The queries that depend on rules or on history, in promtool.
import assert from "node:assert/strict";
import { test } from "node:test";
import { clusterStates } from "../../dashboards/queries.ts";
import { assertRuleTests } from "../alerts/promtool.ts";
import { cluster, fleet, interpolate, queryOf } from "./shipped.ts";

/** Series with one value per minute, and what a query returns for them after 20 minutes. */
function assertQuery(
  expr: string,
  input: Readonly<Record<string, string>>,
  expected: Readonly<Record<string, number>>,
): void {
  assertRuleTests([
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
  ]);
}

test("the fleet dashboard lists every quorum device that is down, and the cluster dashboard only its own", () => {
  const input = {
    'up{instance="used"}': "1x20",
    'corosync_qnetd_up{instance="used"}': "1 0x19",
    'corosync_qnetd_cluster_connected_nodes{instance="used",cluster_name="shop"}': "2 stale",
    'corosync_qnetd_up{instance="other"}': "1 0x19",
  };
  const down = (instance: string) => ({
    [`{alertname="CorosyncQnetdDown",instance="${instance}",severity="warning"}`]: 60_000,
  });
  assertQuery(queryOf(fleet, "Firing alerts"), input, { ...down("used"), ...down("other") });
  assertQuery(queryOf(cluster, "Firing alerts"), input, down("used"));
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

test("a missing node is listed with the last time that the nodes with quorum saw it", () => {
  assertQuery(
    queryOf(cluster, "Missing nodes"),
    {
      [of("n1", "votequorum_quorate")]: "1x20",
      [sees("n1", "n1")]: "1x20",
      [sees("n1", "n2")]: "1x10 0x9",
      [sees("n1", "n3")]: "0x20",
      [of("n2", "votequorum_quorate")]: "1x10 0x9",
      [sees("n2", "n1")]: "1x10 0x9",
      [sees("n2", "n2")]: "1x20",
    },
    { '{peer_name="n2"}': 10 * 60_000, '{peer_name="n3"}': 0 },
  );
});

test("the panel Missing nodes lists all nodes if each is isolated, and shows Unknown if none responds", () => {
  const expr = queryOf(cluster, "Missing nodes");
  for (const quorate of ["0x20", "1x20"]) {
    assertQuery(
      expr,
      {
        [of("n1", "votequorum_quorate")]: quorate,
        [of("n2", "votequorum_quorate")]: quorate,
        [sees("n1", "n1")]: "1x20",
        [sees("n1", "n2")]: "0x20",
        [sees("n2", "n1")]: "0x20",
        [sees("n2", "n2")]: "1x20",
      },
      { '{peer_name="n1"}': 0, '{peer_name="n2"}': 0 },
    );
  }
  assertQuery(expr, { [sees("n1", "n1")]: "1x5 stale" }, { '{peer_name="Unknown"}': -1 });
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
  for (const expr of [queryOf(cluster, "Token headroom"), queryOf(fleet, "Token headroom, lowest first")]) {
    for (const fault of faults) assertQuery(expr, { ...calm, ...fault }, { '{cluster_name="shop"}': 0 });
  }
});

test("a cluster that stopped pushing 3 minutes ago shows No response, although Prometheus still returns its last samples", () => {
  const lingering = "1x17";
  const input = {
    'up{instance="n1"}': lingering,
    [of("n1", "votequorum_up")]: lingering,
    [of("n1", "votequorum_quorate")]: lingering,
    [of("n1", "votequorum_node_failures_tolerated")]: lingering,
    [sees("n1", "n1")]: lingering,
  };
  const noResponse = { '{cluster_name="shop"}': stateCalled("No response") };
  assertQuery(queryOf(cluster, "Quorum"), input, noResponse);
  assertQuery(queryOf(fleet, "Clusters, worst first"), input, noResponse);
  assertQuery(queryOf(cluster, "Failures tolerated"), input, {});
  assertQuery(queryOf(cluster, "Missing nodes"), input, { '{peer_name="Unknown"}': -1 });
  assertQuery(queryOf(cluster, "Quorum on each node"), input, { '{node_name="n1"}': 5 });
});

// Grafana-managed alerting records series, but has no ALERTS.
test("the dashboard shows a split brain even if its alert does not fire", () => {
  const expr = queryOf(cluster, "Quorum");
  assert.doesNotMatch(expr, /ALERTS/);
  assertQuery(
    expr,
    {
      [of("n1", "votequorum_quorate")]: "1x20",
      [of("n2", "votequorum_quorate")]: "1x20",
      [sees("n1", "n2")]: "1x15 0x4",
      [sees("n2", "n1")]: "1x15 0x4",
    },
    { '{cluster_name="shop"}': stateCalled("Split brain") },
  );
});

function stateCalled(name: string): number {
  return clusterStates.find(({ text }) => text === name)?.value ?? assert.fail(name);
}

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

test("the fleet dashboard shows a token headroom of 0 if membership was stuck earlier in the time range", () => {
  assertQuery(
    queryOf(fleet, "Token headroom, lowest first"),
    { [of("n1", "votequorum_sync_blocked_seconds")]: "0 30 0x18" },
    { '{cluster_name="shop"}': 0 },
  );
});
