// The collapsed rows on partitions, links and the quorum device, in the dashboard of one cluster.
import { row, type Section } from "./dashboard.ts";
import { latency, packetLoss, tokenHeadroom } from "./early-signs.ts";
import { colours } from "./fields.ts";
import { timeline } from "./panels.ts";
import { count, counted, current, KNOWN_NODES, ofPeers, THIS_CLUSTER } from "./queries.ts";
import { CLUSTER, NODE, WORST_RECORDED_IN_STEP } from "./states.ts";
import { highestInStep, IN_ALL_STEPS, IN_RANGE, lowestInStep } from "./steps.ts";
import { matrix, table } from "./tables.ts";

const members = matrix({
  title: "Who sees whom",
  description:
    "The members that each node sees now, which shows partitions. Nodes that see the fewest, and are seen by the fewest, come first. Unreachable nodes have no row.",
  expr: `max by (node_name, peer_name) (${current("votequorum_node_state", `${THIS_CLUSTER}, state="member"`)})`,
  rowLabel: "node_name",
  columnLabel: "peer_name",
  heading: "Seen by",
  states: [
    { value: 1, text: "member", colour: colours.transparent },
    { value: 0, text: "missing", colour: colours.bad },
  ],
});

const HAS_RESPONDED = `max_over_time(votequorum_up{${THIS_CLUSTER}}${IN_RANGE}) == 1`;

const LINK = { down: 0, partlyDown: 1, up: 2, unavailable: 3, unknown: 4 } as const;
/** With the row of the other links, 32 rows fit the panel. */
const MAX_LINKS = 31;

const CONNECTED = `corosync_knet_link_connected{${THIS_CLUSTER}}`;
const ALWAYS_CONNECTED = lowestInStep("corosync_knet_link_connected");

/** The nodes are scraped at different times. Counting from a minute before the step lets them agree. */
const WENT_DOWN = `${highestInStep("corosync_knet_link_down_total")} > corosync_knet_link_down_total{${THIS_CLUSTER}} offset 1m`;

// A node that reaches nobody over a link says nothing about the others. In a step in which the cluster was unresponsive,
// nobody knows that a link stayed up.
const links = timeline({
  title: "Links to each node",
  description: `Whether the other nodes can reach a node over each link, at the worst time in each step. A gap in all rows means that no node responded. The ${MAX_LINKS} links with the most faults have a row of their own.`,
  expr: `min by (peer_name, link) (
  ${LINK.up} * max by (peer_name, link) (0 * (${WENT_DOWN}) or ${ALWAYS_CONNECTED} or ${CONNECTED})
  or ${LINK.partlyDown} + (${ALWAYS_CONNECTED} == 0 and on (node_name, link) ${ALWAYS_CONNECTED} == 1)
) unless on () ${highestInStep("cluster:votequorum_state:code")} == ${CLUSTER.unresponsive}`,
  legend: "{{peer_name}} link {{link}}",
  states: [
    { value: LINK.up, text: "up", colour: colours.good },
    { value: LINK.partlyDown, text: "partly down", colour: colours.warning },
    { value: LINK.down, text: "DOWN", colour: colours.bad },
    {
      value: LINK.unavailable,
      text: "unavailable: needs knet, its statistics and a second node",
      colour: colours.neutral,
    },
    { value: LINK.unknown, text: "unknown: no node responds", colour: colours.unknown },
  ],
  by: "peer_name, link",
  maxRows: MAX_LINKS,
  rank: `-avg by (peer_name, link) (avg_over_time(${CONNECTED}${IN_ALL_STEPS}))`,
  others: { legend: "Other links", worst: "min" },
  whyEmpty: {
    legend: "All links",
    expr: `(${LINK.unavailable} * group(${HAS_RESPONDED}) or vector(${LINK.unknown}))
unless on () present_over_time(${CONNECTED}${IN_RANGE})`,
  },
  // Each step needs a scrape of every node.
  minStep: "1m",
});

/** A device has to be registered to be alive, and alive to vote. The lowest state of a step is shown. */
const DEVICE = { unregistered: 0, unresponsive: 1, noVote: 2, unknown: 2.5, voting: 3, none: 4 } as const;
const MAX_DEVICE_ROWS = 12;

const DEVICE_CONFIGURED = `corosync_qdevice_configured{${THIS_CLUSTER}}`;

const quorumDevice = timeline({
  title: "Vote of the quorum device",
  description: `Whether each node has the quorum device's vote, at the worst time in each step. No vote: the device votes for another partition, or cannot reach its server. Stopped: corosync-qdevice is not running, or has not registered. The ${MAX_DEVICE_ROWS} nodes with the most faults have a row of their own.`,
  expr: `min by (node_name) (
  ${lowestInStep("votequorum_qdevice_registered")}
  + ${lowestInStep("votequorum_qdevice_alive")}
  + ${lowestInStep("votequorum_qdevice_cast_vote")}
  or ${DEVICE.unknown} * sgn(${WORST_RECORDED_IN_STEP} > ${NODE.quorum} != ${NODE.forced} < ${NODE.noQuorum})
) and on (node_name) last_over_time(${DEVICE_CONFIGURED}[$__range]) == 1`,
  legend: "{{node_name}}",
  states: [
    { value: DEVICE.voting, text: "voting", colour: colours.good },
    { value: DEVICE.noVote, text: "no vote", colour: colours.warning },
    { value: DEVICE.unresponsive, text: "unresponsive", colour: colours.unresponsive },
    { value: DEVICE.unregistered, text: "stopped", colour: colours.bad },
    { value: DEVICE.none, text: "none configured", colour: colours.neutral },
    { value: DEVICE.unknown, text: "unknown: no response", colour: colours.unknown },
  ],
  by: "node_name",
  maxRows: MAX_DEVICE_ROWS,
  rank: `-avg by (node_name) (avg_over_time(votequorum_qdevice_cast_vote{${THIS_CLUSTER}}${IN_ALL_STEPS}))`,
  others: { legend: "Other nodes", worst: "min" },
  whyEmpty: {
    legend: "All nodes",
    expr: `(${DEVICE.none} * group(present_over_time(${DEVICE_CONFIGURED}${IN_RANGE})) or vector(${DEVICE.unknown}))
unless on () max_over_time(${DEVICE_CONFIGURED}${IN_RANGE}) == 1`,
  },
});

const LEAVES = `increase(votequorum_node_leaves_total{${THIS_CLUSTER}}[$__range])`;
const LEAVES_BY_PATH = `max by (node_name, peer_name) (${LEAVES})`;

/**
 * A node that is cut off sees all the others leave, so its own quorum losses are subtracted from what it saw. But a peer
 * that did not see it leave in return has really left, even if that cost quorum. The label_replace calls swap the names.
 */
const REAL_LEAVES = `round(clamp_min(
  ${LEAVES} - ignoring (peer_name, peer_id, to) group_left
    increase(votequorum_quorum_changes_total{${THIS_CLUSTER}, to="inquorate"}[$__range])
  or ${LEAVES}
  or ${LEAVES_BY_PATH} - ignoring (other) label_replace(label_replace(label_replace(${LEAVES_BY_PATH},
    "other", "$1", "node_name", "(.+)"), "node_name", "$1", "peer_name", "(.+)"), "peer_name", "$1", "other", "(.+)"),
  0
))`;

const failures = table({
  title: "What happened to each node",
  description:
    "Counted in the selected time range, while corosync ran and the node was scraped. Left: how often the node left, as seen by the others. It can be too low if a network failure cost every node its quorum. Token lost, no consensus: a node or the network failed, or the network is slow. Not scheduled: corosync got no CPU time for most of a token timeout, because the host was overloaded, swapping or migrated.",
  by: "node_name",
  columns: [
    { heading: "Node", label: "node_name" },
    { ...count, heading: "Left", expr: `${ofPeers(REAL_LEAVES)}\nor ${KNOWN_NODES} * 0` },
    counted("Quorum lost", "votequorum_quorum_changes_total", ', to="inquorate"'),
    { ...counted("Without quorum", "votequorum_inquorate_seconds_total"), unit: "s" },
    counted("Token lost", "corosync_totem_token_losses_total"),
    counted("No consensus", "corosync_totem_consensus_timeouts_total"),
    counted("Retransmits", "corosync_totem_retransmits_total"),
    counted("Link lost", "corosync_knet_link_down_total"),
    counted("Not scheduled", "corosync_scheduling_pauses_total"),
  ],
  sortBy: "Left",
  isDescending: true,
});

export const networkSections: readonly Section[] = [
  {
    title: "Partitions and failures",
    rows: [row(7, { panel: members, width: 24 }), row(7, { panel: failures, width: 24 })],
  },
  {
    title: "Links and early warnings",
    rows: [
      row(13, { panel: links, width: 24 }),
      row(9, { panel: tokenHeadroom, width: 8 }, { panel: packetLoss, width: 8 }, { panel: latency, width: 8 }),
    ],
  },
  { title: "Quorum device", rows: [row(9, { panel: quorumDevice, width: 24 })] },
];
