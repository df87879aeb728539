// The collapsed rows on partitions, links and the quorum device, in the dashboard of one cluster.
import { row, type Section } from "./dashboard.ts";
import { latency, packetLoss, tokenHeadroom } from "./early-signs.ts";
import { colours, zeroIsGood } from "./fields.ts";
import { CLUSTER } from "./cluster-states.ts";
import { NODE, OTHER_NODES, RECORDED_NODE_STATE } from "./node-states.ts";
import { timeline } from "./panels.ts";
import { type Case, enclosed, firstState, statesIn } from "./parts.ts";
import { counted, current, ofPeers, quorumLosses, THIS_CLUSTER } from "./queries.ts";
import { highestInStep, IN_ALL_STEPS, lowest, lowestInStep } from "./steps.ts";
import { matrix, table } from "./tables.ts";

const members = matrix({
  id: 10,
  title: "Who sees whom",
  description:
    "The members that each node sees now, which shows partitions. Nodes that see the fewest, and are seen by the fewest, come first. Unreachable nodes have no row.",
  expr: `max by (node_name, peer_name) (${current("votequorum_node_state", `${THIS_CLUSTER}, state="member"`)})`,
  rowLabel: "node_name",
  columnLabel: "peer_name",
  heading: "Seen by",
  states: [
    { value: 1, text: "member", colour: colours.transparent },
    { value: 0, text: "missing", colour: colours.warning },
  ],
});

/** With the row of the other links, 32 rows fit the panel. */
const MAX_LINKS = 31;

const CONNECTED = `corosync_knet_link_connected{${THIS_CLUSTER}}`;
const ALWAYS_CONNECTED = lowestInStep("corosync_knet_link_connected");

/** The nodes are scraped at different times. Counting from a minute before the step lets them agree. */
const WENT_DOWN = `${highestInStep("corosync_knet_link_down_total")}\n  > corosync_knet_link_down_total{${THIS_CLUSTER}} offset 1m`;

/** Adds the label `path`, which names a row. */
function withPath(expr: string): string {
  return `label_join(${expr}, "path", " link ", "peer_name", "link")`;
}

const linkCases: readonly Case[] = [
  {
    state: { value: 0, text: "Down", colour: colours.down },
    when: "every other node has counted an outage of this link, or reports it as disconnected.",
    condition: `${enclosed("max by (peer_name, link)", `0 * (${WENT_DOWN})\nor ${ALWAYS_CONNECTED}\nor ${CONNECTED}`)} == 0`,
  },
  {
    state: { value: 1, text: "Partly down", colour: colours.warning },
    when: "a node does not reach it, although that node reaches others over this link.",
    condition: `${ALWAYS_CONNECTED} == 0\nand on (node_name, link) ${ALWAYS_CONNECTED} == 1`,
  },
  {
    state: { value: 2, text: "Up", colour: colours.good },
    when: "a node reaches it.",
    condition: `${lowest("corosync_knet_link_connected")} == 1`,
  },
];

const links = timeline({
  id: 13,
  title: "Links to each node",
  description: `Whether the other nodes can reach a node over each link, at the worst time in each step. A gap in all rows means that no node responded. The ${MAX_LINKS} links with the most faults have a row of their own.`,
  expr: withPath(`(
${firstState("peer_name, link", linkCases)}
)
# If the cluster was unresponsive in a step, nobody knows that a link stayed up.
unless on () ${highestInStep("cluster:votequorum_state:code")} == ${CLUSTER.unresponsive.value}`),
  by: "path",
  states: statesIn(linkCases),
  maxRows: MAX_LINKS,
  rank: withPath(`-avg by (peer_name, link) (avg_over_time(${CONNECTED}${IN_ALL_STEPS}))`),
  others: { name: "…other links", worst: "min" },
  noValue: "Unknown: no node reports a link. That needs knet, its statistics and a second node",
  // Each step needs a scrape of every node.
  minStep: "1m",
});

const deviceCases: readonly Case[] = [
  {
    state: { value: 0, text: "Stopped", colour: colours.down },
    when: "corosync-qdevice has not registered with corosync.",
    condition: `${lowestInStep("votequorum_qdevice_registered")} == 0`,
  },
  {
    state: { value: 1, text: "Unresponsive", colour: colours.unresponsive },
    when: "corosync does not hear from corosync-qdevice.",
    condition: `${lowestInStep("votequorum_qdevice_alive")} == 0`,
  },
  {
    state: { value: 2, text: "No vote", colour: colours.warning },
    when: "the device does not vote for this node.",
    condition: `${lowestInStep("votequorum_qdevice_cast_vote")} == 0`,
  },
  {
    state: { value: 2.5, text: "No data", colour: colours.noData },
    when: "the full rules have recorded a state in which the node reports nothing about quorum.",
    condition: `${highestInStep(RECORDED_NODE_STATE)} > ${NODE.quorum.value} != ${NODE.forced.value} < ${NODE.noQuorum.value}`,
  },
  {
    state: { value: 3, text: "Voting", colour: colours.good },
    when: "the device votes for this node.",
    condition: `${lowestInStep("votequorum_qdevice_cast_vote")} == 1`,
  },
];

const MAX_DEVICE_ROWS = 8;

const DEVICE_CONFIGURED = `corosync_qdevice_configured{${THIS_CLUSTER}}`;

const quorumDevice = timeline({
  id: 18,
  title: "Vote of the quorum device",
  description: `Whether each node has the quorum device's vote, at the worst time in each step. No vote: the device votes for another partition, or cannot reach its server. Stopped: corosync-qdevice is not running, or has not registered. The ${MAX_DEVICE_ROWS} nodes with the most faults have a row of their own.`,
  expr: `(
${firstState("node_name", deviceCases)}
)
# Only a node that has a quorum device in its configuration gets a row.
and on (node_name) last_over_time(${DEVICE_CONFIGURED}[$__range]) == 1`,
  by: "node_name",
  states: statesIn(deviceCases),
  maxRows: MAX_DEVICE_ROWS,
  rank: `-avg by (node_name) (avg_over_time(votequorum_qdevice_cast_vote{${THIS_CLUSTER}}${IN_ALL_STEPS}))`,
  others: { name: OTHER_NODES, worst: "min" },
  noValue: "None reported: no quorum device is configured, or there is no data",
});

const LEAVES = `votequorum_node_leaves_total{${THIS_CLUSTER}}`;

/** Every row needs a value, so that the table can be sorted. A member without an exporter counts no losses. */
const UNCOUNTED = -1;

const failures = table({
  id: 11,
  title: "What happened to each node",
  description:
    "Counted in the selected time range, while corosync ran and the node was scraped. Token lost, no consensus: a node or the network failed, or the network is slow. Not scheduled: corosync got no CPU time for most of a token timeout, because the host was overloaded, swapping or migrated.",
  by: "node_name",
  columns: [
    { heading: "Node", label: "node_name", width: 170, isShortened: true },
    {
      heading: "Quorum lost",
      expr: `max by (node_name) (${quorumLosses(THIS_CLUSTER)})\nor ${UNCOUNTED} + 0 * ${ofPeers(`last_over_time(${LEAVES}[$__range])`)}`,
      states: [{ value: UNCOUNTED, text: "Unknown", colour: colours.text }],
      thresholds: zeroIsGood,
    },
    { ...counted("Without quorum", "votequorum_inquorate_seconds_total"), unit: "s" },
    counted("Token lost", "corosync_totem_token_losses_total"),
    counted("No consensus", "corosync_totem_consensus_timeouts_total"),
    counted("Retransmits", "corosync_totem_retransmits_total"),
    counted("Link lost", "corosync_knet_link_down_total"),
    counted("Not scheduled", "corosync_scheduling_pauses_total"),
  ],
  sortBy: "Quorum lost",
  isDescending: true,
});

export const networkSections: readonly Section[] = [
  {
    id: 9,
    title: "Partitions and failures",
    rows: [row(7, { panel: members, width: 24 }), row(7, { panel: failures, width: 24 })],
  },
  {
    id: 12,
    title: "Links and early warnings",
    rows: [
      row(13, { panel: links, width: 24 }),
      row(9, { panel: tokenHeadroom, width: 8 }, { panel: packetLoss, width: 8 }, { panel: latency, width: 8 }),
    ],
  },
  { id: 17, title: "Quorum device", rows: [row(6, { panel: quorumDevice, width: 24 })] },
];
