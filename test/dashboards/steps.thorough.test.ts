// Timelines and charts show a short fault at any range and scrape interval. Each test plays an hour of three nodes, with a
// fault that lies between two points of the longer ranges.
// @needs prometheus
import { test } from "node:test";
import { colours } from "../../dashboards/fields.ts";
import { assertRuleTests, type InputSeries, type QueryTest } from "../alerts/promtool.ts";
import { rulesFile } from "./rules.ts";
import { cluster, interpolate, queryOf, stateOf, statesOf } from "./shipped.ts";

const NODES = ["n1", "n2", "n3"];
const SCRAPE_SECONDS = [15, 60];
/** The steps of views from an hour to a week. */
const STEP_SECONDS = [15, 600, 1800];

/** The other rules only take time. */
const STATE_RULES = rulesFile(({ alert = "", record = alert }) =>
  /:(live|code)$|_cluster:last|_finding|_excluded|NodeLost|ExporterDown/.test(record),
);

const QUORUM = "Quorum on each node";
const DEVICE = "Vote of the quorum device";
const LINKS = "Links to each node";

/** Values by the name of the metric, followed by a space and any further labels. NaN is an absent series. */
type Samples = Readonly<Record<string, number>>;

/** How a node differs from a healthy one at this time. In promtool, "stale" is a failed scrape and "_" is no scrape. */
type History = (node: string, minute: number) => Samples | "stale" | "_";

const LOSSES = 'votequorum_quorum_changes_total to="inquorate"';
const LAST_LOSS = "votequorum_last_quorum_loss_timestamp_seconds";
const TO_N3 = 'peer_name="n3",link="0"';

function sees(peer: string): string {
  return `votequorum_node_state peer_name="${peer}",state="member"`;
}

function isFault(minute: number): boolean {
  return minute >= 32 && minute < 38;
}

test("a healthy cluster is green throughout", () => {
  const history: History = () => ({});
  assertFaults(QUORUM, history, {});
  assertFaults(DEVICE, history, {});
  assertFaults(LINKS, history, {});
});

test("the timelines show a whole cluster that is off as unreachable", () => {
  const history: History = (_, minute) => (isFault(minute) ? "stale" : {});
  assertFaults(QUORUM, history, { "No data": NODES });
  assertFaults(DEVICE, history, { "No data": NODES });
  assertPoints(LINKS, history, (query, points) => [[`max_over_time(absent(${query})${points})`, { "{}": 1 }]]);
});

test("the last point, which Grafana rounds down, shows an incident that began after it", () => {
  const history: History = (node, minute) => ({ votequorum_quorate: Number(node !== "n3" || minute < 58) });
  const expr = `max(${interpolate(queryOf(cluster, QUORUM), 300)})`;
  const exp_samples = [{ labels: "{}", value: stateOf(QUORUM, "No quorum") }];
  // promtool loads the samples only up to the time of a query, so a subquery stands for the point at 55 minutes.
  const promql_expr_test = [{ expr: `last_over_time((${expr})[5m:5m])`, eval_time: "59m", exp_samples }];
  assertRuleTests([{ interval: "15s", input_series: seriesOf(history, 15), promql_expr_test }], "30s", [STATE_RULES]);
});

test("the timeline shows a node that was off as 'Down', and one whose exporter was off as 'Not monitored'", () => {
  const without3 =
    (seen: Samples): History =>
    (node, minute) => {
      if (!isFault(minute)) return {};
      return node === "n3" ? "stale" : seen;
    };
  assertFaults(QUORUM, without3({ [sees("n3")]: 0 }), { Down: ["n3"] });
  const silent: History = (node, minute) => (node === "n3" && minute >= 31 && minute < 39 ? "stale" : {});
  assertFaults(QUORUM, silent, { "Not monitored": ["n3"] });
});

test("the last step shows that the exporter of a member has stopped in it", () => {
  assertDrawn((node, minute) => (node === "n3" && minute >= 45 ? "stale" : {}), 40, { n3: { 40: "Not monitored" } });
});

test("a node that is scraped less often than the others is not drawn as not monitored", () => {
  assertFaults(QUORUM, (node, minute) => (node === "n3" && !Number.isInteger(minute) ? "_" : {}), {});
});

test("the Votes chart drops while a node is off, although that node itself never reported fewer votes", () => {
  const history: History = (node, minute) => {
    if (!isFault(minute)) return {};
    return node === "n3" ? "stale" : { votequorum_total_votes: 2 };
  };
  assertPoints("Votes", history, (query, points) => [[`min_over_time((${query})${points})`, { "{}": 2 }]]);
});

test("short reboots in turn are drawn one after the other, and not as all nodes down in one long step", () => {
  const history: History = (node, minute) => {
    const rebootOf = (name: string) => 32 + 2 * NODES.indexOf(name);
    const off = NODES.find((name) => rebootOf(name) === Math.floor(minute));
    if (node === off) return "stale";
    return off === undefined ? {} : { [sees(off)]: 0 };
  };
  assertDrawn(history, 1, { n1: { 32: "Down" }, n2: { 34: "Down" }, n3: { 36: "Down" } });
  assertDrawn(history, 30, {});
});

test("short restarts of corosync in turn are not drawn in a long step, unlike a longer stop", () => {
  const history: History = (node, minute) =>
    Math.floor(minute) === 32 + 2 * NODES.indexOf(node) ? { votequorum_up: 0, votequorum_quorate: NaN } : {};
  assertDrawn(history, 30, {});
  const stopped: History = (node, minute) => {
    if (!isFault(minute)) return {};
    return node === "n3"
      ? { votequorum_up: 0, votequorum_quorate: NaN, votequorum_total_votes: NaN }
      : { [sees("n3")]: 0 };
  };
  assertDrawn(stopped, 30, { n3: { 30: "Corosync down" } });
});

test("a stop of corosync on all nodes within a step is not drawn as missing data", () => {
  const history: History = (_, minute) => (isFault(minute) ? { votequorum_up: 0, votequorum_quorate: NaN } : {});
  assertDrawn(history, 30, Object.fromEntries(NODES.map((node) => [node, { 30: "Corosync down" }])));
});

test("a node keeps its row with its loss, although it has been gone for days", () => {
  const history: History = (node, minute) => ({ votequorum_quorate: Number(node !== "n3" || !isFault(minute)) });
  // This is an early point of a time range that ends after three days.
  const query = queryOf(cluster, QUORUM)
    .replaceAll("$__range", "3d")
    .replaceAll("@ end()", `@ ${3 * 86_400}`);
  const noQuorum = stateOf(QUORUM, "No quorum");
  const expr = `max by (node_name) (${interpolate(query, 1800)}) == ${noQuorum}`;
  const promql_expr_test = [{ expr, eval_time: "35m", exp_samples: [{ labels: '{node_name="n3"}', value: noQuorum }] }];
  assertRuleTests([{ interval: "1m", input_series: seriesOf(history, 60), promql_expr_test }], "1m", []);
});

test("the last step shows that one node, most nodes or all nodes have died in it", () => {
  const dying =
    (...dead: readonly string[]): History =>
    (node, minute) => {
      if (minute < 45) return {};
      if (dead.includes(node)) return "stale";
      return {
        votequorum_quorate: Number(dead.length < 2),
        ...Object.fromEntries(dead.map((peer) => [sees(peer), 0])),
      };
    };
  // The step lasts from minute 40 to 80, so half of it lies in the future.
  assertDrawn(dying(), 40, {});
  assertDrawn(dying("n3"), 40, { n3: { 40: "Down" } });
  assertDrawn(dying("n2", "n3"), 40, { n1: { 40: "No quorum" }, n2: { 40: "Down" }, n3: { 40: "Down" } });
  assertDrawn(dying(...NODES), 40, { n1: { 40: "No data" }, n2: { 40: "No data" }, n3: { 40: "No data" } });
});

test("a node that dies before the first scrape of a step is down in that step", () => {
  // The second step begins at 31:30, between two scrapes.
  assertDrawn(
    (node, minute) => {
      if (minute < 32) return {};
      return node === "n3" ? "stale" : { [sees("n3")]: 0 };
    },
    31.5,
    { n3: { 31.5: "Down" } },
  );
});

test("a member whose exporter stops is not drawn as down because another node is cut off in the same step", () => {
  const history: History = (node, minute) => {
    if (!isFault(minute)) return {};
    if (node === "n1") return "stale";
    return node === "n3" ? { votequorum_quorate: 0, [sees("n1")]: 0, [sees("n2")]: 0 } : { [sees("n3")]: 0 };
  };
  assertDrawn(history, 10, { n1: { 30: "Not monitored" }, n3: { 30: "No quorum" } });
});

/** n3 loses quorum just before minute 32, is fenced before its next scrape, and is back at minute 43. */
function fenced(clockErrorSeconds: number): History {
  return (node, minute) => {
    if (minute < 32) return {};
    if (minute < 43) return node === "n3" ? "stale" : { [sees("n3")]: 0 };
    return node === "n3" ? { [LOSSES]: 1, [LAST_LOSS]: 32 * 60 - 5 + clockErrorSeconds } : {};
  };
}

test("the loss of a fenced node is drawn when it happened, and not when the node is back", () => {
  assertDrawn(fenced(0), 5, { n3: { 30: "No quorum", 35: "Down", 40: "Down" } });
});

/** n3 loses quorum just before the minutes 14 and 44, and is fenced each time. */
function fencedTwice(awayMinutes: number, clockErrorSeconds = 0): History {
  return (node, minute) => {
    const fences = [14, 44].filter((fence) => fence <= minute);
    const last = fences.at(-1);
    if (last === undefined) return {};
    if (minute < last + awayMinutes) return node === "n3" ? "stale" : { [sees("n3")]: 0 };
    return node === "n3" ? { [LOSSES]: fences.length, [LAST_LOSS]: last * 60 - 5 + clockErrorSeconds } : {};
  };
}

test("each loss of a node that is fenced twice is drawn, after a short or a long absence", () => {
  const twice = { 10: "No quorum", 15: "Down", 40: "No quorum", 45: "Down" };
  assertDrawn(fencedTwice(2), 5, { n3: twice });
  assertDrawn(fencedTwice(10), 5, { n3: { ...twice, 20: "Down", 50: "Down" } });
});

test("an earlier loss is drawn although the clock of the fenced node is behind by a step", () => {
  assertDrawn(fencedTwice(1, -60), 1, { n3: { 12: "No quorum", 14: "Down", 42: "No quorum", 44: "Down" } });
});

test("a stop of Prometheus is not drawn as not monitored, although it scraped the nodes at different times", () => {
  const history: History = (node, minute) => {
    const delay = node === "n3" ? 0.5 : 0.25;
    return minute >= 31 + delay && minute < 38 + delay ? "_" : {};
  };
  assertFaults(QUORUM, history, { "No data": NODES });
});

test("a silent member is drawn without gaps although the nodes are scraped, or push, only every 2 minutes", () => {
  const row = `(${interpolate(queryOf(cluster, QUORUM), 60)}) == ${stateOf(QUORUM, "Not monitored")}`;
  // These are the four points from minute 33 to 36.
  const points = `count_over_time(max by (node_name) (${row})[4m:1m] offset 23m30s)`;
  for (const silence of ["stale", "_"] as const) {
    const history: History = (node, minute) => {
      if (minute % 2 === 1) return "_";
      return node === "n3" && isFault(minute) ? silence : {};
    };
    assertWithoutRules(history, [[points, { '{node_name="n3"}': 4 }]]);
  }
});

test("in a large healthy cluster, the same nodes have a row after each refresh", () => {
  const input_series = Array.from({ length: 20 }, (_, index) => ({
    series: `votequorum_quorate{cluster_name="shop",node_name="n${index + 10}"}`,
    values: "1x60",
  }));
  const query = interpolate(queryOf(cluster, QUORUM), 60);
  const inBoth = afterAnHour([`count((${query}) and on (node_name) (${query}))`, { "{}": 11 }]);
  assertRuleTests([{ interval: "1m", input_series, promql_expr_test: [inBoth, inBoth, inBoth] }], "1m", []);
});

/** The values of a node's series, by a label of its target. */
type Targets = Readonly<Record<string, string>>;

// Only the first hours and the last one have scrapes, because promtool lets a query hold only 10,000 samples.
const ALWAYS_ON = "1x60 _x1409 1x30";
const OFF_IN_SECOND_HOUR = "1x34 stale _x19 1x5 _x1409 1x30";

/** Five of 20 nodes are off for a part of an hour, and the time range ends after 50 hours. */
function assertAbsentNodesHaveRows(
  range: string,
  healthy: Targets = { 'job="a"': ALWAYS_ON },
  absent: Targets = { 'job="a"': OFF_IN_SECOND_HOUR },
): void {
  const input_series = Array.from({ length: 20 }, (_, index) =>
    Object.entries(index < 15 ? healthy : absent).map(([label, values]) => ({
      series: `votequorum_quorate{cluster_name="shop",node_name="n${index + 10}",${label}}`,
      values,
    })),
  ).flat();
  const query = interpolate(queryOf(cluster, QUORUM).replaceAll("$__range", range), 3600);
  const expr = `count((${query}) and on (node_name) votequorum_quorate{node_name=~"n2[5-9]"})`;
  const promql_expr_test = [{ expr, eval_time: "50h", exp_samples: [{ labels: "{}", value: 5 }] }];
  assertRuleTests([{ interval: "2m", input_series, promql_expr_test }], "2m", []);
}

test("in a large cluster, the nodes that were off for a part of one step have a row, although that was days ago", () => {
  assertAbsentNodesHaveRows("7d");
});

test("in a large cluster, one failed scrape earns a row in a time range of a minute", () => {
  assertAbsentNodesHaveRows("1m", { 'job="a"': ALWAYS_ON }, { 'job="a"': "1x60 _x1409 1x28 stale 1" });
});

test("in a large cluster, an absence at the start of a step comes before two shorter reboots of all other nodes", () => {
  assertAbsentNodesHaveRows(
    "7d",
    { 'job="a"': "1x69 stale _x3 1x24 stale _x3 1x17 _x1349 1x30" },
    { 'job="a"': "1x29 stale _x9 1x80 _x1349 1x30" },
  );
});

test("in a large cluster, an absence in the first step earns a row too", () => {
  assertAbsentNodesHaveRows("49h");
});

for (const label of ["pod", "job"]) {
  test(`in a large cluster, an absence earns a row after the label ${label} of all targets has changed`, () => {
    const endingWith = (values: string): Targets => ({ [`${label}="a"`]: "1x60 stale", [`${label}="b"`]: values });
    assertAbsentNodesHaveRows("7d", endingWith("_x1470 1x30"), endingWith("_x1470 1x9 stale _x5 1x14"));
  });
}

test("in a large cluster, a second job that scrapes a node does not make up for its absence", () => {
  assertAbsentNodesHaveRows(
    "7d",
    { 'job="a"': ALWAYS_ON },
    { 'job="a"': OFF_IN_SECOND_HOUR, 'job="b"': OFF_IN_SECOND_HOUR },
  );
});

test("in a large cluster, an absence earns a row although the job lists that node twice", () => {
  assertAbsentNodesHaveRows(
    "7d",
    { 'instance="a"': ALWAYS_ON },
    { 'instance="a"': OFF_IN_SECOND_HOUR, 'instance="b"': OFF_IN_SECOND_HOUR },
  );
});

test("in a large cluster, healthy nodes that were scraped twice for a while take no row from an absent one", () => {
  assertAbsentNodesHaveRows("7d", { 'job="a"': ALWAYS_ON, 'job="a",instance="b"': "_x10 1x10 stale" });
});

test("a wrong clock moves the mark of a fenced node's loss, and the loss is still counted", () => {
  const down = { 30: "Down", 35: "Down", 40: "Down" };
  assertDrawn(fenced(-20 * 60), 5, { n3: { 10: "No quorum", ...down } });
  assertDrawn(fenced(3 * 3600), 5, { n3: down });
  assertPoints("Quorum losses", fenced(3 * 3600), (query) => [[query, { "{}": 1 }]]);
});

test("the Votes chart drops while a node flaps, although no scrape of that node shows it", () => {
  const history: History = (node, minute) => (node !== "n3" && minute === 32 ? { votequorum_total_votes: 2 } : {});
  assertPoints("Votes", history, (query, points) => [[`min_over_time((${query})${points})`, { "{}": 2 }]]);
});

test("the Votes chart shows expected and needed votes that were raised or forced down within a step", () => {
  for (const [extreme, expected, needed] of [
    ["max", 5, 3],
    ["min", 1, 1],
  ] as const) {
    const history: History = (_, minute) =>
      isFault(minute) ? { votequorum_expected_votes: expected, votequorum_quorum_votes: needed } : {};
    const shows = (legend: string, votes: number): Check => [
      `${extreme}_over_time((${interpolate(queryOf(cluster, "Votes", legend), 900)})[55m:15m])`,
      { "{}": votes },
    ];
    assertWithoutRules(history, [shows("Expected", expected), shows("Needed", needed)]);
  }
});

test("the Votes chart shows votes that were forced on a node that was not scraped at the start of the step", () => {
  const history: History = (node, minute) => {
    if (node !== "n3") return {};
    if (minute === 30) return "stale";
    return isFault(minute) ? { votequorum_expected_votes: 1, votequorum_quorum_votes: 1 } : {};
  };
  const dips = (legend: string): Check => [
    `min_over_time((${interpolate(queryOf(cluster, "Votes", legend), 900)})[55m:15m])`,
    { "{}": 1 },
  ];
  assertWithoutRules(history, [dips("Expected"), dips("Needed")]);
});

// If a whole minute lies between the last scrapes of two nodes, the first one has been a silent member for that long.
test("nodes whose scrapes end and return 30 s apart in a power loss are not drawn as not monitored", () => {
  const history: History = (node, minute) => {
    const delay = node === "n3" ? 0.75 : 0.25;
    return isFault(minute - delay) ? "stale" : {};
  };
  assertFaults(QUORUM, history, { "No data": NODES });
});

test("a reboot is shown even if it begins before the first scrape of a step", () => {
  const history: History = (node, minute) => {
    // Its own scrape is the last one before it leaves.
    if (minute < 30 || (minute === 30 && node === "n3")) return {};
    if (minute < 35) return node === "n3" ? "stale" : { [sees("n3")]: 0 };
    return {};
  };
  assertFaults(QUORUM, history, { Down: ["n3"] });
});

test("a node that is cut off does not make the others look down, and a restart of its exporter is not drawn", () => {
  const cut: History = (node, minute) => {
    if (!isFault(minute)) return {};
    return node === "n3" ? { votequorum_quorate: 0, [sees("n1")]: 0, [sees("n2")]: 0 } : { [sees("n3")]: 0 };
  };
  assertFaults(QUORUM, cut, { "No quorum": ["n3"] });
  assertFaults(
    QUORUM,
    (node, minute) => (node === "n3" && minute > 32 ? { votequorum_unobserved_seconds_total: 2 } : {}),
    {},
  );
});

test("the timeline shows separate states for no quorum, blocked services and a corosync that does not respond", () => {
  const faults: Readonly<Record<string, Samples>> = {
    n1: { votequorum_quorate: 0 },
    n2: { votequorum_sync_blocked_seconds: 40 },
    n3: { votequorum_up: 0, votequorum_quorate: NaN },
  };
  const history: History = (node, minute) => {
    // One scrape is enough, but a single one of a corosync that is down has to be at the start of a step.
    const isAffected = minute === (node === "n3" ? 30 : 32);
    return isAffected ? (faults[node] ?? {}) : {};
  };
  assertFaults(QUORUM, history, {
    "No quorum": ["n1"],
    "Blocked services": ["n2"],
    "Corosync down": ["n3"],
  });
  assertFaults(DEVICE, history, { "No data": ["n3"] });
});

test("a loss of quorum, of a link or of the token between two scrapes is shown, also just after a step begins", () => {
  const history: History = (node, minute) => {
    if (minute <= 30) return {};
    return node === "n3"
      ? { [LOSSES]: 1, corosync_totem_token_losses_total: 1 }
      : { [`corosync_knet_link_down_total ${TO_N3}`]: 1 };
  };
  assertFaults(QUORUM, history, { "No quorum": ["n3"] });
  assertFaults(LINKS, history, { Down: ["n3 link 0"] });
  assertPoints("Token headroom", history, (query, points) => [
    [`min(min_over_time((${query})${points}))`, { "{}": 0 }],
  ]);
});

test("a loss of quorum is shown although the scrapes of that node failed with it", () => {
  const history: History = (node, minute) => {
    if (node !== "n3" || minute < 30) return {};
    return minute < 31 ? "stale" : { [LOSSES]: 1, [LAST_LOSS]: 30 * 60 + 5 };
  };
  assertFaults(QUORUM, history, { "No quorum": ["n3"] });
});

test("the timeline shows 'No vote' for a node for which the quorum device did not vote", () => {
  assertFaults(
    DEVICE,
    (node, minute) => ({ votequorum_qdevice_cast_vote: Number(node !== "n3" || !isFault(minute)) }),
    { "No vote": ["n3"] },
  );
});

test("a cluster is not drawn as down before its targets were added, nor in the step in which they were", () => {
  const history: History = (_, minute) => (minute < 35 ? "_" : { [LOSSES]: 7 });
  assertFaults(QUORUM, history, {});
  assertFaults(DEVICE, history, {});
});

test("a member is shown as 'Not monitored' until its scrape target is added", () => {
  assertFaults(QUORUM, (node, minute) => (node === "n3" && minute < 35 ? "_" : {}), { "Not monitored": ["n3"] });
});

test("packet loss has a value at every point, although Grafana assumes a scrape every 15 s", () => {
  const history: History = (_, minute) => ({
    [`corosync_knet_link_pings_sent_total ${TO_N3}`]: 80 * minute,
    [`corosync_knet_link_pings_answered_total ${TO_N3}`]: 60 * minute,
  });
  assertPoints("Packet loss to each node", history, (query, points) => [
    [`round(100 * min_over_time((max(${query}) or vector(0))${points}))`, { "{}": 25 }],
  ]);
});

/** Asserts in which rows each state other than the green one ever appears, and that the green one appears too. */
function assertFaults(title: string, history: History, expected: Readonly<Record<string, readonly string[]>>): void {
  const green = statesOf(title).find(({ color }) => color === colours.good)?.value;
  const valueOf = (name: string) => stateOf(title, name);
  const label = title === LINKS ? "path" : "node_name";
  const faults = Object.entries(expected).flatMap(([name, rows]) =>
    rows.map((row) => [`{${label}="${row}",state="${valueOf(name)}"}`, 1] as const),
  );
  assertPoints(title, history, (query, points) => [
    [
      `max_over_time(count_values by (${label}) ("state", (${query}) != ${green})${points})`,
      Object.fromEntries(faults),
    ],
    [`max_over_time(group((${query}) == ${green})${points})`, { "{}": 1 }],
  ]);
}

/** A query, and its expected values by their labels. */
type Check = readonly [expr: string, expected: Samples];

/** @param expected for each node, all its states other than "Quorum", by the minute at which their step begins */
function assertDrawn(
  history: History,
  stepMinutes: number,
  expected: Readonly<Record<string, Readonly<Record<number, string>>>>,
): void {
  const faults = `max by (node_name) (${interpolate(queryOf(cluster, QUORUM), 60 * stepMinutes)}) != ${stateOf(QUORUM, "Quorum")}`;
  const withMinute = `(${faults}) * on () group_left (minute) count_values("minute", vector(time() / 60))`;
  const points = Object.entries(expected).flatMap(([node, states]) =>
    Object.entries(states).map(
      ([minute, text]) => [`{node_name="${node}",minute="${minute}"}`, stateOf(QUORUM, text)] as const,
    ),
  );
  assertWithoutRules(history, [
    [`max_over_time((${withMinute})[55m:${60 * stepMinutes}s])`, Object.fromEntries(points)],
  ]);
}

function assertWithoutRules(history: History, checks: readonly Check[]): void {
  const promql_expr_test = checks.map(afterAnHour);
  assertRuleTests([{ interval: "1m", input_series: seriesOf(history, 60), promql_expr_test }], "1m", []);
}

function afterAnHour([expr, expected]: Check): QueryTest {
  return { expr, eval_time: "1h", exp_samples: Object.entries(expected).map(([labels, value]) => ({ labels, value })) };
}

/** @param checksOf gets the query of the panel, and the range of a subquery over the points that Grafana draws */
function assertPoints(
  title: string,
  history: History,
  checksOf: (query: string, points: string) => readonly Check[],
): void {
  const shortestStep = title === LINKS ? 60 : 0;
  const promql_expr_test = STEP_SECONDS.map((step) => Math.max(step, shortestStep)).flatMap(
    (step): readonly QueryTest[] => {
      const rateInterval = Math.max(step + 15, 60);
      const query = interpolate(queryOf(cluster, title), step, `${rateInterval}s`);
      return checksOf(query, `[35m:${step}s]`).map(([expr, expected]) =>
        afterAnHour([`# ${title}, steps of ${step} s\n${expr}`, expected]),
      );
    },
  );
  const tests = SCRAPE_SECONDS.map((seconds) => ({
    interval: `${seconds}s`,
    input_series: seriesOf(history, seconds),
    promql_expr_test,
  }));
  assertRuleTests(tests, "30s", [STATE_RULES]);
  // The first screen gives the same answer without the rules.
  if (cluster.firstScreen.some((panel) => panel.title === title)) assertRuleTests(tests, "30s", []);
}

function seriesOf(history: History, scrapeSeconds: number): readonly InputSeries[] {
  return NODES.flatMap((node) => {
    const scrapes = Array.from({ length: 3600 / scrapeSeconds + 1 }, (_, index) =>
      history(node, (index * scrapeSeconds) / 60),
    );
    const up = scrapes.map((scrape) => (scrape === "_" ? scrape : Number(scrape !== "stale")));
    const series = Object.entries(healthy(node)).map(([key, usual]) => {
      const [metric, ...more] = key.split(" ");
      const labels = ['cluster_name="shop"', `node_name="${node}"`, `instance="${node}"`, ...more];
      const values = scrapes.map((scrape) => (typeof scrape === "string" ? scrape : (scrape[key] ?? usual)));
      return { series: `${metric}{${labels.join()}}`, values: values.join(" ").replaceAll("NaN", "stale") };
    });
    return [...series, { series: `up{instance="${node}"}`, values: up.join(" ") }];
  });
}

function healthy(node: string): Samples {
  return {
    votequorum_up: 1,
    votequorum_total_votes: 3,
    votequorum_quorum_votes: 2,
    votequorum_expected_votes: 3,
    votequorum_quorate: 1,
    votequorum_sync_blocked_seconds: 0,
    votequorum_unobserved_seconds_total: 0,
    [LOSSES]: 0,
    [LAST_LOSS]: 0,
    ...Object.fromEntries(NODES.map((peer) => [sees(peer), 1])),
    corosync_totem_token_losses_total: 0,
    corosync_qdevice_configured: 1,
    votequorum_qdevice_registered: 1,
    votequorum_qdevice_alive: 1,
    votequorum_qdevice_cast_vote: 1,
    ...(node !== "n3" && {
      [`corosync_knet_link_connected ${TO_N3}`]: 1,
      [`corosync_knet_link_down_total ${TO_N3}`]: 0,
      [`corosync_knet_link_pings_sent_total ${TO_N3}`]: 0,
      [`corosync_knet_link_pings_answered_total ${TO_N3}`]: 0,
    }),
  };
}
