// The first screen in clusters of 2, 3 and 32 nodes: healthy, with a node cut off, with forced quorum and split.
import assert from "node:assert/strict";
import { test } from "node:test";
import { assertRuleTests, type InputSeries, WITHOUT_PUSH_RULES } from "../alerts/promtool.ts";
import { needs } from "../helpers/needs.ts";
import { rulesFile } from "./rules.ts";
import { cluster, fleet, interpolate, queryOf, seriesShownIn, stateOf } from "./shipped.ts";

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

const forcedAlone: Partition = { members: [1], expected: 1, more: finding("expected-votes-lowered") };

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
  ruleFiles = WITHOUT_PUSH_RULES,
): void {
  assertAnswers(seriesOf(size, partitions), checks, ruleFiles);
}

function assertAnswers(
  input_series: readonly InputSeries[],
  checks: readonly Check[],
  ruleFiles = WITHOUT_PUSH_RULES,
): void {
  const promql_expr_test = checks.map(([expr, expected]) => ({
    expr: interpolate(expr, "1m"),
    eval_time: "4m",
    exp_samples: Object.entries(expected).map(([labels, value]) => ({ labels, value })),
  }));
  assertRuleTests([{ interval: "1m", input_series, promql_expr_test }], "1m", ruleFiles);
}

/** @param votes present, needed, expected and configured */
function headline(quorum: string, votes: readonly number[], missing: readonly string[]): readonly Check[] {
  const legends = ["Present", "Needed", "Expected", "Configured"];
  return [
    [queryOf(cluster, "Quorum"), { '{cluster_name="shop"}': stateOf("Quorum", quorum) }],
    [
      seriesShownIn(cluster, "Votes now"),
      Object.fromEntries(votes.map((count, index) => [`{legend="${legends[index]}"}`, count])),
    ],
    [
      `group by (peer_name) (${seriesShownIn(cluster, "Missing nodes")})`,
      Object.fromEntries(missing.map((name) => [`{peer_name="${name}"}`, 1])),
    ],
  ];
}

function labelsOfRow(title: string, name: string): string {
  if (/^(Other|All) /.test(name)) return `{legend="${name}"}`;
  return title === LINKS ? `{peer_name="${name}",link="0"}` : `{node_name="${name}"}`;
}

/** @param states by the name of the row */
function rows(title: string, states: Readonly<Record<string, string>>): Check {
  const expected = Object.entries(states).map(
    ([name, text]) => [labelsOfRow(title, name), stateOf(title, text)] as const,
  );
  return [seriesShownIn(cluster, title), Object.fromEntries(expected)];
}

/** For a large cluster, in which it is left open which nodes in the usual state have a row of their own. */
function rowsOfMany(title: string, usual: string, states: Readonly<Record<string, string>> = {}): readonly Check[] {
  const [expr, expected] = rows(title, states);
  return [
    [`(${expr}) != ${stateOf(title, usual)}`, expected],
    [`count(${expr})`, { "{}": 32 }],
    // The row that the others share has no name.
    [`count((${expr}) and on (node_name, peer_name) vector(1))`, { "{}": 1 }],
  ];
}

/** What "Firing alerts" says in place of alerts. */
function note(text: string): Check {
  return [`group by (note) (${seriesShownIn(cluster, "Firing alerts")})`, { [`{note="${text}"}`]: 1 }];
}

function totals(counts: Readonly<Record<string, number>>): readonly Check[] {
  return Object.entries(counts).map(([title, count]) => [queryOf(fleet, title), { "{}": count }]);
}

test("a healthy cluster says yes, and has a row for each of 2 nodes, and a shared row with 32", withPrometheus, () => {
  assertShown(
    2,
    [{ members: [1, 2] }],
    [...headline("Yes", [2, 2, 2], ["None"]), rows(TIMELINE, { n1: "quorum", n2: "quorum" })],
  );
  assertShown(
    32,
    [{ members: upTo(32) }],
    [
      // The query for missing nodes reads more samples than promtool allows.
      ...headline("Yes", [32, 17, 32], []).slice(0, 2),
      ...rowsOfMany(TIMELINE, "quorum"),
      ...rowsOfMany(LINKS, "up"),
      ...totals({ Clusters: 1, Nodes: 32, "Clusters that need attention now": 0, "Clusters with a warning": 0 }),
      note("None"),
    ],
  );
});

test(
  "a node that is cut off is the only one that is missing, and the only one whose link is down",
  withPrometheus,
  () => {
    assertShown(
      3,
      [{ members: [1] }, { members: [2, 3] }],
      [...headline("Lost on some nodes", [2, 2, 3], ["n1"]), rows(LINKS, { n1: "DOWN", n2: "up", n3: "up" })],
    );
    assertShown(
      32,
      [{ members: [32] }, { members: upTo(31) }],
      [
        ...rowsOfMany(TIMELINE, "quorum", { n32: "NO QUORUM" }),
        ...rowsOfMany(LINKS, "up", { n32: "DOWN" }),
        // The matrix is sorted by these labels.
        [
          `group by (node_name) (${queryOf(cluster, "Who sees whom")} and on (row_rank) label_replace(vector(1), "row_rank", "1001", "", ""))`,
          { '{node_name="n32"}': 1 },
        ],
      ],
    );
  },
);

test("a link that is down between two of three members is partly down", withPrometheus, () => {
  const downTo = (peer: string) => ({ [`corosync_knet_link_connected peer_name="${peer}",link="0"`]: 0 });
  const input_series = [downTo("n2"), downTo("n1"), {}].flatMap((more, index) =>
    seriesOf(3, [{ members: upTo(3), more }]).filter(({ series }) => series.includes(`instance="n${index + 1}"`)),
  );
  assertAnswers(input_series, [rows(LINKS, { n1: "partly down", n2: "partly down", n3: "up" })]);
});

test("forced quorum is a state of the headline and of the timeline, and has a mark", withPrometheus, () => {
  const mark = cluster.annotations.list.find(({ name }) => name === "Expected votes changed") ?? assert.fail();
  assertShown(
    3,
    [forcedAlone],
    [
      ...headline("Forced quorum", [1, 1, 1, 3], ["n2", "n3"]),
      rows(TIMELINE, { n1: "FORCED QUORUM", n2: "down", n3: "down" }),
      [
        `group by (severity) ((${queryOf(cluster, "Firing alerts")}) and on (alertname) ALERTS{alertname="CorosyncQuorumForced"})`,
        { '{severity="warning (pending)"}': 1 },
      ],
      // The change came between the scrapes at 0 and 60 s, and its mark must not precede it.
      [`max_over_time((${mark.expr})[10m:1m])`, { '{direction="down"}': 60_000 }],
      ...totals({ Nodes: 3, "Clusters that need attention now": 1, "Clusters with a warning": 0 }),
    ],
  );
});

test("a split brain is drawn as one, and the chart shows the node that expects 1 vote", withPrometheus, () => {
  assertShown(
    3,
    [forcedAlone, { members: [2, 3] }],
    [
      ...headline("Split brain", [2, 2, 3], ["n1"]),
      rows(TIMELINE, { n1: "SPLIT BRAIN", n2: "SPLIT BRAIN", n3: "SPLIT BRAIN" }),
      [queryOf(cluster, "Votes", "Lowest expected"), { "{}": 1 }],
    ],
  );
  assertShown(32, [forcedAlone, { members: upTo(32).slice(1) }], rowsOfMany(TIMELINE, "SPLIT BRAIN"));
});

test("a blocked side with an old quorate flag is drawn as blocked, and not as a split brain", withPrometheus, () => {
  const blocked = { members: [1], more: { votequorum_quorate: 1, votequorum_sync_blocked_seconds: 40 } };
  assertShown(
    3,
    [blocked, { members: [2, 3] }],
    [
      ...headline("Blocked services", [2, 2, 3], ["n1"]),
      rows(TIMELINE, { n1: "BLOCKED SERVICES", n2: "quorum", n3: "quorum" }),
    ],
  );
});

test("votes that do not fit the configuration are no plain yes, unless they are harmless", withPrometheus, () => {
  const members = upTo(3);
  assertShown(
    3,
    [{ members, expected: 5, more: finding("expected-votes-raised") }],
    [
      ...headline("Misconfigured votes", [3, 3, 5, 3], ["None"]),
      ...totals({ "Clusters that need attention now": 0, "Clusters with a warning": 1 }),
    ],
  );
  assertShown(
    3,
    [{ members, more: finding("expected-votes-overridden", "info") }],
    headline("Yes", [3, 2, 3], ["None"]),
  );
});

test("without quorum, wait_for_all needs all votes, and without any node the votes are unknown", withPrometheus, () => {
  const waiting = { members: [1, 2], more: { votequorum_quorate: 0, 'votequorum_flag flag="wait_for_all"': 1 } };
  assertShown(3, [waiting], headline("No quorum", [2, 3, 3], ["n3"]));
  assertShown(2, [], [...headline("Unresponsive", [], ["No node responds"]), ...totals({ Clusters: 1, Nodes: 2 })]);
});

test(
  "a large cluster has a row for a member without an exporter, and no more rows than usual if none responds",
  withPrometheus,
  () => {
    const input_series = seriesOf(32, [{ members: upTo(32) }]).filter(
      ({ series }) => !series.includes('instance="n32"'),
    );
    assertAnswers(input_series, rowsOfMany(TIMELINE, "quorum", { n32: "exporter missing" }));
    assertShown(32, [], rowsOfMany(TIMELINE, "unreachable"));
  },
);

test("missing voters are a warning, and need attention once the next failure stops the cluster", withPrometheus, () => {
  assertShown(
    5,
    [{ members: upTo(4) }],
    [
      ...headline("Voter missing", [4, 3, 5], ["n5"]),
      ...totals({ "Clusters that need attention now": 0, "Clusters with a warning": 1 }),
    ],
  );
  assertShown(
    5,
    [{ members: upTo(3) }],
    [
      ...headline("At risk", [3, 3, 5], ["n4", "n5"]),
      ...totals({ "Clusters that need attention now": 1, "Clusters with a warning": 0 }),
    ],
  );
});

test("without the rules for states, quorum and votes are shown, and nothing is called healthy", withPrometheus, () => {
  const earlierRules = [rulesFile(({ record = "" }) => !record.endsWith("_state:code"))];
  for (const ruleFiles of [earlierRules, []]) {
    // A timeline reads the step after a point, and the last point has none.
    const timeline = (states: Readonly<Record<string, string>>): Check => {
      const [expr, expected] = rows(TIMELINE, states);
      return [`last_over_time((${expr})[2m:1m])`, expected];
    };
    const plain = "had quorum (no detail)";
    const cases: readonly (readonly [readonly Partition[], readonly Check[]])[] = [
      [
        [{ members: [1, 2] }],
        [...headline("Quorate (no detail)", [2, 2, 3], ["n3"]), timeline({ n1: plain, n2: plain })],
      ],
      [[{ members: [1] }], [...headline("No quorum", [1, 2, 3], ["n2", "n3"]), timeline({ n1: "NO QUORUM" })]],
      [[forcedAlone], [...headline("Forced quorum", [1, 1, 1, 3], ["n2", "n3"]), timeline({ n1: "FORCED QUORUM" })]],
      [[], headline("Unresponsive", [], ["No node responds"])],
    ];
    for (const [partitions, checks] of cases) assertShown(3, partitions, checks, ruleFiles);
  }
  assertShown(3, [forcedAlone, { members: [2, 3] }], headline("Split brain", [2, 2, 3], ["n1"]), earlierRules);
  assertShown(3, [{ members: upTo(3) }], [note("No rule fires, or none is loaded")], []);
});

test("a panel without series has a row that says why", withPrometheus, () => {
  const withoutKnet = seriesOf(2, [{ members: [1, 2] }]).filter(({ series }) => !series.includes("knet"));
  assertAnswers(withoutKnet, [
    rows(LINKS, { "All links": "unavailable: needs knet, its statistics and a second node" }),
  ]);
  assertAnswers(
    [],
    [
      note("Unknown: no node is scraped"),
      rows(TIMELINE, { "All nodes": "unknown: no data" }),
      [`group by (peer_name) (${seriesShownIn(cluster, "Missing nodes")})`, { '{peer_name="Unknown: no data"}': 1 }],
      rows(LINKS, { "All links": "unknown: no node responds" }),
      rows("Vote of the quorum device", { "All nodes": "unknown: no response" }),
    ],
  );
});
