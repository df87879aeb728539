// The queries that depend on rules or on history, in promtool.
// @needs prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { assertRuleTests, WITH_PUSH_RULES, WITHOUT_PUSH_RULES } from "../alerts/promtool.ts";
import { RULES } from "../alerts/shipped.ts";
import { ANY_RULES, MINIMAL_RULES } from "./rules.ts";
import { cluster, columnOf, fleet, interpolate, panelOf, queryOf, stateOf, seriesShownIn } from "./shipped.ts";

/** Series with one value per minute, and what a query returns for them after 20 minutes. */
function assertQuery(
  expr: string,
  input: Readonly<Record<string, string>>,
  expected: Readonly<Record<string, number>>,
  ruleFiles: readonly string[] = WITHOUT_PUSH_RULES,
): void {
  assertRuleTests(
    [
      {
        interval: "1m",
        input_series: Object.entries(input).map(([series, values]) => ({ series, values })),
        promql_expr_test: [
          {
            expr: interpolate(expr, 600),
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
    [`{alertname="CorosyncQnetdDown",node_name="${instance}",severity="warning"}`]: 1,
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

/** The rows of the table "Nodes". */
function assertNodes(
  input: Readonly<Record<string, string>>,
  states: Readonly<Record<string, string>>,
  ruleFiles: readonly string[],
): void {
  const expected = Object.entries(states).map(
    ([node, text]) => [`{node_name="${node}"}`, stateOf("Nodes", text)] as const,
  );
  assertQuery(queryOf(cluster, "Nodes"), input, Object.fromEntries(expected), ruleFiles);
}

function lossesOf(node: string): string {
  return of(node, "votequorum_quorum_changes_total").replace("}", ',to="inquorate"}');
}

function changesOf(node: string, direction: "up" | "down"): string {
  return of(node, "votequorum_expected_votes_changes_total").replace("}", `,direction="${direction}"}`);
}

test("both dashboards count each quorum loss in the time range, across a reboot and a new journal", () => {
  const input = {
    [of("n1", "votequorum_up")]: "1x20",
    [lossesOf("n1")]: "40x4 43x15",
    [lossesOf("n2")]: "2x4 stale _x4 3x9",
    [lossesOf("n3")]: "7x4 stale _x4 0x4 1x4",
  };
  assertQuery(queryOf(cluster, "Quorum losses"), input, { "{}": 5 }, []);
  assertQuery(columnOf(fleet, "Clusters, worst first", "Quorum losses"), input, { '{cluster_name="shop"}': 5 }, []);
  const ofEach = { '{node_name="n1"}': 3, '{node_name="n2"}': 1, '{node_name="n3"}': 1 };
  assertQuery(columnOf(cluster, "Nodes", "Losses"), input, ofEach, []);
});

/** @param values of the counters of one node, by a further label of its target */
function assertCounted(values: Readonly<Record<string, string>>, times: number): void {
  const counters = [lossesOf("n1"), changesOf("n1", "up"), of("n1", "corosync_totem_token_losses_total")];
  const input = Object.fromEntries(
    counters.flatMap((series) =>
      Object.entries(values).map(([label, each]) => [series.replace("}", `,${label}}`), each] as const),
    ),
  );
  for (const query of [
    queryOf(cluster, "Quorum losses"),
    queryOf(cluster, "Expected votes changed"),
    columnOf(cluster, "What happened to each node", "Token lost"),
  ]) {
    assertQuery(`sum(${query.replaceAll("$__range", "20m")})`, input, { "{}": times }, []);
  }
}

test("a node keeps its counts when a label of its target changes, also one that rose between the two series", () => {
  assertCounted({ 'pod="a"': "4x2 5x2 6x3 stale", 'pod="b"': "_x10 6x4 7x5" }, 3);
  assertCounted({ 'pod="a"': "4x9 stale", 'pod="b"': "_x12 5x8" }, 1);
});

test("a node that two replicas of Prometheus scrape counts once, also with a new journal or a new label", () => {
  assertCounted({ 'replica="a"': "4x9 5x10", 'replica="b"': "4x10 5x9" }, 1);
  assertCounted({ 'replica="a"': "_ 7x4 0x4 1x9", 'replica="b"': "_ 7x4 0x4 1x9" }, 1);
  const relabelled = (replica: string) => ({
    [`replica="${replica}",pod="a"`]: "4x4 5x4 stale",
    [`replica="${replica}",pod="b"`]: "_x10 5x4 6x5",
  });
  assertCounted({ ...relabelled("a"), ...relabelled("b") }, 2);
});

test("nothing is counted for a new target with a new journal, or for two quiet nodes with the same names", () => {
  assertCounted({ 'pod="a"': "7x9 stale", 'pod="b"': "_x10 0x10" }, 0);
  assertCounted({ 'site="a"': "7x20", 'site="b"': "0x9 stale" }, 0);
  assertCounted({ 'site="a"': "_x10 7x10", 'site="b"': "0x20" }, 0);
});

test("a change of expected votes counts once, whether one node or all have seen it", () => {
  // All nodes see them raised and restored. Then n2 is off while they are forced down on n1, and restored again.
  const input = {
    [changesOf("n1", "up")]: "0x1 1x14 2x3",
    [changesOf("n1", "down")]: "0x4 1x6 2x8",
    [changesOf("n2", "up")]: "4x1 5x7 stale _x6 5x3",
    [changesOf("n2", "down")]: "4x4 5x4 stale _x6 5x3",
  };
  assertQuery(queryOf(cluster, "Expected votes changed"), input, { "{}": 4 }, []);
});

test("the counters are 0 for a quiet cluster, and unknown without their series", () => {
  const quiet = { [lossesOf("n1")]: "3x20", [changesOf("n1", "up")]: "2x20" };
  // A central Prometheus may federate this, and no counter.
  const federated = { [of("n1", "votequorum_up")]: "1x20", [of("n1", "votequorum_quorate")]: "1x20" };
  for (const title of ["Quorum losses", "Expected votes changed"]) {
    assertQuery(queryOf(cluster, title), quiet, { "{}": 0 }, []);
    assertQuery(queryOf(cluster, title), federated, {}, []);
  }
  assertQuery(columnOf(fleet, "Clusters, worst first", "Quorum losses"), federated, {}, []);
  assertQuery(
    queryOf(fleet, "Clusters, worst first"),
    federated,
    { '{cluster_name="shop"}': stateOf("Quorum", "Yes") },
    [],
  );
});

test("a removed node keeps its row while its losses are part of the total, and is not drawn as a fault", () => {
  const input = {
    [of("n1", "votequorum_up")]: "1x20",
    [of("n1", "votequorum_quorate")]: "1x20",
    [sees("n1", "n2")]: "1x9 stale",
    [of("n2", "votequorum_up")]: "1x9 stale",
    [lossesOf("n2")]: "0x4 1x4 stale",
  };
  for (const rules of ANY_RULES) {
    assertQuery(queryOf(cluster, "Quorum"), input, { "{}": stateOf("Quorum", "Yes") }, rules);
    assertNodes(input, { n1: "Quorum", n2: "Gone" }, rules);
  }
});

test("a removed node is gone in the collapsed rows too, unlike a listed node and those of a dead cluster", () => {
  const silent = { [of("n2", "votequorum_up")]: "1x9 stale" };
  const removed = { ...silent, [of("n1", "votequorum_quorate")]: "1x20" };
  const listed = { ...removed, [sees("n1", "n2")]: "1x9 0x10" };
  for (const [title, heading, noResponse] of [
    ["Votes and configuration of each node", "Differs by", "no response"],
    ["Exporter of each node", "Corosync", "unreachable exporter"],
  ] as const) {
    const expr = columnOf(cluster, title, heading);
    const shows = (text: string) => ({ '{node_name="n2"}': stateOf(title, text) });
    assertQuery(expr, removed, shows("Gone"), []);
    for (const input of [listed, silent]) assertQuery(expr, input, shows(noResponse), []);
  }
});

function alertOf(node: string, name: string, severity: string): string {
  return of(node, "votequorum_alerts_firing").replace("}", `,alertname="${name}",severity="${severity}"}`);
}

function assertHeadline(input: Readonly<Record<string, string>>, text: string, rules: readonly string[] = []): void {
  assertQuery(queryOf(cluster, "Quorum"), input, { "{}": stateOf("Quorum", text) }, rules);
}

test("the page of a node whose corosync has crashed is red, listed and counted, also if two jobs scrape it", () => {
  const page = alertOf("n1", "CorosyncQuorumLost", "critical");
  const input = {
    [of("n1", "votequorum_up")]: "1x16 0x3",
    [page]: "_x19 1x1",
    [page.replace("{", '{job="second",')]: "_x19 1x1",
    [of("n2", "votequorum_quorate")]: "1x20",
    [of("n2", "votequorum_missing_voters")]: "0x16 1x3",
  };
  const row = '{alertname="CorosyncQuorumLost",cluster_name="shop",node_name="n1",severity="critical"}';
  for (const rules of ANY_RULES) {
    assertHeadline(input, "Yes, critical alert", rules);
    assertQuery(queryOf(fleet, "Clusters that need attention now"), input, { "{}": 1 }, rules);
  }
  for (const dashboard of [cluster, fleet]) {
    assertQuery(seriesShownIn(dashboard, "Firing alerts"), input, { [row]: 1 }, []);
  }
});

test("the headline is red while one of our rules pages, and still says that quorum is forced", () => {
  const quorate = { [of("n1", "votequorum_quorate")]: "1x20" };
  const forced = { [of("n1", "votequorum_finding").replace("{", '{code="expected-votes-lowered",')]: "1x20" };
  const alert = (name: string, state: string) => ({
    [`ALERTS{cluster_name="shop",alertname="${name}",alertstate="${state}",severity="critical"}`]: "1x20",
  });
  const page = alert("CorosyncQuorumLost", "firing");
  assertHeadline({ ...quorate, ...page }, "Yes, critical alert");
  for (const others of [{}, { [of("n2", "votequorum_quorate")]: "0x20" }]) {
    const input = { ...quorate, ...forced, ...page, ...others };
    assertHeadline(input, "Forced, critical alert");
    const state = { '{cluster_name="shop"}': stateOf("Quorum", "Forced, critical alert") };
    assertQuery(queryOf(fleet, "Clusters, worst first"), input, state, []);
  }
  assertHeadline({ ...quorate, ...alert("CorosyncQuorumLost", "pending"), ...alert("DiskFull", "firing") }, "Yes");
});

test("a loss that both the node and a rule report is one row, without a note that nothing fires", () => {
  const input = {
    [of("n1", "votequorum_up")]: "1x20",
    [of("n1", "votequorum_quorate")]: "1x14 0x5",
    [alertOf("n1", "CorosyncQuorumLost", "critical")]: "_x15 1x5",
    [of("n2", "votequorum_quorate")]: "1x20",
  };
  const row = {
    '{alertname="CorosyncQuorumLost",cluster_name="shop",node_name="n1",severity="critical"}': 1,
  };
  assertQuery(seriesShownIn(cluster, "Firing alerts"), input, row, [MINIMAL_RULES]);
});

test("an alert about another node that Alertmanager never gets is neither listed nor counted", () => {
  for (const name of ["CorosyncNodeLost", "CorosyncPeerVanished", "CorosyncQdeviceNotVoting"]) {
    const input = {
      [of("n1", "votequorum_up")]: "1x20",
      [twoNodeOf("n1")]: "0x20",
      [alertOf("n1", name, "warning")]: "1x20",
    };
    const shown = `group by (alertname, note) (${seriesShownIn(cluster, "Firing alerts")})`;
    assertQuery(shown, input, { '{note="None reported"}': 1 }, []);
    assertQuery(queryOf(fleet, "Clusters with a warning"), input, { "{}": 0 }, []);
  }
});

test("without an alert, the table of alerts points to the warnings below it, but not for no-margin", () => {
  const shown = `group by (note) (${seriesShownIn(cluster, "Firing alerts")})`;
  for (const [code, note] of Object.entries({
    "link-down": "None: see the warnings below",
    "no-margin": "None reported",
  })) {
    const finding = of("n1", "votequorum_finding").replace("}", `,code="${code}",severity="warning"}`);
    assertQuery(shown, { [of("n1", "votequorum_up")]: "1x20", [finding]: "1x20" }, { [`{note="${note}"}`]: 1 }, []);
  }
});

test("the ticket of a node that was reset is listed, and its cluster has a warning", () => {
  const input = { [alertOf("n1", "CorosyncNodeReset", "warning")]: "1x20" };
  const row = '{alertname="CorosyncNodeReset",cluster_name="shop",node_name="n1",severity="warning"}';
  assertQuery(seriesShownIn(fleet, "Firing alerts"), input, { [row]: 1 }, []);
  assertQuery(queryOf(fleet, "Clusters with a warning"), input, { "{}": 1 }, []);
});

function twoNodeOf(node: string): string {
  return of(node, "votequorum_flag").replace("}", ',flag="two_node"}');
}

test("with two_node, the ticket about a vanished node is one row that names neither node", () => {
  const series = ["n1", "n2"].flatMap((node) => [twoNodeOf(node), alertOf(node, "CorosyncPeerVanished", "warning")]);
  const input = Object.fromEntries(series.map((each) => [each, "1x20"]));
  const row = '{alertname="CorosyncPeerVanished",cluster_name="shop",node_name=" ",severity="warning"}';
  assertQuery(seriesShownIn(cluster, "Firing alerts"), input, { [row]: 1 }, []);
});

function findingOf(node: string, code: string, severity = "warning"): string {
  return of(node, "votequorum_finding").replace("}", `,code="${code}",severity="${severity}"}`);
}

test("each CorosyncHealthWarning has a row that names its finding", () => {
  const input = { [findingOf("n1", "link-down")]: "1x20", [findingOf("n1", "token-late")]: "1x20" };
  const rowOf = (code: string) => ({ [`{alertname="CorosyncHealthWarning",severity="warning: ${code}"}`]: 1 });
  for (const dashboard of [cluster, fleet]) {
    const shown = `count by (alertname, severity) (${queryOf(dashboard, "Firing alerts")})`;
    assertQuery(shown, input, { ...rowOf("link-down"), ...rowOf("token-late") }, [MINIMAL_RULES]);
  }
});

const FINDINGS = "What each node warns of";

function findingRow(node: string, code: string, severity: string): Readonly<Record<string, number>> {
  return { [`{node_name="${node}",code="${code}",runbook="${code}"}`]: stateOf(FINDINGS, severity) };
}

test("each warning of a node is listed once, unlike a remark and the missing margin of a healthy pair", () => {
  const input = {
    [findingOf("n1", "no-quorum", "critical")]: "1x20",
    [findingOf("n2", "link-loss")]: "1x20",
    [findingOf("n2", "link-loss").replace("{", '{job="second",')]: "1x20",
    [findingOf("n2", "link-down")]: "1x18 stale",
    [findingOf("n2", "no-margin")]: "1x20",
    [findingOf("n2", "mtu-differs", "info")]: "1x20",
  };
  assertQuery(
    queryOf(cluster, FINDINGS),
    input,
    { ...findingRow("n1", "no-quorum", "critical"), ...findingRow("n2", "link-loss", "warning") },
    [],
  );
});

test("a split brain is a critical finding, whichever severity the exporter gives it", () => {
  for (const severity of ["warning", "critical"]) {
    const input = { [findingOf("n1", "split-brain", severity)]: "1x20", [of("n1", "votequorum_quorate")]: "1x20" };
    assertQuery(queryOf(cluster, FINDINGS), input, findingRow("n1", "split-brain", "critical"), []);
  }
});

test("the table of findings says that there are none for a healthy cluster, but not for a dead one", () => {
  const healthy = { [of("n1", "votequorum_quorate")]: "1x20", [findingOf("n1", "no-margin")]: "1x20" };
  const note = { '{node_name=" ",code="None reported",runbook=" "}': stateOf(FINDINGS, " ") };
  assertQuery(queryOf(cluster, FINDINGS), healthy, note, []);
  const dead = { [of("n1", "votequorum_up")]: "1x10 0x9", [of("n1", "votequorum_quorate")]: "1x10 stale" };
  assertQuery(queryOf(cluster, FINDINGS), dead, {}, []);
  assert.match(panelOf(cluster, FINDINGS).fieldConfig.defaults.noValue ?? "", /^Unknown/);
});

test("a warning of an exporter that cannot read corosync does not make the headline say yes", () => {
  const input = { [of("n1", "votequorum_up")]: "0x20", [findingOf("n1", "certificate-expiring")]: "1x20" };
  assertHeadline(input, "No corosync answers");
  assertQuery(queryOf(fleet, "Clusters that need attention now"), input, { "{}": 1 }, []);
  assertQuery(queryOf(fleet, "Clusters with a warning"), input, { "{}": 0 }, []);
});

test("without the full rules, the fleet lists the clusters whose nodes have warned of their links", () => {
  const title = "Lossy and slow links, worst first";
  const warned = { '{cluster_name="shop"}': 0.001 };
  for (const [heading, code] of [
    ["Packet loss", "link-loss"],
    ["Unusual latency", "link-slow"],
    ["Retransmits", "retransmits"],
  ] as const) {
    const input = { [findingOf("n1", code)]: "1x5 stale" };
    assertQuery(columnOf(fleet, title, heading), input, warned, []);
    assertQuery(`count(${queryOf(fleet, title)})`, input, { "{}": 1 }, []);
  }
});

test("without the full rules, the fleet shows the token headroom too", () => {
  const input = {
    [of("n1", "corosync_totem_token_timeout_seconds")]: "4x20",
    [of("n1", "corosync_totem_token_longest_gap_seconds")]: "0 3x4 0x15",
  };
  assertQuery(queryOf(fleet, "Token headroom, lowest first"), input, { '{cluster_name="shop"}': 0.25 }, []);
});

test("a node that alone lacks the vote of the quorum device is marked, and the fleet counts a missing voter", () => {
  const node = (name: string, hasVote: number) => ({
    [of(name, "votequorum_quorate")]: "1x20",
    [of(name, "corosync_qdevice_configured")]: "1x20",
    [of(name, "votequorum_qdevice_cast_vote")]: `${hasVote}x20`,
    [of(name, "votequorum_missing_voters")]: `${1 - hasVote}x20`,
  });
  const input = { ...node("n1", 1), ...node("n2", 0) };
  assertNodes(input, { n1: "Quorum", n2: "Quorum, no device vote", "Quorum device": "Voting" }, []);
  assertQuery(columnOf(fleet, "Clusters, worst first", "Missing voters"), input, { '{cluster_name="shop"}': 1 }, []);
});

test("the fleet counts the voters that the largest partition misses, with or without quorum", () => {
  for (const quorate of ["1x20", "0x20"]) {
    const input = {
      [of("n1", "votequorum_quorate")]: quorate,
      [of("n1", "votequorum_missing_voters")]: "2x20",
      [of("n2", "votequorum_quorate")]: "0x20",
      [of("n2", "votequorum_missing_voters")]: "4x20",
    };
    assertQuery(columnOf(fleet, "Clusters, worst first", "Missing voters"), input, { '{cluster_name="shop"}': 2 }, []);
  }
});

test("a crash after which corosync is back before the next scrape is counted", () => {
  const input = { [of("n1", "corosync_crashes_total")]: "2x9 3x10" };
  assertQuery(columnOf(cluster, "What happened to each node", "Crashes"), input, { '{node_name="n1"}': 1 }, []);
});

test("an exporter that does not know the name of its cluster is no cluster of the fleet", () => {
  const input = { 'votequorum_up{instance="n1"}': "0x20", 'votequorum_missing_voters{instance="n2"}': "1x20" };
  for (const title of ["Clusters, worst first", "Clusters with a warning"])
    assertQuery(queryOf(fleet, title), input, {}, []);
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

test("the former name of a cluster is not listed as a dead cluster", () => {
  const input = {
    'up{instance="n1"}': "1x20",
    'votequorum_up{cluster_name="debian",instance="n1"}': "1 stale",
    [of("n1", "votequorum_up")]: "_ 1x19",
    [of("n1", "votequorum_quorate")]: "_ 1x19",
  };
  assertQuery(
    queryOf(fleet, "Clusters, worst first"),
    input,
    { '{cluster_name="shop"}': stateOf("Quorum", "Yes") },
    [],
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

test("the nodes of a cluster whose exporters are all down count as not monitored, once if two jobs scrape them", () => {
  const targetsOf = (job: string) =>
    ["n1", "n2"].flatMap((node) => [
      [of(node, "votequorum_up").replace("{", `{job="${job}",`), "1x5 stale"] as const,
      [`up{job="${job}",instance="${node}"}`, "1x5 0x14"] as const,
    ]);
  const input = Object.fromEntries(["first", "second"].flatMap(targetsOf));
  for (const title of ["Nodes", "Nodes not monitored"]) assertQuery(queryOf(fleet, title), input, { "{}": 2 });
});

test("targets that were never scraped count as not monitored with either rule file, and a member among them only once", () => {
  const scraped = { 'up{instance="n1"}': "1x20", [of("n1", "votequorum_up")]: "1x20" };
  const never = { 'up{instance="n2:10064"}': "0x20", 'up{instance="n3:10064"}': "0x20" };
  const expr = queryOf(fleet, "Nodes not monitored");
  assertQuery(expr, { ...scraped, 'up{instance="other:9100"}': "0x20" }, { "{}": 0 });
  for (const file of [RULES, MINIMAL_RULES]) {
    assertQuery(expr, { ...scraped, ...never, [sees("n1", "n2")]: "1x20" }, { "{}": 2 }, [file]);
  }
});

test("a node that is off counts once as not monitored with any rule file, even if two jobs scrape it", () => {
  const ofJob = (job: string) =>
    Object.entries({
      'up{instance="n1"}': "1x20",
      [of("n1", "votequorum_up")]: "1x20",
      [sees("n1", "n2")]: "1 0x19",
      'up{instance="n2"}': "1 0x19",
      [of("n2", "votequorum_up")]: "1 stale",
    }).map(([series, values]) => [series.replace("{", `{job="${job}",`), values] as const);
  const input = Object.fromEntries(["first", "second"].flatMap(ofJob));
  for (const rules of ANY_RULES) assertQuery(queryOf(fleet, "Nodes not monitored"), input, { "{}": 1 }, rules);
});

test("with the full rules, a remembered target does not spoil a cluster whose nodes all report", () => {
  const input = {
    [of("n1", "votequorum_up")]: "1x20",
    [of("n1", "votequorum_quorate")]: "1x20",
    [sees("n1", "n1")]: "1x20",
    // The node pushed its samples, and was removed from the cluster.
    [of("n2", "votequorum_up")]: "1x2",
  };
  assertQuery(queryOf(cluster, "Quorum"), input, { "{}": stateOf("Quorum", "Yes") }, WITH_PUSH_RULES);
  assertQuery(queryOf(fleet, "Nodes not monitored"), input, { "{}": 0 }, WITH_PUSH_RULES);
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

test("a cluster without a quorum device has no row for it", () => {
  const input = {
    [of("n1", "votequorum_up")]: "1x20",
    [of("n1", "votequorum_quorate")]: "1x20",
    [of("n1", "votequorum_total_votes")]: "1x20",
    [of("n1", "corosync_qdevice_configured")]: "0x20",
    ...Object.fromEntries(
      ["registered", "alive", "cast_vote"].map((flag) => [of("n1", `votequorum_qdevice_${flag}`), "0x20"]),
    ),
  };
  assertQuery(`max_over_time((${queryOf(cluster, "Vote of the quorum device")})[20m:5m])`, input, {});
  assertNodes(input, { n1: "Quorum" }, []);
});

test("the fleet dashboard shows a token headroom of 0 if membership was stuck earlier in the time range", () => {
  assertQuery(
    queryOf(fleet, "Token headroom, lowest first"),
    { [of("n1", "votequorum_sync_blocked_seconds")]: "0 30 0x18" },
    { '{cluster_name="shop"}': 0 },
  );
});

test("both dashboards tell exporters that cannot read corosync from nodes that do not answer", () => {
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
  for (const [input, quorum, nodes] of [
    [{ ...stopped("n1"), ...stopped("n2") }, "No corosync answers", { n1: "Corosync down", n2: "Corosync down" }],
    [{ ...stopped("n1"), ...off("n2") }, "No corosync answers", { n1: "Corosync down", n2: "No data" }],
    [{ ...off("n1"), ...off("n2") }, "Unresponsive", { n1: "No data", n2: "No data" }],
  ] as const) {
    for (const rules of ANY_RULES) {
      assertQuery(queryOf(cluster, "Quorum"), input, { "{}": stateOf("Quorum", quorum) }, rules);
      assertNodes(input, nodes, rules);
      assertQuery(queryOf(fleet, "Nodes not monitored"), input, { "{}": 2 }, rules);
    }
    assertQuery("max(cluster:votequorum_state:code)", input, { "{}": 9 });
  }
});

test('the row of an exporter that does not answer does not say "Not monitored: 0 s"', () => {
  const counter = "votequorum_unobserved_seconds_total";
  assertQuery(
    columnOf(cluster, "Exporter of each node", "Not monitored"),
    {
      [of("n1", "votequorum_up")]: "1x20",
      [of("n1", counter)]: "0x20",
      [of("n2", "votequorum_up")]: "1x10 stale",
      [of("n2", counter)]: "0x10 stale",
    },
    { '{node_name="n1"}': 0 },
  );
});
