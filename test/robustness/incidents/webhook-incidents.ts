// What a webhook gets in each incident of docs/alerting/alerts.md. test/alerting/delivery/incidents.slow.test.ts also plays them in
// simulated time.
import type { Notification } from "../../../lab/monitoring.ts";

export interface WebhookIncident {
  readonly name: string;
  readonly what: string;
  readonly nodes: number;
  readonly mode?: "two_node" | "qdevice" | "udpu";
  readonly steps: readonly string[];
  /** As `lineOf` writes them, in any order. */
  readonly expected: readonly string[];
}

export function lineOf({ status, alerts }: Pick<Notification, "status" | "alerts">): string {
  const { alertname, node_name, peer_name } = alerts[0]?.labels ?? {};
  return `${node_name}: ${status} ${alertname} ${peer_name ?? ""}`.trim();
}

function from(senders: readonly number[], message: string): readonly string[] {
  return senders.map((nodeId) => `node${nodeId}: ${message}`);
}

function firedAndResolved(senders: readonly number[], alert: string): readonly string[] {
  return [...from(senders, `firing ${alert}`), ...from(senders, `resolved ${alert}`)];
}

const LOST = "CorosyncQuorumLost";
const VANISHED = "CorosyncPeerVanished";
const RESET = "firing CorosyncNodeReset";
const UNTIL_RESOLVED = "wait 45";
const UNTIL_RETRIED = "wait 45";

export const webhookIncidents: readonly WebhookIncident[] = [
  {
    name: "webhook-isolated",
    what: "a node loses quorum",
    nodes: 5,
    steps: ["cut 5", "wait 15", "heal 5", UNTIL_RESOLVED],
    expected: [...firedAndResolved([5], LOST), ...firedAndResolved([1, 2], `${VANISHED} node5`)],
  },
  {
    name: "webhook-partition",
    what: "three of seven nodes lose quorum",
    nodes: 7,
    steps: ["split 5 6 7", "wait 20", "heal 5 6 7", UNTIL_RESOLVED],
    expected: [...firedAndResolved([5, 6], LOST), ...firedAndResolved([1, 2], `${VANISHED} node5, node6, node7`)],
  },
  {
    name: "webhook-reset",
    what: "a node loses power and comes back, while one exporter is dead and another one restarts",
    nodes: 5,
    steps: ["kill-exporter 1", "off 5", "wait 15", "restart 2", "wait 5", "boot 5", UNTIL_RESOLVED],
    expected: [...firedAndResolved([2], `${VANISHED} node5`), ...from([5], RESET)],
  },
  {
    name: "webhook-fenced",
    what: "a node is cut off, then fenced",
    nodes: 3,
    steps: ["cut 1", "wait 15", "off 1", "wait 5", "boot 1", UNTIL_RESOLVED],
    expected: [...firedAndResolved([1], LOST), ...firedAndResolved([2, 3], `${VANISHED} node1`), ...from([1], RESET)],
  },
  {
    name: "webhook-unplugged",
    what: "a node loses all its networks, then is fenced",
    nodes: 3,
    steps: ["unplug 1", "wait 15", "off 1", "wait 5", "boot 1", UNTIL_RESOLVED],
    expected: [...firedAndResolved([2, 3], `${VANISHED} node1`), ...from([1], RESET)],
  },
  {
    name: "webhook-two-node",
    what: "two nodes with two_node are split",
    nodes: 2,
    mode: "two_node",
    steps: ["cut 2", "wait 15", "heal 2", UNTIL_RESOLVED],
    expected: [...firedAndResolved([1], `${VANISHED} node2`), ...firedAndResolved([2], `${VANISHED} node1`)],
  },
  {
    name: "webhook-stuck",
    what: "membership is stuck",
    nodes: 5,
    mode: "udpu",
    steps: ["block", "wait 45", "unblock", "wait 20", UNTIL_RESOLVED],
    expected: firedAndResolved([1, 2], "CorosyncMembershipStuck"),
  },
  {
    name: "webhook-shutdown",
    what: "a node is shut down for 10 minutes",
    nodes: 4,
    steps: ["shutdown 4", "wait 300", "restart 1", "wait 315", "boot 4", UNTIL_RESOLVED],
    expected: firedAndResolved([1, 2], "CorosyncNodeLost node4"),
  },
  {
    name: "webhook-two-off",
    what: "two nodes lose power; one comes back, and is later shut down for 10 minutes",
    nodes: 5,
    steps: [
      "off 4 5",
      "wait 15",
      "boot 4",
      "wait 15",
      "shutdown 4",
      "wait 300",
      "restart 1",
      "wait 315",
      "boot 5",
      UNTIL_RESOLVED,
    ],
    expected: [
      ...firedAndResolved([1, 2], `${VANISHED} node4, node5`),
      ...from([4, 5], RESET),
      ...from([1, 2], "firing CorosyncNodeLost node4"),
    ],
  },
  {
    name: "webhook-qnetd",
    what: "the quorum device does not vote for 10 minutes",
    nodes: 2,
    mode: "qdevice",
    steps: ["kill qnetd", "wait 630", "start qnetd", "wait 15", UNTIL_RESOLVED],
    expected: firedAndResolved([1, 2], "CorosyncQdeviceNotVoting"),
  },
  {
    name: "webhook-rolling",
    what: "nodes are rebooted, then upgraded, in turn",
    nodes: 3,
    steps: [
      ...[1, 2, 3].flatMap((id) => [`shutdown ${id}`, "wait 10", `boot ${id}`, "wait 10"]),
      ...[1, 2, 3].flatMap((id) => [`stop ${id}`, `start ${id}`, `restart ${id}`, "wait 10"]),
      UNTIL_RESOLVED,
    ],
    expected: [],
  },
  {
    name: "webhook-flapping",
    what: "a node flaps for 2 minutes",
    nodes: 3,
    steps: [...Array.from({ length: 6 }, () => ["cut 3", "wait 10", "heal 3", "wait 10"]).flat(), UNTIL_RESOLVED],
    expected: [...firedAndResolved([3], LOST), ...firedAndResolved([1, 2], `${VANISHED} node3`)],
  },
  {
    name: "webhook-down",
    what: "the receiver is down during the whole incident",
    nodes: 3,
    steps: ["receiver down", "cut 3", "wait 15", "heal 3", UNTIL_RESOLVED, "restart 1", "receiver up", UNTIL_RETRIED],
    expected: from([1, 2], `resolved ${VANISHED} node3`),
  },
  {
    name: "webhook-network",
    what: "the whole cluster loses its network",
    nodes: 3,
    steps: ["unplug 1 2 3", "wait 70"],
    expected: [],
  },
  {
    name: "webhook-power",
    what: "the whole cluster loses power, and comes back",
    nodes: 3,
    steps: ["off 1 2 3", "wait 70", "boot 1 2 3", UNTIL_RESOLVED],
    expected: from([1, 2, 3], RESET),
  },
  {
    name: "webhook-boots-alone",
    what: "the whole cluster loses power, and one node is back long before the others",
    nodes: 3,
    steps: ["off 1 2 3", "wait 5", "boot 1", "wait 150", "boot 2 3", UNTIL_RESOLVED],
    expected: [...from([1, 2, 3], RESET), ...firedAndResolved([1], LOST)],
  },
  {
    name: "webhook-crashes",
    what: "corosync crashes on all nodes",
    nodes: 3,
    steps: ["kill 1 2 3", "wait 160", "start 1 2 3", "wait 10", UNTIL_RESOLVED],
    expected: firedAndResolved([1, 2, 3], LOST),
  },
  {
    name: "webhook-stopped",
    what: "corosync is stopped on one node for 4 minutes",
    nodes: 3,
    steps: ["stop 1", "wait 240", "start 1", UNTIL_RESOLVED],
    expected: [],
  },
];
