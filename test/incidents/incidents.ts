// Incidents with the expected notifications. Steps are commands of the lab, and:
//   wait SECONDS
//   lost N    wait until node N has no quorum; the time to a page starts here
import { END_AFTER_MS } from "../../src/alerting/alert.ts";

export interface Incident {
  readonly name: string;
  readonly what: string;
  /** Default 5. */
  readonly nodes?: number;
  readonly qdevice?: true;
  /** Two corosync networks instead of one. */
  readonly twoRings?: true;
  /** Default 2. */
  readonly alertmanagers?: 1 | 3;
  readonly steps: readonly string[];
  /** Number of firing notifications, or minimum and maximum. */
  readonly pages: number | readonly [number, number];
  readonly tickets: number | readonly [number, number];
  /** Number of resolved notifications, if relevant. */
  readonly resolved?: number | readonly [number, number];
  /** Maximum seconds from `lost`, or from the first step, to each page. */
  readonly within?: readonly number[];
  /** Exactly the nodes in the first page. */
  readonly names?: readonly string[];
}

// Alertmanager notifies within group_interval.
const untilResolved = `wait ${END_AFTER_MS / 1000 + 90}`;

const restart = ["kill alertmanagers", "wait 3", "start alertmanagers"];

/** The ticket about a reset has a long group_wait. */
const untilTicket = "wait 390";

const fiveNodes = [1, 2, 3, 4, 5];

export const incidents: readonly Incident[] = [
  {
    name: "isolated",
    what: "one node isolated 60 s, healed",
    steps: ["cut 1", "lost 1", "wait 60", "heal 1", untilResolved],
    pages: 1,
    within: [10],
    resolved: 1,
    tickets: 0,
    names: ["node1"],
  },
  {
    name: "partition",
    what: "partition 3|2 for 5 min",
    steps: ["split 4 5", "lost 4", "wait 300", "heal 4 5", untilResolved],
    pages: 1,
    within: [10],
    resolved: 1,
    tickets: 0,
    names: ["node4", "node5"],
  },
  {
    name: "two-off",
    what: "two nodes lose power at once",
    steps: ["off 4 5", "wait 780"],
    pages: 1,
    within: [180],
    tickets: 1,
  },
  {
    name: "fenced",
    what: "one node isolated, powered off by its watchdog 2 s later, back after 4 min",
    steps: [
      ...["cut 1", "lost 1", "wait 2", "off 1", "wait 240"],
      ...["boot 1", untilTicket],
    ],
    pages: 1,
    within: [10],
    resolved: 1,
    tickets: 1,
  },
  {
    name: "fenced-for-long",
    what: "the same, back after 13 min",
    steps: [
      ...["cut 1", "lost 1", "wait 2", "off 1", "wait 780"],
      ...["boot 1", untilTicket],
    ],
    pages: 1,
    within: [10],
    resolved: 1,
    tickets: 2,
  },
  {
    name: "fenced-unreachable",
    what: "the same, and it cannot reach Alertmanager",
    steps: [
      ...["unplug 1", "lost 1", "wait 2", "off 1", "wait 780"],
      ...["boot 1", untilTicket],
    ],
    pages: 0,
    tickets: 2,
  },
  {
    name: "one-off",
    what: "one node loses power",
    steps: ["off 1", "wait 780"],
    pages: 0,
    tickets: 1,
  },
  {
    name: "one-reset",
    what: "one node loses power, back after 2 min",
    steps: ["off 1", "wait 120", "boot 1", untilTicket],
    pages: 0,
    tickets: 1,
  },
  {
    name: "rolling-reboot",
    what: "every node rebooted in turn, 75 s each",
    steps: [...fiveNodes.flatMap((node) => reboot(node, 75)), "wait 120"],
    pages: 0,
    tickets: 0,
  },
  {
    name: "rolling-reboot-3",
    what: "every node of 3 rebooted in turn, 4 min each",
    nodes: 3,
    steps: [...[1, 2, 3].flatMap((node) => reboot(node, 240)), "wait 120"],
    pages: 0,
    tickets: 0,
  },
  {
    name: "rolling-restart",
    what: "corosync restarted in turn",
    steps: [
      ...fiveNodes.flatMap((node) => {
        return [`stop ${node}`, "wait 2", `start ${node}`, "wait 20"];
      }),
      "wait 120",
    ],
    pages: 0,
    tickets: 0,
  },
  {
    name: "maintenance",
    what: "one node down for 15 min of maintenance",
    steps: ["shutdown 1", "wait 900", "boot 1", "wait 120"],
    pages: 0,
    tickets: 1,
  },
  {
    name: "qnetd",
    what: "qnetd dead",
    nodes: 4,
    qdevice: true,
    steps: ["kill qnetd", "wait 780"],
    pages: 0,
    tickets: 1,
  },
  {
    name: "qnetd-and-node",
    what: "qnetd dead and a node dead, no margin left",
    nodes: 4,
    qdevice: true,
    steps: ["kill qnetd", "wait 30", "off 4", "wait 240"],
    pages: 1,
    tickets: 0,
  },
  {
    name: "switch",
    what: "the whole switch dead for 5 min",
    steps: [
      ...["cut 1 2 3 4 5", "lost 1", "wait 300", "heal 1 2 3 4 5"],
      ...["wait 180"],
    ],
    pages: 2,
    within: [10, 180],
    tickets: 0,
  },
  {
    name: "node-flapping",
    what: "one node flapping, 10 s down, 10 s up, 2 min",
    steps: [...flapping("1"), untilResolved],
    pages: [1, 2],
    tickets: [0, 1],
  },
  {
    name: "switch-flapping",
    what: "the whole switch flapping, 10 s down, 10 s up, 2 min",
    steps: [...flapping("1 2 3 4 5"), untilResolved],
    pages: [1, 2],
    tickets: [0, 1],
  },
  {
    name: "power",
    what: "the whole cluster loses power, and its cold start",
    steps: ["off 1 2 3 4 5", "wait 300", "boot 1 2 3 4 5", "wait 480"],
    pages: 1,
    within: [180],
    resolved: 1,
    tickets: 1,
  },
  {
    name: "prometheus-down",
    what: "Prometheus down while a node is isolated",
    steps: [
      ...["kill prometheus", "cut 1", "lost 1", "wait 60", "heal 1"],
      ...[untilResolved],
    ],
    pages: 1,
    within: [10],
    resolved: 1,
    tickets: 0,
  },
  {
    name: "alertmanager-down",
    what: "Alertmanager down for 3 min while a node is isolated and healed",
    steps: [
      ...["kill alertmanagers", "cut 1", "lost 1", "wait 60", "heal 1"],
      ...["wait 120", "start alertmanagers", "wait 240"],
    ],
    pages: [0, 1],
    tickets: [0, 1],
  },
  {
    name: "again",
    what: "the same node loses quorum again 80 s after the first loss ended, for 2 min",
    steps: [
      ...["cut 1", "lost 1", "wait 30", "heal 1", "wait 80"],
      ...["cut 1", "lost 1", "wait 120", "heal 1", untilResolved],
    ],
    pages: 2,
    within: [10, 20],
    tickets: 0,
  },
  {
    name: "fenced-and-restart",
    what: "a node is fenced, and Alertmanager is restarted while it is off",
    nodes: 3,
    alertmanagers: 1,
    steps: [
      ...["cut 1", "lost 1", "wait 10", "off 1", "wait 30"],
      ...["stop alertmanagers", "start alertmanagers", "wait 30"],
      ...["boot 1", untilTicket],
    ],
    pages: 1,
    resolved: 1,
    tickets: 1,
  },
  killed("before-page", "before the page", [
    ...["wait 2", ...restart, "wait 90", "heal 1"],
  ]),
  killed("while-open", "while the page is open", [
    ...["wait 45", ...restart, "wait 45", "heal 1"],
  ]),
  killed("before-end", "just before the end", [
    ...["wait 60", "heal 1", "wait 28", ...restart],
  ]),
  killed("after-end", "just after the end", [
    ...["wait 60", "heal 1", "wait 35", ...restart],
  ]),
  killed("minute-later", "a minute after the end", [
    ...["wait 60", "heal 1", "wait 95", ...restart],
  ]),
  {
    name: "three-alertmanagers",
    what: "eight incidents with three Alertmanagers",
    nodes: 3,
    alertmanagers: 3,
    steps: [1, 2, 3, 1, 2, 3, 1, 2].flatMap((node, index) => [
      ...[`cut ${node}`, `lost ${node}`, `wait ${35 + 5 * index}`],
      ...[`heal ${node}`, "wait 130"],
    ]),
    pages: 8,
    resolved: 8,
    tickets: 0,
  },
  {
    name: "no-path",
    what: "two nodes cannot reach each other, a third one reaches both: memberships form without end",
    nodes: 3,
    steps: [
      "on 1 ip route add blackhole 10.0.0.3/32",
      "on 3 ip route add blackhole 10.0.0.1/32",
      "wait 120",
      "on 1 ip route del blackhole 10.0.0.3/32",
      "on 3 ip route del blackhole 10.0.0.1/32",
      untilResolved,
    ],
    // The node that is left alone loses quorum.
    pages: [1, 2],
    within: [60],
    resolved: [1, 2],
    tickets: 0,
  },
  {
    name: "link-flapping",
    what: "one of two links goes down for 2 s again and again",
    twoRings: true,
    steps: [...flappingLink("ring1", 20, { down: 2, up: 13 }), "wait 120"],
    pages: 0,
    tickets: 1,
  },
  {
    name: "only-link-flapping",
    what: "the only link of a node goes down for half a second again and again",
    steps: [...flappingLink("ring0", 20, { down: 0.4, up: 15 }), "wait 120"],
    pages: 0,
    tickets: 1,
  },
];

function reboot(node: number, seconds: number): readonly string[] {
  return [`shutdown ${node}`, `wait ${seconds}`, `boot ${node}`, "wait 30"];
}

/** One node loses quorum, and the only Alertmanager is killed and started again. */
function killed(
  name: string,
  when: string,
  steps: readonly string[],
): Incident {
  return {
    name: `killed-${name}`,
    what: `Alertmanager killed and started again ${when}`,
    nodes: 3,
    alertmanagers: 1,
    steps: ["cut 1", "lost 1", ...steps, untilResolved],
    pages: 1,
    resolved: 1,
    tickets: 0,
  };
}

export function flappingLink(
  network: "ring0" | "ring1",
  times: number,
  { down, up }: Readonly<Record<"down" | "up", number>>,
): readonly string[] {
  return Array.from({ length: times }, () => [
    ...[`on 2 ip link set ${network} down`, `wait ${down}`],
    ...[`on 2 ip link set ${network} up`, `wait ${up}`],
  ]).flat();
}

function flapping(nodes: string): readonly string[] {
  return Array.from({ length: 6 }, () => [
    ...[`cut ${nodes}`, "wait 10", `heal ${nodes}`, "wait 10"],
  ]).flat();
}
