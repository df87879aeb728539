// Incidents with the notifications that Alertmanager is expected to send. steps.ts lists the steps.
import type { ClusterOptions } from "../../../lab/cluster.ts";
import { PROFILES } from "../../../lab/profiles.ts";
import { RESOLVE_AFTER_MS } from "../../../src/alerting/rules/alert.ts";
import type { FindingCode } from "../../../src/state/health/table.ts";

/** An expected number of notifications. */
export type Count = number | { readonly min: number; readonly max: number };

export const DEFAULT_NODES = 5;

export interface Incident extends Expectation {
  readonly name: string;
  readonly what: string;
  /** Default: 5 nodes with the lab's short timers. */
  readonly cluster?: ClusterOptions;
  /** Default 2. */
  readonly alertmanagers?: 1 | 3;
  /** Commands for the nodes before corosync starts. */
  readonly setup?: readonly string[];
  readonly steps: readonly string[];
  /** What is different with the minimal rules. */
  readonly minimal?: Partial<Expectation>;
}

interface Expectation {
  /** Firing notifications. */
  readonly pages: Count;
  readonly tickets: Count;
  /** Resolved pages, if relevant. */
  readonly resolved?: Count;
  /** Maximum seconds from `lost`, or from the first step, to each page. */
  readonly within?: readonly number[];
  /** Exactly the nodes in the first page. */
  readonly names?: readonly string[];
  /** Exactly the alerts in the first ticket, each as its name followed by its node, if it has one. */
  readonly firstTicket?: readonly string[] | undefined;
  /** Exactly the names of the alerts whose tickets are resolved, sorted. */
  readonly resolvedTickets?: readonly string[];
  /** A finding that one of the tickets names. */
  readonly finding?: FindingCode;
}

// Alertmanager notifies within group_interval.
const untilResolved = `wait ${RESOLVE_AFTER_MS / 1000 + 90}`;

const restart = ["kill alertmanagers", "wait 3", "start alertmanagers"];

/** The ticket about a reset has a long group_wait. */
const untilTicket = "wait 390";

/** Early warnings need 11 bad minutes, then an evaluation and group_wait. A second ticket would follow soon after. */
const untilEarlyWarning = "wait 980";

/**
 * Long enough for a ticket whose rule has `for: 10m`. Such rules are evaluated every 70 s, which rounds the 10 minutes
 * up to 630 s. The rest is for the scrape and the two evaluations that may pass until the rule sees the fault, and for
 * Alertmanager's group_wait.
 */
const untilLasting = "wait 830";

/** A ticket can outlast its fault by 5 minutes, and Alertmanager sends its end within group_interval. */
const untilTicketResolved = "wait 620";

/** The minimal rules keep this page open for 3 more minutes, in case an exporter has only restarted. */
const untilSplitBrainResolved = "wait 300";

/** The exporters of two nodes cannot query each other, while Prometheus reaches both. */
const withoutPeerQueries = [1, 2].flatMap((node) => [
  `on ${node} nft add table inet peers`,
  `on ${node} nft 'add chain inet peers output { type filter hook output priority 0; }'`,
  `on ${node} nft add rule inet peers output oifname != lo tcp dport 10064 drop`,
]);

/** The token timeout is 3.65 s. */
const defaultTimers: ClusterOptions = { nodes: 3, timers: "default" };

const PATIENT_LINK = String.raw`interface {\nlinknumber: 0\nknet_ping_interval: 500\nknet_ping_timeout: 3000\n}`;

const CONF = "/etc/corosync/corosync.conf";

export const EXPORTER_CONF = "/etc/corosync/exporter.yml";
const JOURNAL = "/var/lib/corosync/journal.jsonl";

/** Each of the other three nodes keeps its earlier file as corosync.conf.before. */
const removeNode4 = reload([1, 2, 3], `sed -z -i.before 's/node {[^}]*nodeid: 4[^}]*}//' ${CONF}`);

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
    name: "two-shut-down",
    what: "two nodes are shut down for 3 min",
    steps: ["shutdown 4 5", "wait 180", "boot 4 5", "wait 240"],
    pages: 1,
    within: [180],
    resolved: 1,
    tickets: 0,
  },
  {
    name: "fenced",
    what: "one node isolated, powered off by its watchdog 2 s later, back after 4 min",
    steps: ["cut 1", "lost 1", "wait 2", "off 1", "wait 240", "boot 1", untilTicket],
    pages: 1,
    within: [10],
    resolved: 1,
    tickets: 1,
  },
  {
    name: "fenced-for-long",
    what: "the same, back after 13 min",
    steps: ["cut 1", "lost 1", "wait 2", "off 1", "wait 780", "boot 1", untilTicket],
    pages: 1,
    within: [10],
    resolved: 1,
    tickets: 2,
  },
  {
    name: "fenced-unreachable",
    what: "the same, and it cannot reach Alertmanager",
    steps: ["unplug 1", "lost 1", "wait 2", "off 1", "wait 780", "boot 1", untilTicket],
    pages: 0,
    tickets: 2,
    // The third is CorosyncQuorumLostUnnoticed.
    minimal: { tickets: 3 },
  },
  { name: "one-off", what: "one node loses power", steps: ["off 1", "wait 780"], pages: 0, tickets: 1 },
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
    cluster: { nodes: 3 },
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
    name: "stopped",
    what: "corosync stopped on each of 3 running hosts for 4 min, then on one for 15 min",
    cluster: defaultTimers,
    steps: [...[1, 2, 3].flatMap((node) => stop(node, 240)), ...stop(1, 900), "wait 120"],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncNodeLost node1"],
  },
  {
    name: "rolling-stop",
    what: "corosync stopped on each running host in turn, 75 s each",
    steps: [...fiveNodes.flatMap((node) => stop(node, 75)), "wait 420"],
    pages: 0,
    tickets: 0,
  },
  {
    name: "crashed",
    what: "corosync crashes on one node, and is started 4 min later",
    cluster: { nodes: 3 },
    steps: ["kill 1", "wait 240", "start 1", untilResolved],
    pages: 1,
    within: [180],
    resolved: 1,
    tickets: 1,
    names: ["node1"],
  },
  {
    name: "crashed-briefly",
    what: "corosync crashes on one node, and is back within seconds",
    cluster: { nodes: 3 },
    steps: ["kill 2", "start 2", "wait 240"],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncCrashed node2"],
  },
  {
    name: "qnetd",
    what: "qnetd dead",
    cluster: { nodes: 4, qdevice: true },
    steps: ["kill qnetd", untilLasting],
    pages: 0,
    tickets: 1,
  },
  {
    name: "qnetd-and-node",
    what: "qnetd dead and a node dead, no margin left",
    cluster: { nodes: 4, qdevice: true },
    steps: ["kill qnetd", "wait 30", "off 4", "wait 240"],
    pages: 1,
    tickets: 0,
  },
  {
    name: "switch",
    what: "the whole switch dead for 5 min",
    steps: ["cut 1 2 3 4 5", "lost 1", "wait 300", "heal 1 2 3 4 5", "wait 180"],
    pages: 2,
    within: [10, 180],
    tickets: 0,
  },
  {
    name: "node-flapping",
    what: "one node flapping, 10 s down, 10 s up, 2 min",
    steps: [...flapping("1"), untilResolved],
    pages: { min: 1, max: 2 },
    tickets: { min: 0, max: 1 },
  },
  {
    name: "switch-flapping",
    what: "the whole switch flapping, 10 s down, 10 s up, 2 min",
    steps: [...flapping("1 2 3 4 5"), untilResolved],
    pages: { min: 1, max: 2 },
    tickets: { min: 0, max: 1 },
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
    name: "slow-cold-start",
    what: "the whole cluster loses power, and its nodes boot 45 s apart",
    steps: ["off 1 2 3 4 5", "wait 180", ...fiveNodes.flatMap((node) => [`boot ${node}`, "wait 45"]), "wait 180"],
    pages: 1,
    within: [180],
    resolved: 1,
    tickets: 1,
    // The first node pages after 80 s without quorum, and so does a bare majority that lasts as long.
    minimal: { pages: { min: 1, max: 3 }, resolved: { min: 1, max: 3 } },
  },
  {
    name: "prometheus-down",
    what: "Prometheus down while a node is isolated",
    steps: ["kill prometheus", "cut 1", "lost 1", "wait 60", "heal 1", untilResolved],
    pages: 1,
    within: [10],
    resolved: 1,
    tickets: 0,
  },
  {
    name: "prometheus-restart",
    what: "Prometheus is restarted, and later down for 6 min, while all is well",
    cluster: { nodes: 3 },
    steps: [2, 360].flatMap((seconds) => ["stop prometheus", `wait ${seconds}`, "start prometheus", "wait 210"]),
    pages: 0,
    tickets: 0,
  },
  {
    name: "restart-and-reboot",
    what: "a rolling reboot moves on to the next node while Prometheus is away for 40 s",
    cluster: defaultTimers,
    steps: [
      ...["shutdown 1", "wait 45"],
      ...["stop prometheus", "boot 1", "wait 30", "shutdown 2", "wait 10", "start prometheus"],
      ...["wait 150", "boot 2", "wait 30", ...reboot(3, 75)],
    ],
    pages: 0,
    tickets: 0,
  },
  {
    name: "restart-and-power",
    what: "the whole cluster loses power while Prometheus is away for 40 s",
    cluster: defaultTimers,
    // The page has to stay open when the last samples expire after 5 minutes.
    steps: ["stop prometheus", "off 1 2 3", "wait 40", "start prometheus", "wait 360"],
    pages: 1,
    within: [40 + 180],
    resolved: 0,
    tickets: 0,
  },
  {
    name: "alertmanager-down",
    what: "Alertmanager down for 3 min while a node is isolated and healed",
    steps: [
      "kill alertmanagers",
      "cut 1",
      "lost 1",
      "wait 60",
      "heal 1",
      "wait 120",
      "start alertmanagers",
      "wait 240",
    ],
    pages: { min: 0, max: 1 },
    tickets: { min: 0, max: 1 },
  },
  {
    name: "again",
    what: "the same node loses quorum again 80 s after the first loss ended, for 2 min",
    steps: ["cut 1", "lost 1", "wait 30", "heal 1", "wait 80", "cut 1", "lost 1", "wait 120", "heal 1", untilResolved],
    pages: 2,
    within: [10, 20],
    tickets: 0,
  },
  {
    name: "fenced-and-restart",
    what: "a node is fenced, and Alertmanager is restarted while it is off",
    cluster: { nodes: 3 },
    alertmanagers: 1,
    steps: [
      "cut 1",
      "lost 1",
      "wait 10",
      "off 1",
      "wait 30",
      "stop alertmanagers",
      "start alertmanagers",
      "wait 30",
      "boot 1",
      untilTicket,
    ],
    pages: 1,
    resolved: 1,
    tickets: 1,
  },
  killed("before-page", "before the page", ["wait 2", ...restart, "wait 90", "heal 1"]),
  killed("while-open", "while the page is open", ["wait 45", ...restart, "wait 45", "heal 1"]),
  killed("before-end", "just before the end", ["wait 60", "heal 1", "wait 28", ...restart]),
  killed("after-end", "just after the end", ["wait 60", "heal 1", "wait 35", ...restart]),
  killed("minute-later", "a minute after the end", ["wait 60", "heal 1", "wait 95", ...restart]),
  {
    name: "three-alertmanagers",
    what: "eight incidents with three Alertmanagers",
    cluster: { nodes: 3 },
    alertmanagers: 3,
    steps: [1, 2, 3, 1, 2, 3, 1, 2].flatMap((node, index) => [
      `cut ${node}`,
      `lost ${node}`,
      `wait ${35 + 5 * index}`,
      `heal ${node}`,
      "wait 130",
    ]),
    pages: 8,
    resolved: 8,
    tickets: 0,
  },
  {
    name: "no-path",
    what: "two nodes cannot reach each other, a third one reaches both: membership is stuck",
    cluster: { nodes: 3 },
    steps: [
      "on 1 ip route add blackhole 10.0.0.3/32",
      "on 3 ip route add blackhole 10.0.0.1/32",
      "wait 120",
      "on 1 ip route del blackhole 10.0.0.3/32",
      "on 3 ip route del blackhole 10.0.0.1/32",
      untilResolved,
    ],
    // The node that is left alone loses quorum.
    pages: { min: 1, max: 2 },
    within: [60],
    resolved: { min: 1, max: 2 },
    tickets: 0,
  },
  {
    name: "link-flapping",
    what: "one of two links goes down for 2 s again and again",
    cluster: { nodes: 5, twoRings: true },
    steps: [...flappingLink("ring1", 20, { down: 2, up: 13 }), "wait 660"],
    pages: 0,
    tickets: 1,
    minimal: generalTicket("link-flapping"),
  },
  {
    name: "only-link-flapping",
    what: "the only link of a node goes down for 2 s again and again",
    // Each flap costs the token. With the lab's short timers, a command that starts late can also cost quorum.
    cluster: { nodes: 5, timers: "default" },
    steps: [...flappingLink("ring0", 20, { down: 2, up: 13 }), "wait 660"],
    pages: 0,
    tickets: 1,
    minimal: generalTicket("link-flapping"),
  },
  {
    name: "two-node-off",
    what: "two_node: the other node loses power, back after 13 min",
    cluster: PROFILES.D,
    steps: ["off 2", "wait 780", "boot 2", "wait 150"],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncPeerVanished node1"],
  },
  {
    name: "two-node-split",
    what: "two_node: both nodes keep quorum without each other for 3 min",
    cluster: PROFILES.D,
    steps: ["cut 2", "wait 180", "heal 2", untilSplitBrainResolved],
    pages: 1,
    within: [180],
    resolved: 1,
    tickets: 1,
    firstTicket: ["CorosyncPeerVanished node1", "CorosyncPeerVanished node2"],
  },
  {
    name: "split-and-restarts",
    what: "two_node: during a split that only Prometheus sees, first an exporter restarts, and then Prometheus",
    cluster: PROFILES.D,
    setup: withoutPeerQueries,
    steps: [
      ...["cut 2", "wait 150", "restart 1", "wait 240"],
      ...["stop prometheus", "wait 10", "start prometheus", "wait 300"],
      ...["heal 2", untilSplitBrainResolved],
    ],
    pages: 1,
    within: [180],
    resolved: 1,
    tickets: 1,
  },
  {
    name: "two-node-fenced",
    what: "two_node: both nodes keep quorum without each other, until one is fenced 45 s after the cut",
    cluster: { ...PROFILES.D, timers: "default" },
    steps: ["cut 2", "wait 45", "off 2", "wait 240"],
    pages: 0,
    tickets: 1,
  },
  {
    name: "two-node-reboot",
    what: "two_node: both nodes rebooted in turn",
    cluster: PROFILES.D,
    steps: [...reboot(1, 75), ...reboot(2, 75), "wait 60"],
    pages: 0,
    tickets: 0,
  },
  {
    name: "token-late",
    what: "the network stalls three times for more than half the token timeout",
    cluster: { ...defaultTimers, totem: { token: 10_000, transport: "udpu" } },
    steps: ["traffic 1", ...[1, 2, 3].flatMap(() => ["split 2", "wait 6", "heal 2", "wait 30"]), untilLasting],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncTokenLate"],
    minimal: generalTicket("token-late"),
  },
  {
    name: "host-pauses",
    what: "a host pauses three times for most of the token timeout",
    cluster: { ...defaultTimers, totem: { token: 10_000 } },
    steps: [...[1, 2, 3].flatMap(() => pause(9)), untilLasting],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncNotScheduled node2"],
    minimal: generalTicket("token-late"),
  },
  {
    name: "token-lost",
    what: "the token is lost once, and the same members meet again",
    cluster: { ...defaultTimers, totem: { token: 10_000 } },
    steps: [...pause(13), untilLasting],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncTokenLate"],
    minimal: generalTicket("token-late"),
  },
  {
    name: "link-lossy",
    what: "a node's link loses 3% of its packets without going down",
    cluster: defaultTimers,
    // By default, a single lost ping can take a link down, which is the next incident.
    setup: [1, 2, 3].map((node) => `on ${node} sed -i '/^totem {/a ${PATIENT_LINK}' /etc/corosync/corosync.conf`),
    steps: ["traffic 1", "loss 3% 3", untilEarlyWarning],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncLinkDegraded node3"],
    minimal: generalTicket("link-loss"),
  },
  {
    name: "link-very-lossy",
    what: "one of two links loses 15% of its packets, and flaps",
    cluster: { ...defaultTimers, twoRings: true },
    steps: ["traffic 1", "loss 15% 3 ring0", untilEarlyWarning],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncLinkFlapping node3"],
    minimal: generalTicket("link-loss"),
  },
  {
    name: "link-slow",
    what: "a node's link becomes 20 ms slower",
    cluster: defaultTimers,
    steps: ["delay 20ms 3", untilEarlyWarning],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncLinkDegraded node3"],
    minimal: generalTicket("link-slow"),
  },
  {
    name: "retransmits",
    what: "a node misses a tenth of the large packets, while pings get through",
    cluster: defaultTimers,
    steps: [
      "traffic 1",
      "on 3 nft add table inet fault",
      "on 3 nft 'add chain inet fault input { type filter hook input priority 0; }'",
      // Packets are dropped at random, because dropping every tenth can hit each retransmit of one message. corosync
      // then gives up on that message, and the node leaves the cluster.
      "on 3 nft add rule inet fault input udp dport 5405 meta length gt 800 numgen random mod 10 0 drop",
      untilEarlyWarning,
    ],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncRetransmitting"],
    minimal: generalTicket("retransmits"),
  },
  {
    name: "stretched",
    what: "one node has always been 20 ms away",
    cluster: defaultTimers,
    setup: ["delay 20ms 3"],
    steps: [...reboot(1, 30), untilEarlyWarning],
    pages: 0,
    tickets: 0,
  },
  {
    name: "forced-quorum",
    what: "two of three nodes are shut down, quorum is forced for 13 min, and they boot again",
    cluster: { nodes: 3 },
    // CorosyncClusterDown pages up to 140 s after the loss, and not at all if quorum is back before that.
    steps: ["shutdown 2 3", "lost 1", "wait 180", "expected 1 1", untilLasting, "boot 2 3", untilTicket],
    // The node's quorum loss, and the cluster's.
    pages: 2,
    resolved: 2,
    // The two nodes that are down, and the forced quorum.
    tickets: 2,
  },
  {
    name: "votes-undone",
    what: "a node gets a second vote and gives it back, which leaves the expected votes too high",
    cluster: { nodes: 3 },
    steps: ["on 1 corosync-quorumtool -v 2", "wait 5", "on 1 corosync-quorumtool -v 1", untilLasting],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncExpectedVotesTooHigh"],
  },
  {
    name: "expected-votes-in-file",
    what: "a reload sets expected_votes: 1 for three nodes",
    cluster: { nodes: 3 },
    steps: [...reload([1, 2, 3], `sed -i '/provider:/a expected_votes: 1' ${CONF}`), untilLasting],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncSplitBrainPossible"],
    minimal: generalTicket("expected-votes-overridden"),
  },
  {
    name: "removed-and-added",
    what: "a node is removed from the cluster, and added again after 13 min",
    cluster: { nodes: 4 },
    steps: [
      "stop 4",
      ...removeNode4,
      untilLasting,
      ...reload([1, 2, 3], `mv ${CONF}.before ${CONF}`),
      "start 4",
      untilLasting,
    ],
    pages: 0,
    tickets: 0,
    // The removed node is still a target, and its exporter cannot read corosync.
    minimal: { tickets: 1, firstTicket: ["VotequorumExporterDown node4"] },
  },
  {
    name: "retired",
    what: "a fenced node is removed while its page is open, and then another node is isolated for 60 s",
    cluster: { nodes: 4 },
    steps: [
      ...["cut 4", "lost 4", "wait 2", "off 4", "wait 20", "boot-host 4", "wait 10"],
      `on 4 rm ${CONF}`,
      ...removeNode4,
      // The node waits 3 minutes for its file to come back.
      ...["wait 180", untilResolved],
      ...["cut 3", "lost 3", "wait 60", "heal 3", untilResolved],
    ],
    pages: 2,
    within: [10, 10],
    resolved: 2,
    // The alert about the reset ends within its group_wait, and the row is over before a ticket about the target is due.
    tickets: 0,
    names: ["node4"],
  },
  {
    name: "last-man-standing",
    what: "last_man_standing lowers the expected votes while one node is down for 13 min",
    cluster: { nodes: 4, quorum: { last_man_standing: 1 } },
    steps: ["shutdown 4", untilLasting],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncNodeLost node4"],
  },
  {
    name: "path-down",
    what: "a redundant link is down between two of three nodes",
    cluster: { nodes: 3, twoRings: true },
    steps: ["on 1 ip route add blackhole 10.0.1.3/32", "on 3 ip route add blackhole 10.0.1.1/32", untilEarlyWarning],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncPathDown node1", "CorosyncPathDown node3"],
    minimal: generalTicket("link-down"),
  },
  {
    name: "link-down",
    what: "one of a node's two links is dead for 14 min",
    cluster: { nodes: 3, twoRings: true },
    steps: ["on 2 ip link set ring1 down", untilLasting, "on 2 ip link set ring1 up", untilTicketResolved],
    pages: 0,
    tickets: 1,
    firstTicket: ["CorosyncLinkDown node2"],
    resolvedTickets: ["CorosyncLinkDown"],
    minimal: { ...generalTicket("link-down"), resolvedTickets: ["CorosyncHealthWarning"] },
  },
  {
    name: "configs-differ",
    what: "a new config_version reaches one node 14 min before the others",
    cluster: { nodes: 3 },
    steps: [[1], [2, 3]].flatMap((nodes, index) => [
      ...reload(nodes, `sed -i '/^totem {/a config_version: 9' ${CONF}`),
      index === 0 ? untilLasting : untilTicketResolved,
    ]),
    pages: 0,
    tickets: 1,
    resolvedTickets: ["CorosyncConfigMismatch"],
  },
  {
    name: "exporter-faults",
    what: "for 14 min, four exporters each fail at one thing: config.yml, Alertmanager, a heartbeat, the journal",
    cluster: { nodes: 4 },
    alertmanagers: 1,
    steps: [
      ...configure(1, "no_such_key: 1"),
      "on 2 nft add table inet fault",
      "on 2 nft 'add chain inet fault output { type filter hook output priority 0; }'",
      "on 2 nft add rule inet fault output tcp dport 9093 reject",
      // A node checks an idle Alertmanager only at its start and every 5 minutes.
      "restart 2",
      ...configure(3, "heartbeats: [url: http://127.0.0.1:8/]"),
      // A folder at this name keeps the exporter from writing its journal anew.
      `on 4 mkdir ${JOURNAL}.tmp && rm ${JOURNAL}`,
      untilLasting,
      ...configure(1, "external_labels: {}"),
      "on 2 nft delete table inet fault",
      ...configure(3, "external_labels: {}"),
      `on 4 rmdir ${JOURNAL}.tmp`,
      untilTicketResolved,
    ],
    pages: 0,
    tickets: 4,
    resolvedTickets: [
      "VotequorumAlertsNotDelivered",
      "VotequorumConfigInvalid",
      "VotequorumJournalFailing",
      "VotequorumWebhookFailing",
    ],
    minimal: {
      finding: "config-invalid",
      resolvedTickets: [
        "CorosyncHealthWarning",
        "VotequorumAlertsNotDelivered",
        "VotequorumJournalFailing",
        "VotequorumWebhookFailing",
      ],
    },
  },
  {
    name: "healthy-hour",
    what: "an hour of message load, with four rolling reboots",
    cluster: { ...defaultTimers, twoRings: true },
    steps: [
      "traffic 1 2 3",
      "wait 900",
      ...[75, 20, 150, 45].flatMap((seconds) => [
        ...[1, 2, 3].flatMap((node) => [...reboot(node, seconds), `traffic ${node}`]),
        "wait 240",
      ]),
      "wait 540",
    ],
    pages: 0,
    tickets: 0,
  },
];

/** The minimal rules raise a ticket for each finding of a fault, and update it for each node that reports it later. */
function generalTicket(finding: FindingCode): Partial<Expectation> {
  return { finding, tickets: { min: 1, max: 4 }, firstTicket: undefined };
}

/** Replaces config.yml of a node's exporter, and reloads it. */
function configure(node: number, content: string): readonly string[] {
  return [`on ${node} echo '${content}' >${EXPORTER_CONF}`, `on ${node} votequorum-exporter reload`];
}

/** Runs a command that changes corosync.conf on these nodes, and then reloads it. */
function reload(nodes: readonly number[], edit: string): readonly string[] {
  return [...nodes.map((node) => `on ${node} ${edit}`), "on 1 corosync-cfgtool -R"];
}

/** Pauses the host of node 2. */
function pause(seconds: number): readonly string[] {
  return ["pause 2", `wait ${seconds}`, "resume 2", "wait 30"];
}

function reboot(node: number, seconds: number): readonly string[] {
  return [`shutdown ${node}`, `wait ${seconds}`, `boot ${node}`, "wait 30"];
}

/** The host stays up, and answers corosync's packets with "port unreachable". */
function stop(node: number, seconds: number): readonly string[] {
  return [`stop ${node}`, `wait ${seconds}`, `start ${node}`, "wait 30"];
}

/** One node loses quorum, and the only Alertmanager is killed and started again. */
function killed(name: string, when: string, steps: readonly string[]): Incident {
  return {
    name: `killed-${name}`,
    what: `Alertmanager killed and started again ${when}`,
    cluster: { nodes: 3 },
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
    `on 2 ip link set ${network} down`,
    `wait ${down}`,
    `on 2 ip link set ${network} up`,
    `wait ${up}`,
  ]).flat();
}

function flapping(nodes: string): readonly string[] {
  return Array.from({ length: 6 }, () => [`cut ${nodes}`, "wait 10", `heal ${nodes}`, "wait 10"]).flat();
}
