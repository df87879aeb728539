// When each minimal alert begins and ends: late enough for a reboot, in time, and not because a scrape has failed.
// @needs prometheus
import { test } from "node:test";
import { age, finding, firedUntil, type Node, play, sees } from "./nodes.ts";
import type { QueryTest } from "./promtool.ts";
import { MINIMAL_RULES, secondsOf } from "./shipped.ts";

interface Fault {
  readonly alert: string;
  /** The matcher that selects the alert, if that is not the cluster's name. */
  readonly matcher?: string;
  /** The first is n1. Each gets the name of a cluster of its own. */
  readonly nodes: readonly Omit<Node, "cluster">[];
  readonly begins: string;
  readonly ends: string;
}

/** A value in minutes 0 to 14, which ends with a stale marker, as when its node stops answering. */
function for15m(value: number): string {
  return `${value}x14 stale`;
}

function ticket(alert: string, metrics: NonNullable<Node["metrics"]>, ...others: Fault["nodes"]): Fault {
  return { alert, nodes: [{ metrics }, ...others], begins: "10m", ends: "17m" };
}

const ON = for15m(1);
const OFF = for15m(0);
const NO_EXPORTER = "stale";
const healthy = { name: "n2" };

/** With scrapes every 60 s. */
const minutes: readonly Fault[] = [
  {
    alert: "CorosyncQuorumLost",
    nodes: [{ metrics: { votequorum_quorate: OFF } }, healthy],
    begins: "1m40s",
    ends: "17m",
  },
  {
    alert: "CorosyncMembershipStuck",
    nodes: [{ metrics: { votequorum_sync_blocked_seconds: ON } }],
    begins: "0s",
    ends: "17m",
  },
  { alert: "CorosyncClusterDown", nodes: [{ exporter: "1 stale _x13 1x60" }], begins: "2m20s", ends: "15m" },
  // The cluster dies during a restart of Prometheus, so that its series get no stale markers.
  {
    alert: "CorosyncClusterDown",
    nodes: [{ up: "1 0x13 1x60", exporter: "1 _x14 1x60" }],
    begins: "2m40s",
    ends: "15m",
  },
  {
    alert: "CorosyncSplitBrain",
    nodes: [{ metrics: { [age(1)]: "0+60x14 stale" } }, { name: "n2", metrics: { [age(2)]: "0+60x14 stale" } }],
    begins: "2m",
    ends: "18m",
  },
  { alert: "CorosyncSplitBrain", nodes: [{ metrics: { [finding("split-brain")]: ON } }], begins: "1m20s", ends: "18m" },
  { ...ticket("CorosyncQuorumAtRisk", { [finding("quorum-at-risk")]: ON }), begins: "1m20s" },
  { ...ticket("CorosyncQuorumLostUnnoticed", { 'votequorum_quorum_lost_unnoticed{losses="1"}': ON }), begins: "0s" },
  ticket("CorosyncNodeLost", { [sees("n2")]: OFF }),
  ticket("CorosyncNodeLost", { [sees("n2")]: OFF }, { name: "n2", exporter: "1 stale" }),
  ticket("CorosyncQdeviceNotVoting", { corosync_qdevice_configured: ON, votequorum_qdevice_cast_vote: OFF }),
  ticket("CorosyncQuorumForced", { votequorum_expected_votes: ON, [finding("expected-votes-lowered")]: ON }),
  ticket("CorosyncExpectedVotesTooHigh", { votequorum_quorum_votes: ON, [finding("quorum-raised")]: ON }),
  { ...ticket("CorosyncCrashed", { corosync_crashes_total: "0 1x80" }), begins: "1m", ends: "1h" },
  // The node is fenced after the crash, and is back after 50 minutes.
  { ...ticket("CorosyncCrashed", { corosync_crashes_total: "0 stale _x48 1 stale" }), begins: "50m", ends: "1h" },
  { ...ticket("CorosyncCrashed", { corosync_crashes_total: "0 1 stale" }), begins: "1m", ends: "1h" },
  ticket(
    "CorosyncConfigMismatch",
    { corosync_config_hash: ON },
    { name: "n2", metrics: { corosync_config_hash: OFF } },
  ),
  ticket("VotequorumAlertsNotDelivered", { 'votequorum_alerts_pending{alertmanager="am"}': ON }),
  ticket("VotequorumWebhookFailing", { 'votequorum_receiver_healthy{kind="webhook"}': OFF }),
  {
    ...ticket("VotequorumJournalFailing", { votequorum_journal_errors_total: "0+1x14 14x60" }),
    begins: "11m",
    ends: "18m",
  },
  ticket("CorosyncHealthWarning", { [finding("link-down")]: ON }),
  { alert: "VotequorumExporterDown", nodes: [{ exporter: "0x14 1x60" }, healthy], begins: "10m", ends: "17m" },
  // The exporter stays dead, and its node is shut down in minute 15.
  {
    alert: "VotequorumExporterDown",
    nodes: [{ exporter: "0x80" }, { name: "n2", metrics: { [sees("n1")]: "1x14 0x60" } }],
    begins: "10m",
    ends: "24m",
  },
  {
    alert: "VotequorumExporterDown",
    matcher: 'reason="never-scraped"',
    nodes: [{ instance: "new:10064", up: "0x14 1x60", exporter: NO_EXPORTER }],
    begins: "10m",
    ends: "15m",
  },
  { ...ticket("VotequorumExporterDown", { [sees("n2")]: ON }), ends: "27m" },
  ticket("VotequorumExporterDown", { 'votequorum_up{exported_cluster_name="a"}': ON }),
  ticket("VotequorumExporterDown", { 'votequorum_up{exported_node_name="a"}': ON }),
  ticket("VotequorumExporterDown", { 'votequorum_node_state{exported_state="member"}': ON }),
];

/**
 * With scrapes every 2 minutes, of which a day has 720. The last good one falls between two evaluations, because only
 * Prometheus 2 counts a sample that is exactly a day old.
 */
const dead = { up: "1x1 0x800", exporter: "1x1 stale" };
const seesDead = { name: "n2", up: "1x800", exporter: "1x800" };
const days: readonly Fault[] = [
  { alert: "CorosyncClusterDown", nodes: [dead], begins: "8m", ends: "1d" },
  {
    alert: "CorosyncNodeLost",
    matcher: 'node_name="racked", rack="r1"',
    nodes: [
      { ...dead, name: "racked", exporter: NO_EXPORTER, metrics: { 'votequorum_up{rack="r1"}': dead.exporter } },
      { ...seesDead, metrics: { [sees("racked")]: "0x800" } },
    ],
    begins: "12m",
    ends: "1d",
  },
  { alert: "VotequorumExporterDown", nodes: [dead, seesDead], begins: "16m", ends: "1d8m" },
  {
    alert: "VotequorumExporterDown",
    matcher: 'reason="never-scraped"',
    nodes: [{ ...dead, up: "1x1 0x757 stale", instance: "old:10064" }],
    begins: "1d16m",
    ends: "1d80m",
  },
  {
    alert: "VotequorumExporterDown",
    matcher: 'reason="member-not-scraped"',
    nodes: [dead, { ...seesDead, metrics: { [sees("n1")]: "1x759 0x40" } }],
    begins: "1d16m",
    ends: "1d92m",
  },
];

test("each minimal alert begins after its wait, and outlasts the last sample of its fault by no more than stated", () => {
  playFaults(minutes, "1m", "20s");
});

test("the minimal rules remember a dead target for a day, and then go on with a ticket that needs no memory", () => {
  playFaults(days, "2m", "4m");
});

test("a dead cluster of the name that Debian gives is remembered for a day too", () => {
  const fault = { alert: "CorosyncClusterDown", nodes: [], begins: "8m", ends: "1d" };
  const options = { files: [MINIMAL_RULES], scrapeInterval: "2m", evaluationInterval: "4m" };
  play([{ ...dead, cluster: "debian", name: "node2" }], expectationsOf(fault, "debian", "4m"), options);
});

test("a split brain that an exporter has found for 45 s is left to fencing, although its last sample stays", () => {
  const found = { cluster: "c", metrics: { [finding("split-brain")]: "_x2 1x3" } };
  play([found], [firedUntil("5m", [])], { files: [MINIMAL_RULES] });
});

function playFaults(faults: readonly Fault[], scrapeInterval: string, evaluationInterval: string): void {
  play(
    faults.flatMap(({ nodes }, index) => nodes.map((node) => ({ ...node, cluster: `c${index}` }))),
    faults.flatMap((fault, index) => expectationsOf(fault, `c${index}`, evaluationInterval)),
    { files: [MINIMAL_RULES], scrapeInterval, evaluationInterval },
  );
}

/** An alert may end one evaluation sooner or later, because only Prometheus 2 counts the first instant of a range. */
function expectationsOf(fault: Fault, cluster: string, evaluationInterval: string): readonly QueryTest[] {
  const { alert, matcher = `cluster_name="${cluster}"` } = fault;
  const [begins, ends, step] = [secondsOf(fault.begins), secondsOf(fault.ends), secondsOf(evaluationInterval)];
  const expr = `count(ALERTS{alertname="${alert}", alertstate="firing", ${matcher}})`;
  const moments = [
    { second: begins - step, isFiring: false },
    { second: begins, isFiring: true },
    { second: ends - step, isFiring: true },
    { second: ends + step, isFiring: false },
  ];
  return moments
    .filter(({ second }) => second >= 0)
    .map(({ second, isFiring }) => ({
      expr,
      eval_time: `${second}s`,
      exp_samples: isFiring ? [{ labels: "{}", value: 1 }] : [],
    }));
}
