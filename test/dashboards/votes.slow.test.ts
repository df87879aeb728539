// The first screen in clusters of 2, 3 and 32 nodes: healthy, with a node cut off, with forced quorum and split. It gives
// the same answer with the full rules, the minimal ones and none.
import { test } from "node:test";
import { assertRuleTests, type InputSeries, WITHOUT_PUSH_RULES } from "../alerts/promtool.ts";
import { needs } from "../helpers/needs.ts";
import { ANY_RULES, MINIMAL_RULES } from "./rules.ts";
import { cluster, fleet, interpolate, marksOf, queryOf, seriesShownIn, stateOf } from "./shipped.ts";

const withPrometheus = needs("prometheus");
const TIMELINE = "Quorum on each node";
const LINKS = "Links to each node";

/** Nodes that see each other from the second minute on. Nodes that are in no partition are off. */
interface Partition {
  readonly members: readonly number[];
  readonly expected?: number;
  /** Further values, by the name of the metric, followed by a space and any labels. */
  readonly more?: Readonly<Record<string, number>>;
}

function upTo(size: number): readonly number[] {
  return Array.from({ length: size }, (_, index) => index + 1);
}

function finding(code: string, severity = "warning"): Readonly<Record<string, number>> {
  return { [`votequorum_finding code="${code}",severity="${severity}"`]: 1 };
}

const forcedAlone: Partition = {
  members: [1],
  expected: 1,
  more: { ...finding("expected-votes-lowered"), ...finding("quorum-at-risk") },
};

function samplesOf(size: number, node: number, partition: Partition): ReadonlyMap<string, number> {
  const { members, expected = size, more = {} } = partition;
  const needed = Math.floor(expected / 2) + 1;
  const isMember = (peer: number) => Number(members.includes(peer));
  const peers = upTo(size).filter((peer) => peer !== node);
  return new Map([
    ["votequorum_up", 1],
    ["votequorum_quorate", Number(members.length >= needed)],
    ["votequorum_total_votes", members.length],
    ["votequorum_expected_votes", expected],
    ["votequorum_configured_votes", size],
    ["votequorum_quorum_votes", needed],
    ["votequorum_ring_representative_node_id", Math.min(...members)],
    ["votequorum_sync_blocked_seconds", 0],
    ["votequorum_missing_voters", size - members.length],
    ["votequorum_node_failures_tolerated", Math.max(0, members.length - needed)],
    ['votequorum_expected_votes_changes_total direction="down"', Number(expected < size)],
    ...upTo(size).map((peer) => [`votequorum_node_state peer_name="n${peer}",state="member"`, isMember(peer)] as const),
    ...peers.map((peer) => [`corosync_knet_link_connected peer_name="n${peer}",link="0"`, isMember(peer)] as const),
    ...Object.entries(more),
  ]);
}

function seriesOf(size: number, partitions: readonly Partition[]): readonly InputSeries[] {
  return upTo(size).flatMap((node) => {
    const partition = partitions.find(({ members }) => members.includes(node));
    const before = samplesOf(size, node, { members: upTo(size) });
    const after = partition && samplesOf(size, node, partition);
    const series = [...(after ?? before).keys()].map((key) => {
      const [metric, ...more] = key.split(" ");
      const labels = ['cluster_name="shop"', `node_name="n${node}"`, `instance="n${node}"`, ...more];
      const values = `${before.get(key) ?? "_"} ${after === undefined ? "stale" : `${after.get(key)}x3`}`;
      return { series: `${metric}{${labels.join()}}`, values };
    });
    return [...series, { series: `up{instance="n${node}"}`, values: `1 ${Number(after !== undefined)}x3` }];
  });
}

/** A query, and its expected values by their labels. */
type Check = readonly [expr: string, expected: Readonly<Record<string, number>>];

function assertShown(
  size: number,
  partitions: readonly Partition[],
  checks: readonly Check[],
  setups = ANY_RULES,
): void {
  for (const ruleFiles of setups) assertAnswers(seriesOf(size, partitions), checks, ruleFiles);
}

function assertAnswers(
  input_series: readonly InputSeries[],
  checks: readonly Check[],
  ruleFiles: readonly string[] = WITHOUT_PUSH_RULES,
): void {
  // promtool has no samples after the time of a query, so the timelines get the step before it.
  const promql_expr_test = checks.map(([expr, expected]) => ({
    expr: interpolate(expr, 60).replaceAll(" offset -60s", ""),
    eval_time: "4m",
    exp_samples: Object.entries(expected).map(([labels, value]) => ({ labels, value })),
  }));
  assertRuleTests([{ interval: "1m", input_series, promql_expr_test }], "1m", ruleFiles);
}

/** @param votes present, needed, expected and configured */
function headline(quorum: string, votes: readonly number[]): readonly Check[] {
  const legends = ["Present", "Needed", "Expected", "Configured"];
  const state = stateOf("Quorum", quorum);
  return [
    [queryOf(cluster, "Quorum"), { "{}": state }],
    [queryOf(fleet, "Clusters, worst first"), { '{cluster_name="shop"}': state }],
    [
      seriesShownIn(cluster, "Votes now"),
      Object.fromEntries(votes.map((count, index) => [`{legend="${legends[index]}"}`, count])),
    ],
  ];
}

/** @param states by the name of the node */
function rows(title: string, states: Readonly<Record<string, string>>): Check {
  const labelsOf = (name: string) => (title === LINKS ? `{peer_name="${name}",link="0"}` : `{node_name="${name}"}`);
  const expected = Object.entries(states).map(([name, text]) => [labelsOf(name), stateOf(title, text)] as const);
  return [queryOf(cluster, title), Object.fromEntries(expected)];
}

/** The states of n1, n2 and so on. The timeline does not say why an exporter does not respond. */
function nodes(...states: readonly string[]): readonly Check[] {
  const byName = (texts: readonly string[]) => Object.fromEntries(texts.map((text, index) => [`n${index + 1}`, text]));
  const drawn = states.map((state) => (state === "Down" ? "No data" : state));
  return [rows("Nodes", byName(states)), rows(TIMELINE, byName(drawn))];
}

/** The rows of a large cluster that are not in the usual state. */
function rowsOfMany(title: string, usual: string, states: Readonly<Record<string, string>> = {}): readonly Check[] {
  const [expr, expected] = rows(title, states);
  return [
    [`(${expr}) != ${stateOf(title, usual)}`, expected],
    [`count(${expr})`, { "{}": 32 }],
  ];
}

/** What "Firing alerts" says in place of alerts. */
function note(text: string): Check {
  return [`group by (note) (${seriesShownIn(cluster, "Firing alerts")})`, { [`{note="${text}"}`]: 1 }];
}

function totals(counts: Readonly<Record<string, number>>): readonly Check[] {
  return Object.entries(counts).map(([title, count]) => [queryOf(fleet, title), { "{}": count }]);
}

const NOTHING_TO_DO = totals({
  "Clusters that need attention now": 0,
  "Clusters with a warning": 0,
  "Nodes not monitored": 0,
});

test("a healthy cluster says yes, and has a row for each of 1, 2 or 32 nodes", withPrometheus, () => {
  assertShown(1, [{ members: [1] }], [...headline("Yes", [1, 1, 1]), ...nodes("Quorum")]);
  assertShown(
    2,
    [{ members: [1, 2] }],
    [...headline("Yes", [2, 2, 2]), ...nodes("Quorum", "Quorum"), ...NOTHING_TO_DO],
  );
  assertShown(
    32,
    [{ members: upTo(32) }],
    [
      ...headline("Yes", [32, 17, 32]),
      ...rowsOfMany(TIMELINE, "Quorum"),
      ...rowsOfMany(LINKS, "Up"),
      ...totals({ Clusters: 1, Nodes: 32 }),
      ...NOTHING_TO_DO,
    ],
  );
});

test(
  "the table of alerts says that none is reported with any rules, but only of a scraped cluster",
  withPrometheus,
  () => {
    assertShown(3, [{ members: upTo(3) }], [note("None reported")]);
    assertAnswers([], [note("Unknown: no node is scraped")]);
  },
);

test(
  "a node that is cut off is the only one without quorum, and the only one whose link is down",
  withPrometheus,
  () => {
    assertShown(
      3,
      [{ members: [1] }, { members: [2, 3] }],
      [
        ...headline("Lost on some nodes", [2, 2, 3]),
        ...nodes("No quorum", "Quorum", "Quorum"),
        rows(LINKS, { n1: "Down", n2: "Up", n3: "Up" }),
      ],
    );
    assertShown(
      32,
      [{ members: [32] }, { members: upTo(31) }],
      [
        ...rowsOfMany(TIMELINE, "Quorum", { n32: "No quorum" }),
        ...rowsOfMany(LINKS, "Up", { n32: "Down" }),
        // The matrix is sorted by these labels.
        [
          `group by (node_name) (${queryOf(cluster, "Who sees whom")} and on (row_rank) label_replace(vector(1), "row_rank", "1001", "", ""))`,
          { '{node_name="n32"}': 1 },
        ],
      ],
    );
  },
);

test("nodes that are off are down, even if only a node without quorum misses them", withPrometheus, () => {
  assertShown(
    3,
    [{ members: [1, 2] }],
    [...headline("Yes, voter missing", [2, 2, 3]), ...nodes("Quorum", "Quorum", "Down")],
  );
  assertShown(3, [{ members: [1] }], [...headline("No quorum", [1, 2, 3]), ...nodes("No quorum", "Down", "Down")]);
});

test("a link that is down between two of three members is partly down", withPrometheus, () => {
  const downTo = (peer: string) => ({ [`corosync_knet_link_connected peer_name="${peer}",link="0"`]: 0 });
  const input_series = [downTo("n2"), downTo("n1"), {}].flatMap((more, index) =>
    seriesOf(3, [{ members: upTo(3), more }]).filter(({ series }) => series.includes(`instance="n${index + 1}"`)),
  );
  assertAnswers(input_series, [rows(LINKS, { n1: "Partly down", n2: "Partly down", n3: "Up" })]);
});

test("forced quorum is a state of the headline and of the timeline, and has a mark", withPrometheus, () => {
  const mark = marksOf("Expected votes");
  assertShown(
    3,
    [forcedAlone],
    [
      ...headline("Forced quorum", [1, 1, 1, 3]),
      ...nodes("Forced quorum", "Down", "Down"),
      // The change came between the scrapes at 0 and 60 s, and its mark must not precede it.
      [`max_over_time((${mark.expr})[10m:1m])`, { '{direction="down"}': 60_000 }],
      ...totals({ Nodes: 3, "Clusters that need attention now": 1, "Clusters with a warning": 0 }),
    ],
  );
});

test("a split brain that only a rule has found is drawn as one", withPrometheus, () => {
  const ledBy = (leader: number) => ({ [`votequorum_partition_age_seconds leader_id="${leader}"`]: 180 });
  assertShown(
    3,
    [
      { ...forcedAlone, more: { ...forcedAlone.more, ...ledBy(1) } },
      { members: [2, 3], more: ledBy(2) },
    ],
    [...headline("Split brain", [1, 1, 1, 3]), ...nodes("Split brain", "Split brain", "Split brain")],
    [WITHOUT_PUSH_RULES, [MINIMAL_RULES]],
  );
});

test("a split brain is shown if only one side is scraped, and its exporter has found the other", withPrometheus, () => {
  const side = { members: [2, 3], more: finding("split-brain", "critical") };
  assertShown(3, [side], [...headline("Split brain", [2, 2, 3]), ...nodes("Down", "Split brain", "Split brain")]);
});

test("a blocked side with an old quorate flag is drawn as blocked, and not as a split brain", withPrometheus, () => {
  const blocked = { members: [1], more: { votequorum_quorate: 1, votequorum_sync_blocked_seconds: 40 } };
  assertShown(
    3,
    [blocked, { members: [2, 3] }],
    [...headline("Blocked services", [2, 2, 3]), ...nodes("Blocked services", "Quorum", "Quorum")],
  );
});

test("votes that do not fit the configuration are no plain yes, unless they are harmless", withPrometheus, () => {
  const members = upTo(3);
  assertShown(
    3,
    [{ members, expected: 5, more: finding("expected-votes-raised") }],
    [
      ...headline("Yes, misconfigured", [3, 3, 5, 3]),
      ...totals({ "Clusters that need attention now": 0, "Clusters with a warning": 1 }),
    ],
  );
  assertShown(3, [{ members, more: finding("expected-votes-overridden", "info") }], headline("Yes", [3, 2, 3]));
});

test("a cluster is green only while no node warns, and otherwise counts as one with a warning", withPrometheus, () => {
  const members = upTo(2);
  assertShown(
    2,
    [{ members, more: finding("token-late") }],
    [
      ...headline("Yes, with warnings", [2, 2, 2]),
      ...totals({ "Clusters that need attention now": 0, "Clusters with a warning": 1 }),
    ],
  );
  const harmless = { ...finding("no-margin"), ...finding("mtu-differs", "info") };
  assertShown(2, [{ members, more: harmless }], [...headline("Yes", [2, 2, 2]), ...NOTHING_TO_DO]);
});

test("the votes now are those of the chart while the quorum device votes for only one node", withPrometheus, () => {
  const input_series = [3, 2].flatMap((votes, index) =>
    seriesOf(2, [{ members: upTo(2), expected: 3, more: { votequorum_total_votes: votes } }]).filter(({ series }) =>
      series.includes(`instance="n${index + 1}"`),
    ),
  );
  const checks = ["Votes now", "Votes"].map((title): Check => [queryOf(cluster, title, "Present"), { "{}": 2 }]);
  assertAnswers(input_series, checks, []);
});

test("without quorum, the votes now are those of the largest partition", withPrometheus, () => {
  assertShown(5, [{ members: [1] }, { members: [2, 3] }], headline("No quorum", [2, 3, 5]), [[]]);
});

test("half of the votes are all that is needed while the tie breaker gives them quorum", withPrometheus, () => {
  const needed = (votes: number): Check => [queryOf(cluster, "Votes", "Needed"), { "{}": votes }];
  const winner = { members: [1], more: { votequorum_quorate: 1 } };
  assertShown(2, [winner], [...headline("Yes, voter missing", [1, 1, 2]), needed(1)], [[]]);
  assertShown(2, [{ members: [2] }], [...headline("No quorum", [1, 2, 2]), needed(2)], [[]]);
});

test("without quorum, wait_for_all needs all votes, and without any node the votes are unknown", withPrometheus, () => {
  const waiting = { members: [1, 2], more: { votequorum_quorate: 0, 'votequorum_flag flag="wait_for_all"': 1 } };
  assertShown(3, [waiting], [...headline("No quorum", [2, 3, 3]), [queryOf(cluster, "Votes", "Needed"), { "{}": 3 }]]);
  assertShown(
    2,
    [],
    [...headline("Unresponsive", []), ...nodes("No data", "No data"), ...totals({ Clusters: 1, Nodes: 2 })],
  );
});

test("missing voters are a warning, and need attention once the next failure stops the cluster", withPrometheus, () => {
  assertShown(
    5,
    [{ members: upTo(4) }],
    [
      ...headline("Yes, voter missing", [4, 3, 5]),
      ...totals({ "Clusters that need attention now": 0, "Clusters with a warning": 1 }),
    ],
  );
  assertShown(
    5,
    [{ members: upTo(3), more: finding("quorum-at-risk") }],
    [
      ...headline("Yes, but at risk", [3, 3, 5]),
      ...totals({ "Clusters that need attention now": 1, "Clusters with a warning": 0 }),
    ],
  );
});

test("without any series, no panel of the first screens has a number or a state", withPrometheus, () => {
  const panels = [...cluster.firstScreen, ...fleet.firstScreen].filter(({ title }) => title !== "Firing alerts");
  assertAnswers(
    [],
    panels.flatMap(({ targets }) => targets.map(({ expr }): Check => [expr, {}])),
  );
});
