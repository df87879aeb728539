// The collapsed rows on configuration, exporters and receivers, in the dashboard of one cluster.
import { row, type Section } from "./dashboard.ts";
import { colours, zeroIsGood } from "./fields.ts";
import { silentCases } from "./node-states.ts";
import { type Case, firstState, statesIn } from "./parts.ts";
import { counted, THIS_CLUSTER, ofEachNode, ofPeers } from "./queries.ts";
import { table } from "./tables.ts";

const HASH = `corosync_config_hash{${THIS_CLUSTER}}`;
const PRESENT = `votequorum_total_votes{${THIS_CLUSTER}}`;
const OWN_VOTES = ofPeers(`votequorum_node_votes{${THIS_CLUSTER}}`);

const EXPORTERS = `votequorum_up{${THIS_CLUSTER}}`;

const NO_RESPONSE = { value: 3, text: "no response", colour: colours.down };

/** Every row needs a value, so that the table can be sorted. */
const differences: readonly Case[] = [
  {
    state: { value: 0, text: "rejected reload", colour: colours.warning },
    when: "it still runs with its old configuration.",
    condition: `corosync_reload_failed{${THIS_CLUSTER}} == 1`,
  },
  {
    state: { value: 1, text: "fingerprint", colour: colours.warning },
    when: "its fingerprint is not the median, which is that of most nodes if they agree.",
    condition: `${HASH} != scalar(quantile(0.5, ${HASH}))`,
  },
  {
    state: { value: 2, text: "fewer votes", colour: colours.warning },
    when: "it is in a smaller partition than other nodes.",
    condition: `${PRESENT} < scalar(max(${PRESENT}))`,
  },
  {
    state: { value: 4, text: "nothing", colour: colours.transparent },
    when: "it reports its votes.",
    condition: PRESENT,
  },
  ...silentCases(NO_RESPONSE, NO_RESPONSE, 5),
];

const configuration = table({
  id: 20,
  title: "Votes and configuration of each node",
  description:
    "Fewer votes: it is in a smaller partition than other nodes. MTU: the smallest payload that any of the node's links can carry. All nodes have the same fingerprint if config_version, node list and expected votes are equal.",
  by: "node_name",
  columns: [
    { heading: "Node", label: "node_name", width: 170, isShortened: true },
    {
      heading: "Differs by",
      expr: firstState("node_name", differences),
      states: statesIn(differences),
      width: 130,
    },
    { heading: "Own votes", expr: OWN_VOTES },
    ofEachNode("Needed", "votequorum_quorum_votes"),
    ofEachNode("Expected", "votequorum_expected_votes"),
    { ...ofEachNode("Token timeout", "corosync_totem_token_timeout_seconds"), unit: "s" },
    { heading: "MTU", expr: `min by (node_name) (corosync_knet_link_mtu_bytes{${THIS_CLUSTER}})` },
    ofEachNode("Config version", "corosync_config_version"),
    { ...ofEachNode("Fingerprint", "corosync_config_hash"), width: 160 },
    {
      ...ofEachNode("Waits for all", "corosync_wait_for_all_status"),
      states: [
        { value: 0, text: "no", colour: colours.transparent },
        { value: 1, text: "yes", colour: colours.warning },
      ],
    },
  ],
  sortBy: "Differs by",
});

const UNREACHABLE = { value: -1, text: "unreachable exporter", colour: colours.down };

const exporterCases: readonly Case[] = [
  {
    state: { value: 0, text: "down", colour: colours.unresponsive },
    when: "the exporter cannot read corosync.",
    condition: `${EXPORTERS} == 0`,
  },
  {
    state: { value: 1, text: "responding", colour: colours.transparent },
    when: "the exporter can read corosync.",
    condition: `${EXPORTERS} == 1`,
  },
  ...silentCases(UNREACHABLE, UNREACHABLE, 2),
];

const unobserved = counted("Not monitored", "votequorum_unobserved_seconds_total");

const exporters = table({
  id: 22,
  title: "Exporter of each node",
  description:
    "Down: corosync is stopped, hangs or refuses the exporter. Not monitored: how long corosync was not responding or the exporter was not running. Missed alerts: quorum losses that ended before any Alertmanager accepted the alert.",
  by: "node_name",
  columns: [
    { heading: "Node", label: "node_name", width: 170, isShortened: true },
    {
      heading: "Corosync",
      expr: firstState("node_name", exporterCases),
      states: statesIn(exporterCases),
    },
    // An exporter adds the time of its absence when it is back. Until then, its row would say "0 s".
    {
      ...unobserved,
      expr: `${unobserved.expr} and on (node_name) ${EXPORTERS}`,
      unit: "s",
    },
    counted("Missed alerts", "votequorum_alerts_missed_total"),
    counted("Journal errors", "votequorum_journal_errors_total"),
    {
      heading: "Version",
      label: "version",
      expr: `max by (node_name, version) (votequorum_exporter_build_info{${THIS_CLUSTER}})`,
    },
  ],
  sortBy: "Corosync",
});

const alertmanagers = table({
  id: 23,
  title: "Alertmanagers",
  description: "The Alertmanagers that the nodes send alerts to. Click one to see its alerts.",
  columns: [
    {
      heading: "Alertmanager",
      label: "alertmanager",
      link: { title: "Open Alertmanager", url: "${__value.text:raw}/#/alerts" },
    },
    {
      heading: "Nodes that cannot reach it",
      expr: `sum by (alertmanager) (max by (alertmanager, node_name) (votequorum_alerts_pending{${THIS_CLUSTER}}))`,
      thresholds: zeroIsGood,
    },
  ],
  sortBy: "Nodes that cannot reach it",
  isDescending: true,
  noValue: "None reported",
});

const otherReceivers = table({
  id: 24,
  title: "Other receivers",
  description: "Each is listed once a node has sent a request to it.",
  columns: [
    { heading: "Receiver", label: "receiver" },
    { heading: "Kind", label: "kind" },
    {
      heading: "Nodes that cannot reach it",
      expr: `sum by (kind, receiver) (1 - min by (kind, receiver, node_name) (votequorum_receiver_healthy{${THIS_CLUSTER}, kind!="alertmanager"}))`,
      thresholds: zeroIsGood,
    },
  ],
  sortBy: "Nodes that cannot reach it",
  isDescending: true,
  noValue: "None reported",
});

export const setupSections: readonly Section[] = [
  { id: 19, title: "Configuration", rows: [row(7, { panel: configuration, width: 24 })] },
  {
    id: 21,
    title: "Exporters and receivers",
    rows: [
      row(7, { panel: exporters, width: 24 }),
      row(5, { panel: alertmanagers, width: 12 }, { panel: otherReceivers, width: 12 }),
    ],
  },
];
