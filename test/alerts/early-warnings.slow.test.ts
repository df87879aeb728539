// One fault is one ticket, and what only resembles a fault is none. The cluster has three nodes, and faults are at n3.
// @needs prometheus
import { test } from "node:test";
import { assertRuleTests, type InputSeries } from "./promtool.ts";

/** A value for each minute. */
type Course = (minute: number) => number;

interface Scenario {
  readonly name: string;
  readonly series: readonly InputSeries[];
  /** The labels of all alerts that ever fire. Each must fire without interruption. */
  readonly fires: readonly string[];
  /** Those that are still firing at the end. Default: none. */
  readonly remains?: readonly string[];
}

const MINUTES = 130;
const NODES = ["n1", "n2", "n3"];

const DEGRADED = 'alertname="CorosyncLinkDegraded",node_name="n3"';
const FLAPPING = 'alertname="CorosyncLinkFlapping",node_name="n3"';
const RETRANSMITTING = 'alertname="CorosyncRetransmitting"';
const TOKEN_LATE = 'alertname="CorosyncTokenLate"';

const never: Course = () => 0;

const scenarios: readonly Scenario[] = [
  {
    name: "a link that loses 2% of its pings raises one ticket for its node, despite some good minutes",
    series: lostPings((minute) => (minute % 12 < 8 ? during(5, 50, 2)(minute) : 0)),
    fires: [DEGRADED],
  },
  { name: "two short outages of a link raise no ticket", series: lostPings(at([10, 16], 10)), fires: [] },
  {
    name: "a lost ping now and then raises no ticket, even with the few pings of a 30 s token",
    series: lostPings((minute) => Number(minute % 4 === 0), 8),
    fires: [],
  },
  {
    name: "a link that becomes 10 ms slower raises a ticket",
    series: latency(0.0003, during(5, 40, 0.008)),
    fires: [DEGRADED],
  },
  {
    name: "a link that is slow for 8 minutes raises no ticket",
    series: latency(0.0003, during(5, 13, 0.05)),
    fires: [],
  },
  {
    name: "a stretched cluster with steady latency and some jitter raises no ticket",
    series: latency(0.03, (minute) => 0.005 * (minute % 4)),
    fires: [],
  },
  { name: "constant retransmits raise a ticket", series: retransmits(during(5, 40, 60)), fires: [RETRANSMITTING] },
  { name: "a few retransmits in a busy cluster raise no ticket", series: retransmits(() => 5), fires: [] },
  {
    name: "retransmits during a rolling reboot raise no ticket",
    series: [
      ...retransmits(during(5, 40, 60)),
      counter("votequorum_total_votes_changes_total", (minute) => during(5, 41, minute % 2)(minute)),
    ],
    fires: [],
  },
  {
    name: "a token that is late three times in an hour raises a ticket",
    series: tokenGaps(at([5, 25, 45], 0.6)),
    fires: [TOKEN_LATE],
  },
  {
    name: "a token that is late twice an hour raises no ticket",
    series: tokenGaps(at([5, 40, 75, 110], 0.9)),
    fires: [],
  },
  { name: "a token that is lost once raises a ticket", series: tokenGaps(at([5], 1.2)), fires: [TOKEN_LATE] },
  {
    name: "a node that loses its token while it has no quorum pages, and raises no ticket",
    series: [...tokenGaps(during(5, 12, 1.2)), gauge("votequorum_quorate", (minute) => 1 - during(5, 8, 1)(minute))],
    fires: ['alertname="CorosyncQuorumLost",node_name="n1"'],
  },
  {
    name: "a lossy link raises one ticket, although it causes retransmits and late tokens",
    series: [...lostPings(during(5, 40, 6)), ...retransmits(during(5, 40, 60)), ...tokenGaps(during(5, 40, 0.6))],
    fires: [DEGRADED],
  },
  {
    name: "constant retransmits raise one ticket, although the token was late just before them",
    series: [...retransmits(during(5, 40, 60)), ...tokenGaps(during(4, 40, 0.6))],
    fires: [RETRANSMITTING],
  },
  {
    name: "a membership that gets stuck just before a late token would be a ticket pages, and raises no ticket",
    series: [...tokenGaps(at([5], 1.2)), gauge("votequorum_sync_blocked_seconds", during(15, 20, 40))],
    fires: ['alertname="CorosyncMembershipStuck",node_name="n1"'],
  },
  {
    name: "a flapping link raises one ticket, and no other follows when it resolves",
    series: [
      ...flaps(during(5, 40, 2)),
      ...lostPings(during(5, 40, 6)),
      ...retransmits(during(5, 40, 60)),
      ...tokenGaps(during(5, 40, 0.6)),
    ],
    fires: [FLAPPING],
  },
  {
    name: "a link that is degraded too rarely for a ticket does not hide constant retransmits",
    series: [...latency(0.0003, (minute) => (minute % 20 < 8 ? 0.008 : 0)), ...retransmits(during(5, 60, 60))],
    fires: [RETRANSMITTING],
  },
  {
    name: "a ticket that is too short to be sent does not hide a lost token",
    series: [...tokenGaps(at([20], 1.2)), ...flaps((minute) => at([2], 3)(minute) + at([14], 2)(minute))],
    fires: [FLAPPING, TOKEN_LATE],
  },
  {
    name: "a host that pauses raises one ticket, although the token is late",
    series: [...tokenGaps(at([5, 10, 15], 0.9)), counter("corosync_scheduling_pauses_total", at([5, 10, 15], 1))],
    fires: ['alertname="CorosyncNotScheduled",node_name="n1"'],
  },
  {
    name: "an open ticket is not resolved when the link gets worse and flaps",
    series: [...lostPings(() => 6), ...flaps(during(60, Infinity, 2))],
    fires: [DEGRADED, FLAPPING],
    remains: [DEGRADED, FLAPPING],
  },
];

const FIRING = 'group by (alertname, node_name) (ALERTS{alertstate="firing"})';
const STARTS = `count_over_time((${FIRING} unless on (alertname, node_name) ALERTS{alertstate="firing"} offset 1m)[${MINUTES}m:1m])`;

for (const { name, series, fires, remains = [] } of scenarios) {
  test(name, () => {
    const once = (labels: string) => ({ labels: `{${labels}}`, value: 1 });
    const end = `${MINUTES}m`;
    const promql_expr_test = [
      { expr: STARTS, eval_time: end, exp_samples: fires.map(once) },
      { expr: FIRING, eval_time: end, exp_samples: remains.map(once) },
    ];
    assertRuleTests([
      { interval: "15s", input_series: series, promql_expr_test },
      { interval: "1m", input_series: series.map(onceAMinute), promql_expr_test },
    ]);
  });
}

test("a link is recorded as slow relative to its latency 6 hours ago or, if it is newer, its lowest of the last 30 minutes", () => {
  const path = (link: string, average: string) =>
    Object.entries({ latency: average, recent_latency: "0.02x72" }).map(([name, values]) => ({
      series: `corosync_knet_link_${name}_seconds{link="${link}"}`,
      values,
    }));
  const input_series = [
    ...path("slow for hours", "0.001x12 0.02x59"),
    ...path("new and slow", "_x68 0.001 0.01 0.02x2"),
    ...path("always distant", "0.02x72"),
    // knet reports 0 until it has measured a link.
    ...path("distant and just up", "_x68 0 0.02x3"),
    ...path("distant and up for 6 hours", "0 0.02x71"),
  ];
  const slow = {
    expr: "group by (link) (path:corosync_knet_slow:seconds)",
    eval_time: "6h",
    exp_samples: ["slow for hours", "new and slow"].map((link) => ({ labels: `{link="${link}"}`, value: 1 })),
  };
  assertRuleTests([{ interval: "5m", input_series, promql_expr_test: [slow] }], "1h");
});

test("a path is lossy from the third lost ping on", () => {
  // The series begin at 0 within the last 5 minutes, so that increase() does not extrapolate.
  const input_series = [2, 3].flatMap((lost) => [
    { series: `corosync_knet_link_pings_sent_total{link="${lost}"}`, values: "_ 0+16x4" },
    { series: `corosync_knet_link_pings_answered_total{link="${lost}"}`, values: `_ 0+16x3 ${64 - lost}` },
  ]);
  const lossy = {
    expr: "group by (link) (path:corosync_knet_lossy:ratio)",
    eval_time: "5m",
    exp_samples: [{ labels: '{link="3"}', value: 1 }],
  };
  assertRuleTests([{ interval: "1m", input_series, promql_expr_test: [lossy] }]);
});

function during(from: number, until: number, value: number): Course {
  return (minute) => (minute >= from && minute < until ? value : 0);
}

function at(minutes: readonly number[], value: number): Course {
  return (minute) => (minutes.includes(minute) ? value : 0);
}

function lostPings(fault: Course, sent = 60): readonly InputSeries[] {
  return onEachPath(fault, (lost, labels) => [
    counter("corosync_knet_link_pings_sent_total", () => sent, labels),
    counter("corosync_knet_link_pings_answered_total", (minute) => sent - lost(minute), labels),
  ]);
}

function flaps(fault: Course): readonly InputSeries[] {
  return onEachPath(fault, (count, labels) => [counter("corosync_knet_link_down_total", count, labels)]);
}

function latency(usual: number, fault: Course): readonly InputSeries[] {
  return onEachPath(fault, (added, labels) => {
    const recent: Course = (minute) => usual + added(minute);
    // knet gives each of a minute's 60 pings a weight of 1/2048.
    const weight = 60 / 2048;
    const average: Course = (minute) =>
      minute === 0 ? usual : (1 - weight) * average(minute - 1) + weight * recent(minute);
    return [
      gauge("corosync_knet_link_recent_latency_seconds", recent, labels),
      gauge("corosync_knet_link_latency_seconds", average, labels),
    ];
  });
}

function retransmits(count: Course): readonly InputSeries[] {
  return [
    counter("corosync_totem_retransmits_total", count),
    counter("corosync_totem_messages_received_total", () => 1200),
  ];
}

/** @param gap as a share of the timeout */
function tokenGaps(gap: Course): readonly InputSeries[] {
  return [
    gauge("corosync_totem_token_timeout_seconds", () => 3),
    gauge("corosync_totem_token_longest_gap_seconds", (minute) => 3 * gap(minute)),
    ...[0.5, 1].map((over) =>
      counter(
        "corosync_totem_token_gaps_total",
        (minute) => Number(gap(minute) > over),
        `node_name="n1",over="${over}"`,
      ),
    ),
  ];
}

/** The fault affects the paths from and to n3. */
function onEachPath(
  fault: Course,
  seriesOf: (course: Course, labels: string) => readonly InputSeries[],
): readonly InputSeries[] {
  return NODES.flatMap((node) =>
    NODES.filter((peer) => peer !== node).flatMap((peer) =>
      seriesOf([node, peer].includes("n3") ? fault : never, `node_name="${node}",peer_name="${peer}",link="0"`),
    ),
  );
}

function counter(name: string, increase: Course, labels?: string): InputSeries {
  const total: Course = (minute) => (minute === 0 ? 0 : total(minute - 1) + increase(minute));
  return gauge(name, total, labels);
}

function onceAMinute({ series, values }: InputSeries): InputSeries {
  return { series, values: values.replaceAll("x3", "") };
}

function gauge(name: string, course: Course, labels = 'node_name="n1"'): InputSeries {
  // "x3" repeats the value for the other scrapes of the minute.
  const values = Array.from({ length: MINUTES + 1 }, (_, minute) => `${course(minute)}x3`);
  return { series: `${name}{cluster_name="c",${labels}}`, values: values.join(" ") };
}
