// What the minimal rules page for and raise tickets for, and when they stay silent. alerts/minimal/ has further cases.
// @needs prometheus
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { healthTable, type FindingCode, toFindings } from "../../src/state/health/table.ts";
import {
  age,
  type Alerts,
  seriesOf,
  finding,
  firedUntil,
  firingAt,
  type Node,
  play,
  SCRAPED_DEATH,
  sees,
  valueAt,
} from "./nodes.ts";
import { assertRuleTests } from "./promtool.ts";
import { MINIMAL_RULES } from "./shipped.ts";

const every15s = { files: [MINIMAL_RULES], evaluationInterval: "20s" };
const everyMinute = { ...every15s, scrapeInterval: "1m" };
const AT_RISK = finding("quorum-at-risk");

/** n1 has quorum, and misses two voters from the third scrape on. */
function atRisk(cluster: string, metrics: Node["metrics"] = {}): Node {
  return { cluster, metrics: { [AT_RISK]: "_x2 1x40", votequorum_missing_voters: "0 0 2x40", ...metrics } };
}

function cutOff(cluster: string, name: string): Node {
  return { cluster, name, metrics: { votequorum_quorate: "1 1 0x40", votequorum_missing_voters: "0 0 3x40" } };
}

test("quorum at risk pages, unless all missing nodes have paged themselves or quorum is forced", () => {
  play(
    [
      atRisk("two-off"),
      ...[atRisk("off-and-cut"), cutOff("off-and-cut", "n4")],
      ...[atRisk("partition"), cutOff("partition", "n4"), cutOff("partition", "n5")],
      atRisk("forced", { [finding("expected-votes-lowered")]: "_x2 1x40" }),
      atRisk("cold-start", { [AT_RISK]: "_x2 1x3 stale" }),
    ],
    ["2m20s", "8m"].map((time) =>
      firedUntil(time, [
        "CorosyncQuorumAtRisk two-off",
        "CorosyncQuorumAtRisk off-and-cut",
        "CorosyncQuorumLost off-and-cut",
        "CorosyncQuorumLost partition",
      ]),
    ),
    every15s,
  );
});

test("one failed scrape of the nodes without quorum does not make a partition page for quorum at risk", () => {
  const minority = ["n4", "n5"].map((name) => ({
    cluster: "c",
    name,
    metrics: { votequorum_quorate: "1 1 0 0 stale 0x9" },
  }));
  play([atRisk("c"), ...minority], [firedUntil("10m", ["CorosyncQuorumLost c"])], everyMinute);
});

test("a cluster that dies while Prometheus restarts pages within 3 minutes, and one dead node does not", () => {
  // Prometheus writes no stale markers for the series that it scraped before its restart.
  const unmarked = { up: "1x8 _ _ 0x40", exporter: "1x8" };
  play(
    [
      { cluster: "dead", ...unmarked },
      { cluster: "alive", ...unmarked },
      { cluster: "alive", name: "n2" },
    ],
    [firedUntil("5m", ["CorosyncClusterDown dead"])],
    every15s,
  );
});

/** Each fault is one metric, with its value while the fault holds and its value otherwise. */
const faults = [
  { alert: "CorosyncQuorumAtRisk", metric: AT_RISK, bad: "1", good: "stale" },
  { alert: "CorosyncConfigMismatch", metric: "corosync_config_hash", bad: "8", good: "7" },
  {
    alert: "VotequorumAlertsNotDelivered",
    metric: 'votequorum_alerts_pending{alertmanager="am"}',
    bad: "1",
    good: "0",
  },
  { alert: "VotequorumWebhookFailing", metric: 'votequorum_receiver_healthy{kind="webhook"}', bad: "0", good: "1" },
  { alert: "CorosyncHealthWarning", metric: finding("link-down"), bad: "1", good: "stale" },
];

function times(count: number, value: string): string {
  return Array.from({ length: count }, () => value).join(" ");
}

/** The metric is that of n1. The other node stays healthy. */
function pairWith(cluster: string, metric: string, values: string): readonly Node[] {
  return [
    { cluster, metrics: { [metric]: values } },
    { cluster, name: "n2", metrics: { corosync_config_hash: "7x80" } },
  ];
}

test("an alert outlasts a failed scrape, keeps the labels of its target, and ends after its fault", () => {
  const clusters = [
    ...faults.map(({ alert, metric, bad, good }) => ({
      alert,
      nodes: pairWith(alert, metric, `${times(13, bad)} stale ${times(3, bad)} ${times(60, good)}`),
    })),
    {
      alert: "VotequorumJournalFailing",
      nodes: pairWith("VotequorumJournalFailing", "votequorum_journal_errors_total", "0+1x12 stale 14+1x2 16x60"),
    },
    {
      alert: "CorosyncCrashed",
      nodes: pairWith("CorosyncCrashed", "corosync_crashes_total", "3 4x11 stale 4x60"),
    },
  ];
  const alerts: Alerts = clusters.map(({ alert }) => `${alert} ${alert}` as const);
  play(
    clusters.flatMap(({ nodes }) => nodes),
    [
      ...["12m40s", "13m", "13m40s", "14m"].map((time) => firingAt(time, alerts)),
      valueAt("14m", 'count(ALERTS{job="v"})', alerts.length),
      firingAt("22m", ["CorosyncCrashed CorosyncCrashed"]),
      firingAt("62m", []),
    ],
    everyMinute,
  );
});

test("a failed scrape of a healthy node, old errors and a fault of 9 minutes raise no ticket", () => {
  const tickets = faults.filter(({ metric }) => metric !== AT_RISK);
  play(
    [
      ...tickets.flatMap(({ alert, metric, bad, good }) => [
        ...pairWith(`failed-${alert}`, metric, `${good} stale ${times(20, good)}`),
        ...pairWith(`short-${alert}`, metric, `${times(9, bad)} ${times(13, good)}`),
      ]),
      ...pairWith("old-crashes", "corosync_crashes_total", "3 stale 3x20"),
      ...pairWith("new-journal", "corosync_crashes_total", "3 stale 0x20"),
      ...pairWith("one-error", "votequorum_journal_errors_total", "3 stale 3 4x20"),
    ],
    [firedUntil("20m", [])],
    everyMinute,
  );
});

/** What a node exports beside these findings, and what the alerts of these names read. */
const evidence: Partial<Record<FindingCode, Node["metrics"]>> = {
  "no-quorum": { votequorum_quorate: "0x80" },
  "membership-stuck": { votequorum_sync_blocked_seconds: "30x80" },
  "node-missing": { [sees("n3")]: "0x80" },
  "receiver-failing": { 'votequorum_receiver_healthy{kind="heartbeat"}': "0x80" },
  "expected-votes-lowered": { votequorum_expected_votes: "1x80" },
  "expected-votes-raised": { votequorum_quorum_votes: "3x80" },
  "quorum-raised": { votequorum_quorum_votes: "3x80" },
  ...Object.fromEntries(
    ["running", "voting", "voting-for-peer"].map((what) => [
      `qdevice-not-${what}`,
      { corosync_qdevice_configured: "1x80", votequorum_qdevice_cast_vote: "0x80" },
    ]),
  ),
};

test("each lasting warning of status is one alert with a way to its runbook, but a pair's lack of margin is none", () => {
  const codes = Object.keys(healthTable) as readonly FindingCode[];
  const findings = toFindings(codes.map((code) => ({ code, message: "", nextSteps: [] })));
  const page = readFileSync("docs/runbooks/CorosyncHealthWarning.md", "utf8");
  const alerts: Alerts = findings
    .filter(({ code, severity }) => severity !== "info" && code !== "no-margin")
    .map(({ code }) => {
      const { runbook } = healthTable[code];
      if (code in evidence || code === "split-brain" || code === "quorum-at-risk") return `${runbook} ${code}` as const;
      assert.ok(page.includes(`[${code}](${runbook}.md)`), code);
      return `CorosyncHealthWarning ${code}` as const;
    });
  play(
    findings.flatMap(({ code, severity }) => [
      {
        cluster: code,
        metrics: { [`votequorum_finding{code="${code}",severity="${severity}"}`]: "1x80", ...evidence[code] },
      },
      { cluster: code, name: "n2" },
    ]),
    [firedUntil("12m", alerts)],
    everyMinute,
  );
});

test("a finding of a newer exporter is a ticket that names it, whatever its severity above info", () => {
  const labels = { cluster_name: "shop", node_name: "n1", team: "db" };
  const codes = { critical: "disk-on-fire", warning: "qdevice-not-trusted", info: "all-is-well" };
  const input_series = Object.entries(codes).map(([severity, code]) => ({
    series: `votequorum_finding{cluster_name="shop",node_name="n1",team="db",code="${code}",severity="${severity}"}`,
    values: "1x12",
  }));
  const exp_samples = [codes.critical, codes.warning].map((code) => {
    const all = { ...labels, alertname: "CorosyncHealthWarning", alertstate: "firing", severity: "warning", code };
    return {
      labels: `ALERTS{${Object.entries(all)
        .map(([name, value]) => `${name}="${value}"`)
        .join()}}`,
      value: 1,
    };
  });
  const promql_expr_test = [{ expr: "ALERTS", eval_time: "11m", exp_samples }];
  assertRuleTests([{ interval: "1m", input_series, promql_expr_test }], "1m", [MINIMAL_RULES]);
});

test("a node that two jobs scrape breaks no rule, and its split brain pages", () => {
  const sides = ["n1", "n2"].flatMap((name, index) =>
    seriesOf({
      cluster: "c",
      name,
      metrics: {
        [age(index + 1)]: "0+60x20",
        [finding("split-brain")]: "1x20",
        [sees("n1")]: `${1 - index}x20`,
        [sees("n2")]: `${index}x20`,
      },
    }),
  );
  const again = sides.map(({ series, values }) => ({ series: series.replace('job="v"', 'job="w"'), values }));
  const promql_expr_test = [firedUntil("15m", ["CorosyncSplitBrain c"])];
  assertRuleTests([{ interval: "1m", input_series: [...sides, ...again], promql_expr_test }], "20s", [MINIMAL_RULES]);
});

test("a member whose instance is relabelled after the scrape is not taken for one without a target", () => {
  const node = { cluster: "c", target: 'instance="10.0.0.1:10064"', metrics: { [sees("n1")]: "1x80" } };
  play([node], [firedUntil("15m", [])], everyMinute);
});

test("a node that is off is one ticket, and a member whose exporter is dead stays one through its reboot", () => {
  const withDeadTarget = (cluster: string, membership: string): readonly Node[] => [
    { cluster, ...SCRAPED_DEATH },
    { cluster, name: "n2", metrics: { [sees("n1")]: membership } },
  ];
  const open = ["CorosyncNodeLost off", "VotequorumExporterDown member"] as const;
  play(
    [
      ...withDeadTarget("off", "1x8 0x71"),
      ...withDeadTarget("member", "1x22 0x8 1x47"),
      // Its exporter stays dead after corosync is back.
      ...withDeadTarget("back", "1x8 0x14 1x56"),
    ],
    [
      firedUntil("25m", [...open, "CorosyncNodeLost back"]),
      firingAt("32m40s", open),
      firingAt("35m", [...open, "VotequorumExporterDown back"]),
    ],
    everyMinute,
  );
});
