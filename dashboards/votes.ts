// The votes of one cluster that are present, needed and expected: now, and over time.
import type { Panel } from "@grafana/schema";
import { colours } from "./fields.ts";
import { chart, stat } from "./panels.ts";
import { anyOf, enclosed } from "./parts.ts";
import { inMainPartition, THIS_CLUSTER } from "./queries.ts";
import { highest, lowest, lowestInStep, MISSED_SCRAPES } from "./steps.ts";

const QUORATE = `votequorum_quorate{${THIS_CLUSTER}}`;
const PRESENT = `votequorum_total_votes{${THIS_CLUSTER}}`;
const QUORUM = `votequorum_quorum_votes{${THIS_CLUSTER}}`;
const EXPECTED = `votequorum_expected_votes{${THIS_CLUSTER}}`;

const WAITING_FOR_ALL = {
  meaning: "Without quorum, wait_for_all needs all expected votes.",
  expr: `${EXPECTED} and ${QUORATE} == 0
  and on (node_name) votequorum_flag{${THIS_CLUSTER}, flag="wait_for_all"} == 1`,
};

const ENOUGH = "Votes that give quorum are enough. With auto_tie_breaker, they can be fewer than corosync asks for.";

const NEEDED_NOW = anyOf({ meaning: ENOUGH, expr: `${PRESENT} < ${QUORUM}\n  and ${QUORATE} == 1` }, WAITING_FOR_ALL, {
  meaning: "Otherwise, the number that corosync asks for.",
  expr: QUORUM,
});

export const votesNow = stat({
  id: 2,
  title: "Votes now",
  description:
    "The votes of the partition with quorum, or else of the largest one that responds. If the nodes with quorum differ, as in a split brain or when one lacks the vote of the quorum device, these are the numbers of the node that sees the fewest. The configured votes are added if they differ from the expected ones.",
  expr: [
    { legend: "Present", expr: PRESENT },
    { legend: "Needed", expr: enclosed("", NEEDED_NOW) },
    { legend: "Expected", expr: EXPECTED },
    { legend: "Configured", expr: `votequorum_configured_votes{${THIS_CLUSTER}} != ${EXPECTED}` },
  ].map(({ legend, expr }) => ({ legend, expr: enclosed("max", inMainPartition(expr)) })),
  noValue: "Unknown",
});

const FEWEST_WITH_QUORUM = enclosed(
  "min by (cluster_name)",
  `${lowest("votequorum_total_votes")}\nand ${lowest("votequorum_quorate")} == 1`,
);

const PRESENT_IN_STEP = anyOf(
  { meaning: "The fewest votes in the step, of the nodes that kept quorum.", expr: FEWEST_WITH_QUORUM },
  {
    meaning: `The fewest votes of the largest partition, with or without quorum.
A node that missed scrapes is left out, because it never saw the votes without its own.`,
    expr: enclosed("max", `${lowest("votequorum_total_votes")}\nunless ${MISSED_SCRAPES}`),
  },
);

const NEEDED_BY_EACH_NODE = anyOf(WAITING_FOR_ALL, {
  meaning: "If the number that corosync asks for falls in the step, its lowest value. Otherwise its highest.",
  expr: `${lowestInStep("votequorum_quorum_votes")}\n  < scalar(min(${QUORUM}))\nor ${highest("votequorum_quorum_votes")}`,
});

const NEEDED_IN_STEP = `${enclosed("", NEEDED_BY_EACH_NODE)}
# While a partition has quorum, it does not matter what the other nodes need.
unless (${QUORATE} == 0 and on () ${QUORATE} == 1)
# ${ENOUGH}
or ${FEWEST_WITH_QUORUM}`;

const EXPECTED_IN_STEP = anyOf(
  {
    meaning: "If expected votes fall in the step, their lowest value.",
    expr: `min(${lowestInStep("votequorum_expected_votes")})\n  < min(${EXPECTED})`,
  },
  { meaning: "Otherwise their highest value.", expr: `max${highest("votequorum_expected_votes")}` },
);

export function votesChart(axisWidth: number): Panel {
  return chart({
    id: 7,
    title: "Votes",
    description:
      "Present: the votes of the partition with quorum, or else of the largest one that responds, at their lowest in each step. In a split brain, they are those of the smaller side. Needed: the votes for quorum. Expected: the votes of the whole cluster. These two show their lowest value in a step in which they fall, and otherwise their highest. A gap means that no node reported its votes.",
    unit: "count",
    softMax: 4,
    axisWidth,
    lines: [
      { expr: enclosed("min", PRESENT_IN_STEP), legend: "Present", look: { colour: colours.neutral, style: "filled" } },
      { expr: enclosed("min", NEEDED_IN_STEP), legend: "Needed", look: { colour: colours.notable, style: "dashed" } },
      { expr: EXPECTED_IN_STEP, legend: "Expected", look: { colour: colours.text, style: "thin" } },
    ],
  });
}
