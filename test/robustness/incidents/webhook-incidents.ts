// What a webhook gets in each incident of docs/alerting/alerts.md. test/alerting/delivery/incidents.slow.test.ts also plays them in
// simulated time.
import type { Notification } from "../../../lab/monitoring.ts";
import { type Renumber, renumberingOf, renumberStep } from "./renumber.ts";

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

interface Row extends Omit<WebhookIncident, "expected"> {
  /** If true, no seed changes the nodes of the row. */
  readonly isAboutLowestId?: true;
  readonly expected: readonly ExpectedLines[];
}

type ExpectedLines = (idOf: Renumber) => readonly string[];

/** Of the nodes that see the same fault, the two with the lowest IDs report it. */
function from(witnesses: readonly number[], message: string, peers: readonly number[] = []): ExpectedLines {
  return (idOf) => {
    const namesOf = (nodes: readonly number[]) =>
      nodes
        .map(idOf)
        .sort((a, b) => a - b)
        .map((id) => `node${id}`);
    return namesOf(witnesses)
      .slice(0, 2)
      .map((sender) => `${sender}: ${message} ${namesOf(peers).join(", ")}`.trim());
  };
}

function firedAndResolved(
  witnesses: readonly number[],
  alert: string,
  peers?: readonly number[],
): readonly ExpectedLines[] {
  return [from(witnesses, `firing ${alert}`, peers), from(witnesses, `resolved ${alert}`, peers)];
}

function resetsOf(...nodes: readonly number[]): readonly ExpectedLines[] {
  return nodes.map((node) => from([node], "firing CorosyncNodeReset"));
}

const LOST = "CorosyncQuorumLost";
const VANISHED = "CorosyncPeerVanished";
const UNTIL_RESOLVED = "wait 45";
const UNTIL_RETRIED = "wait 45";

const rows: readonly Row[] = [
  {
    name: "webhook-isolated",
    what: "a node loses quorum",
    nodes: 5,
    steps: ["cut 5", "wait 15", "heal 5", UNTIL_RESOLVED],
    expected: [...firedAndResolved([5], LOST), ...firedAndResolved([1, 2, 3, 4], VANISHED, [5])],
  },
  {
    name: "webhook-partition",
    what: "three of seven nodes lose quorum",
    nodes: 7,
    steps: ["split 5 6 7", "wait 20", "heal 5 6 7", UNTIL_RESOLVED],
    expected: [...firedAndResolved([5, 6, 7], LOST), ...firedAndResolved([1, 2, 3, 4], VANISHED, [5, 6, 7])],
  },
  {
    name: "webhook-reset",
    what: "a node loses power and comes back, while one exporter is dead and another one restarts",
    nodes: 5,
    isAboutLowestId: true,
    steps: ["kill-exporter 1", "off 5", "wait 15", "restart 2", "wait 5", "boot 5", UNTIL_RESOLVED],
    expected: [...firedAndResolved([2], VANISHED, [5]), ...resetsOf(5)],
  },
  {
    name: "webhook-fenced",
    what: "a node is cut off, then fenced",
    nodes: 3,
    steps: ["cut 1", "wait 15", "off 1", "wait 5", "boot 1", UNTIL_RESOLVED],
    expected: [...firedAndResolved([1], LOST), ...firedAndResolved([2, 3], VANISHED, [1]), ...resetsOf(1)],
  },
  {
    name: "webhook-unplugged",
    what: "a node loses all its networks, then is fenced",
    nodes: 3,
    steps: ["unplug 1", "wait 15", "off 1", "wait 5", "boot 1", UNTIL_RESOLVED],
    expected: [...firedAndResolved([2, 3], VANISHED, [1]), ...resetsOf(1)],
  },
  {
    name: "webhook-two-node",
    what: "two nodes with two_node are split",
    nodes: 2,
    mode: "two_node",
    steps: ["cut 2", "wait 15", "heal 2", UNTIL_RESOLVED],
    expected: [...firedAndResolved([1], VANISHED, [2]), ...firedAndResolved([2], VANISHED, [1])],
  },
  {
    name: "webhook-stuck",
    what: "membership is stuck",
    nodes: 5,
    mode: "udpu",
    steps: ["block 1 5", "wait 45", "unblock 1 5", "wait 20", UNTIL_RESOLVED],
    expected: firedAndResolved([1, 2, 3, 4], "CorosyncMembershipStuck"),
  },
  {
    name: "webhook-shutdown",
    what: "a node is shut down for 10 minutes",
    nodes: 4,
    steps: ["shutdown 4", "wait 300", "restart 1", "wait 315", "boot 4", UNTIL_RESOLVED],
    expected: firedAndResolved([1, 2, 3], "CorosyncNodeLost", [4]),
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
      ...firedAndResolved([1, 2, 3], VANISHED, [4, 5]),
      ...resetsOf(4, 5),
      from([1, 2, 3], "firing CorosyncNodeLost", [4]),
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
    expected: [...firedAndResolved([3], LOST), ...firedAndResolved([1, 2], VANISHED, [3])],
  },
  {
    name: "webhook-down",
    what: "the receiver is down during the whole incident",
    nodes: 3,
    steps: ["receiver down", "cut 3", "wait 15", "heal 3", UNTIL_RESOLVED, "restart 1", "receiver up", UNTIL_RETRIED],
    expected: [
      from([1, 2], `resolved ${VANISHED}`, [3]),
      // A node leaves a loss that is over to the others only if both of the lowest IDs were on their side.
      (idOf) => (idOf(3) <= 2 ? from([3], `resolved ${LOST}`)(idOf) : []),
    ],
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
    expected: resetsOf(1, 2, 3),
  },
  {
    name: "webhook-boots-alone",
    what: "the whole cluster loses power, and one node is back long before the others",
    nodes: 3,
    steps: ["off 1 2 3", "wait 5", "boot 1", "wait 150", "boot 2 3", UNTIL_RESOLVED],
    expected: [...resetsOf(1, 2, 3), ...firedAndResolved([1], LOST)],
  },
  {
    name: "webhook-crashes",
    what: "corosync crashes on all nodes",
    nodes: 3,
    steps: ["kill 1 2 3", "wait 160", "start 1 2 3", "wait 10", UNTIL_RESOLVED],
    expected: [1, 2, 3].flatMap((node) => firedAndResolved([node], LOST)),
  },
  {
    name: "webhook-stopped",
    what: "corosync is stopped on one node for 4 minutes",
    nodes: 3,
    steps: ["stop 1", "wait 240", "start 1", UNTIL_RESOLVED],
    expected: [],
  },
];

export function webhookIncidentsFor(seed: number): readonly WebhookIncident[] {
  return rows.map(({ isAboutLowestId = false, ...row }) => {
    const idOf: Renumber = isAboutLowestId ? (written) => written : renumberingOf(row.name, row.nodes, seed);
    return {
      ...row,
      steps: row.steps.map((step) => renumberStep(step, idOf)),
      expected: row.expected.flatMap((lines) => lines(idOf)),
    };
  });
}

export const webhookIncidents = webhookIncidentsFor(1);
