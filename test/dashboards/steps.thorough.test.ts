// Timelines and charts show a short fault at any range and scrape interval. Each test plays an hour of three nodes, with a
// fault that lies between two points of the longer ranges.
// @needs prometheus
import { test } from "node:test";
import { colours } from "../../dashboards/fields.ts";
import { assertRuleTests, type InputSeries, type QueryTest } from "../alerts/promtool.ts";
import { cluster, interpolate, marksOf, queryOf, stateOf, statesOf } from "./shipped.ts";

const NODES = ["n1", "n2", "n3"];
const SCRAPE_SECONDS = [15, 60];
/** The steps of views from an hour to a week. */
const STEP_SECONDS = [15, 600, 1800];

const QUORUM = "Quorum on each node";
const DEVICE = "Vote of the quorum device";
const LINKS = "Links to each node";

/** Values by the name of the metric, followed by a space and any further labels. NaN is an absent series. */
type Samples = Readonly<Record<string, number>>;

/** How a node differs from a healthy one at this time. In promtool, "stale" is a failed scrape and "_" is no scrape. */
type History = (node: string, minute: number) => Samples | "stale" | "_";

const LOSSES = 'votequorum_quorum_changes_total to="inquorate"';
const LAST_LOSS = "votequorum_last_quorum_loss_timestamp_seconds";
const SPLIT_BRAIN = 'votequorum_finding code="split-brain"';
const SPLIT_BRAIN_ALERT = 'ALERTS alertname="CorosyncSplitBrain",alertstate="firing"';
const TO_N3 = 'peer_name="n3",link="0"';

function isFault(minute: number): boolean {
  return minute >= 32 && minute < 38;
}

/** This is most of each step in which it lies. */
function isLongFault(minute: number): boolean {
  return minute >= 32 && minute < 52;
}

test("a healthy cluster is green throughout", () => {
  const history: History = () => ({});
  assertFaults(QUORUM, history, {});
  assertFaults(DEVICE, history, {});
  assertFaults(LINKS, history, {});
});

test("no timeline is green while all scrapes fail, or corosync is stopped on all nodes, for most of a step", () => {
  const stopped = { ...Object.fromEntries(Object.keys(healthy("n1")).map((key) => [key, NaN])), votequorum_up: 0 };
  for (const [fault, state] of [
    ["stale", "No data"],
    [stopped, "Corosync down"],
  ] as const) {
    const history: History = (_, minute) => (isLongFault(minute) ? fault : {});
    assertFaults(QUORUM, history, { [state]: NODES });
    for (const title of [DEVICE, LINKS]) {
      assertPoints(title, history, (query, points) => [[`max_over_time(absent(${query})${points})`, { "{}": 1 }]]);
    }
  }
});

test("no node is green in a step at whose start it did not report, also if no scrape failed", () => {
  const stopOfPrometheus: History = (_, minute) => (minute >= 24 && minute < 31 ? "_" : {});
  assertDrawn(stopOfPrometheus, 10, Object.fromEntries(NODES.map((node) => [node, { 30: "No data" }])));
});

test("the last point, which Grafana rounds down, shows an incident that began after it", () => {
  const history: History = (node, minute) => ({ votequorum_quorate: Number(node !== "n3" || minute < 58) });
  const expr = `max(${interpolate(queryOf(cluster, QUORUM), 300)})`;
  const exp_samples = [{ labels: "{}", value: stateOf(QUORUM, "No quorum") }];
  // promtool loads the samples only up to the time of a query, so a subquery stands for the point at 55 minutes.
  const promql_expr_test = [{ expr: `last_over_time((${expr})[5m:5m])`, eval_time: "59m", exp_samples }];
  assertRuleTests([{ interval: "15s", input_series: seriesOf(history, 15), promql_expr_test }], "30s", []);
});

test("the Votes chart drops while a node is off, although that node itself never reported fewer votes", () => {
  const history: History = (node, minute) => {
    if (!isFault(minute)) return {};
    return node === "n3" ? "stale" : { votequorum_total_votes: 2 };
  };
  assertPoints("Votes", history, (query, points) => [[`min_over_time((${query})${points})`, { "{}": 2 }]]);
});

test("short reboots in turn are drawn one after the other, and not as all nodes down in one long step", () => {
  const history: History = (node, minute) => (Math.floor(minute) === 32 + 2 * NODES.indexOf(node) ? "stale" : {});
  assertDrawn(history, 1, { n1: { 32: "No data" }, n2: { 34: "No data" }, n3: { 36: "No data" } });
  assertDrawn(history, 30, {});
});

test("the last step shows that a node has died in it, and the rest of that step is not taken for silence", () => {
  // The step lasts from minute 40 to 80, so half of it lies in the future.
  assertDrawn((node, minute) => (node === "n3" && minute >= 45 ? "stale" : {}), 40, { n3: { 40: "No data" } });
});

/** n3 loses quorum just before the minutes 14 and 44, is fenced before its next scrape, and is back after 10 minutes. */
const fencedTwice: History = (node, minute) => {
  const fences = [14, 44].filter((fence) => fence <= minute);
  const last = fences.at(-1);
  if (node !== "n3" || last === undefined) return {};
  return minute < last + 10 ? "stale" : { [LOSSES]: fences.length, [LAST_LOSS]: last * 60 - 5 };
};

test("each loss of a fenced node has a mark at its own time, also if it is reported after the last point", () => {
  const times = { '{ms="835000"}': 1, '{ms="2635000"}': 1 };
  assertWithoutRules(
    fencedTwice,
    STEP_SECONDS.map((step) => [
      `max_over_time(count_values("ms", ${interpolate(marksOf("Quorum losses").expr, step)})[1h:${step}s] offset 1m)`,
      times,
    ]),
  );
  assertPoints("Quorum losses", fencedTwice, (query) => [[query, { "{}": 2 }]]);
});

test("a fenced node is not green while it is away, and its loss is not drawn when it is back", () => {
  assertDrawn(fencedTwice, 5, { n3: { 15: "No data", 20: "No data", 45: "No data", 50: "No data" } });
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

test("one scrape without quorum, with a block or with a split brain is drawn, without green until the next one", () => {
  const faults: Readonly<Record<string, Samples>> = {
    n1: { votequorum_quorate: 0 },
    n2: { votequorum_sync_blocked_seconds: 40 },
    n3: { [SPLIT_BRAIN]: 1 },
  };
  const history: History = (node, minute) => (minute === 32 ? (faults[node] ?? {}) : {});
  assertFaults(QUORUM, history, { "No quorum": ["n1"], "Blocked services": ["n2"], "Split brain": ["n3"] });
  const untilNextScrape = (state: string) => ({ 31.5: state, 32: state, 32.5: state });
  assertDrawn(history, 0.5, {
    n1: untilNextScrape("No quorum"),
    n2: untilNextScrape("Blocked services"),
    n3: untilNextScrape("Split brain"),
  });
});

test("a split brain that only a rule has found has no green step between two evaluations of the rule", () => {
  const history: History = (node, minute) => (node === "n1" && minute === 32 ? { [SPLIT_BRAIN_ALERT]: 1 } : {});
  const drawn = { 31.5: "Split brain", 32: "Split brain", 32.5: "Split brain" };
  assertDrawn(history, 0.5, { n1: drawn, n2: drawn, n3: drawn });
});

test("a link is down although a node that was off itself never reported that", () => {
  const history: History = (node, minute) => {
    if (!isFault(minute)) return {};
    return node === "n1" ? { [`corosync_knet_link_connected ${TO_N3}`]: 0 } : "stale";
  };
  assertPoints(LINKS, history, (query, points) => [
    [`min(min_over_time((${query})${points}))`, { "{}": stateOf(LINKS, "Down") }],
  ]);
});

test("a loss of quorum, of a link or of the token between two scrapes is shown, also just after a step begins", () => {
  const history: History = (node, minute) => {
    if (minute <= 30) return {};
    return node === "n3"
      ? { [LOSSES]: 1, corosync_totem_token_losses_total: 1 }
      : { [`corosync_knet_link_down_total ${TO_N3}`]: 1 };
  };
  assertFaults(QUORUM, history, { "No quorum": ["n3"] });
  assertFaults(LINKS, history, { Down: ["n3"] });
  assertPoints("Token headroom", history, (query, points) => [
    [`min(min_over_time((${query})${points}))`, { "{}": 0 }],
  ]);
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
  const label = title === LINKS ? "peer_name" : "node_name";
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
  assertRuleTests(tests, "30s", []);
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
    [LOSSES]: 0,
    [LAST_LOSS]: 0,
    [SPLIT_BRAIN]: NaN,
    [SPLIT_BRAIN_ALERT]: NaN,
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
