// The lower half of the dashboard of one cluster: configuration, exporters and receivers.
import { row, type Dashboard } from "./dashboard.ts";
import { colours, zeroIsGood } from "./fields.ts";
import { counted, THIS_CLUSTER, ofEachNode, ofPeers } from "./queries.ts";
import { table } from "./tables.ts";

const configuration = table({
  title: "Votes and configuration of each node",
  description:
    "Nodes in the same partition see the same votes. MTU: the smallest payload that any of the node's links can carry. All nodes have the same fingerprint if config_version, node list and expected votes are equal.",
  by: "node_name",
  columns: [
    { heading: "Node", label: "node_name" },
    {
      heading: "Own votes",
      expr: ofPeers(`votequorum_node_votes{${THIS_CLUSTER}}`),
    },
    ofEachNode("Present", "votequorum_total_votes"),
    ofEachNode("Needed", "votequorum_quorum_votes"),
    ofEachNode("Expected", "votequorum_expected_votes"),
    {
      ...ofEachNode("Token timeout", "corosync_totem_token_timeout_seconds"),
      unit: "s",
    },
    {
      heading: "MTU",
      expr: `min by (node_name) (corosync_knet_link_mtu_bytes{${THIS_CLUSTER}})`,
    },
    ofEachNode("Config version", "corosync_config_version"),
    { ...ofEachNode("Fingerprint", "corosync_config_hash"), width: 160 },
    {
      ...ofEachNode("Last reload", "corosync_reload_failed"),
      states: [
        { value: 0, text: "accepted", colour: colours.transparent },
        { value: 1, text: "rejected", colour: colours.warning },
      ],
    },
    {
      ...ofEachNode("Waits for all", "corosync_wait_for_all_status"),
      states: [
        { value: 0, text: "no", colour: colours.transparent },
        { value: 1, text: "yes", colour: colours.warning },
      ],
    },
  ],
  sortBy: "Node",
});

const exporters = table({
  title: "Exporter of each node",
  description:
    "Not monitored: how long corosync was not responding or the exporter was not running. Missed alerts: quorum losses that ended before any Alertmanager accepted the alert.",
  by: "node_name",
  columns: [
    { heading: "Node", label: "node_name" },
    {
      ...ofEachNode("Corosync", "votequorum_up"),
      states: [
        { value: 1, text: "responding", colour: colours.transparent },
        { value: 0, text: "not responding", colour: colours.unknown },
      ],
    },
    {
      ...counted("Not monitored", "votequorum_unobserved_seconds_total"),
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
  sortBy: "Node",
});

const alertmanagers = table({
  title: "Alertmanagers",
  description:
    "The Alertmanagers that the nodes send alerts to. Click one to see its alerts.",
  columns: [
    {
      heading: "Alertmanager",
      label: "alertmanager",
      link: { title: "Open Alertmanager", url: "${__value.text:raw}/#/alerts" },
    },
    {
      heading: "Nodes that cannot reach it",
      expr: `sum by (alertmanager) (votequorum_alerts_pending{${THIS_CLUSTER}})`,
      thresholds: zeroIsGood,
    },
  ],
  sortBy: "Alertmanager",
  noValue: "None reported",
});

const webhooks = table({
  title: "Webhooks and heartbeats",
  description: "Each is listed once a node has sent a request to it.",
  columns: [
    { heading: "Receiver", label: "receiver" },
    { heading: "Kind", label: "kind" },
    {
      heading: "Nodes that cannot reach it",
      expr: `sum by (kind, receiver) (1 - votequorum_receiver_healthy{${THIS_CLUSTER}, kind!="alertmanager"})`,
      thresholds: zeroIsGood,
    },
  ],
  sortBy: "Receiver",
  noValue: "None reported",
});

export const details: Dashboard["rows"] = [
  row(8, { panel: configuration, width: 24 }),
  row(8, { panel: alertmanagers, width: 12 }, { panel: webhooks, width: 12 }),
  row(8, { panel: exporters, width: 24 }),
];
