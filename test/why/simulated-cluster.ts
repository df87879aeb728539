// A cluster with majority quorum, on which faults are played. It yields the journals, and who really had no quorum.
import { reportLines } from "../../src/commands/why-report.ts";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { mainIncident } from "../../src/why/incidents/selection.ts";
import type { ClusterRecords } from "../../src/why/records.ts";
import { clusterOf, ended, type Lines, shortName, totemOf } from "../helpers/journals.ts";
import { COLD_START_MS, type TrueLoss } from "../robustness/chains/quorum-words.ts";

/** `start` boots a host that was reset or shut down, and starts corosync. `restart` is a stop and a start after 1 s. */
export const actions = ["cut", "heal", "reset", "shut down", "stop", "crash", "start", "restart"] as const;
export type Step = readonly [afterSeconds: number, action: (typeof actions)[number], nodeIds: readonly number[]];

interface Played {
  readonly journals: Readonly<Record<string, Lines>>;
  readonly losses: readonly TrueLoss[];
  /** Whether corosync runs on no node in the end. */
  readonly areAllDown: boolean;
}

interface SimulatedNode {
  readonly id: number;
  readonly lines: Lines[number][];
  isCut: boolean;
  peers: readonly number[];
  down?: { readonly action: Step[1]; readonly at: number };
  loss?: { readonly at: number; readonly action: Step[1] };
  /** The times in which the node had quorum, and would have it on record after a reset. */
  readonly quorate: { readonly from: number; until: number }[];
  /** Whether the node has lost quorum, and has not had it since, even if corosync was restarted. */
  hasLost: boolean;
}

/** The token timeout and the consensus timeout together. */
const DETECTION_SECONDS = 7;
const SAVE_INTERVAL_SECONDS = 10;
/** What a start may take while the cluster runs: the token timeout and 10 s. */
const START_SECONDS = 13;

const isClean = (action: Step[1]) => action === "stop" || action === "shut down";

export function play(size: number, steps: readonly Step[]): Played {
  const ids = Array.from({ length: size }, (_, index) => index + 1);
  const nodes = ids.map((id): SimulatedNode => {
    const lines: Lines[number][] = [
      [0, "exporter-started"],
      [0, "observation-started", { quorate: true, members: ids }],
    ];
    const peers = ids.filter((peer) => peer !== id);
    return { id, lines, isCut: false, peers, quorate: [{ from: 0, until: Infinity }], hasLost: false };
  });
  const losses: (() => TrueLoss)[] = [];
  const isAnswering = ({ down }: SimulatedNode) => down?.action !== "reset" && down?.action !== "shut down";

  function endLoss(node: SimulatedNode, at: number, action?: Step[1]): void {
    const { loss, hasLost } = node;
    if (loss === undefined) return;
    const seconds = at - loss.at;
    const isPlanned = isClean(loss.action) && action !== undefined && isClean(action) && seconds < 8;
    const unobservedMs = action === "reset" ? SAVE_INTERVAL_SECONDS * 1000 : 0;
    const number = node.quorate.length;
    // Only the journals that can be read in the end show whether a start was a cold start.
    losses.push(() => {
      const before = loss.at - START_SECONDS;
      const wasRunning = nodes
        .filter(isAnswering)
        .some(({ quorate }) => quorate.some(({ from, until }) => from < before && before < until));
      const usualMs = hasLost || wasRunning ? START_SECONDS * 1000 : COLD_START_MS;
      const mustBeTold = loss.action === "start" ? seconds * 1000 - unobservedMs > usualMs : !isPlanned;
      return { nodeId: node.id, number, lengthMs: seconds * 1000, unobservedMs, mustBeTold };
    });
    if (isPlanned) node.hasLost = false;
    delete node.loss;
  }

  function endQuorum({ quorate }: SimulatedNode, at: number): void {
    const last = quorate.at(-1);
    if (last?.until === Infinity) last.until = at;
  }

  function apply(node: SimulatedNode, action: Step[1], at: number): void {
    const { down, lines } = node;
    if (action === "cut" || action === "heal") node.isCut = action === "cut";
    else if (action === "start" && down) {
      // A reset loses the time since the journal was last saved.
      const savedAt = Math.max(lines.at(-1)?.[0] ?? 0, down.at - (down.at % SAVE_INTERVAL_SECONDS));
      if (down.action === "reset") lines.push([at, "host-booted", { since: savedAt, wasStopped: false }]);
      if (down.action === "shut down") lines.push([at, "host-booted", { since: down.at + 1, wasStopped: true }]);
      if (down.action !== "reset") lines.push([at, "corosync-back"]);
      lines.push([at, "observation-started", { quorate: false, members: [node.id] }]);
      node.loss = { at, action };
      delete node.down;
    } else if (action !== "start" && !down) {
      if (action !== "reset")
        lines.push([at, "corosync-lost", ended], [at, "corosync-exited", { hasCrashed: action === "crash" }]);
      endLoss(node, at, action);
      endQuorum(node, action === "reset" ? at - SAVE_INTERVAL_SECONDS : at);
      node.down = { action, at };
      node.peers = [];
    }
  }

  function formMembership(node: SimulatedNode, action: Step[1], faultAt: number, at: number): void {
    const { lines } = node;
    const peers = nodes.filter((peer) => peer !== node && !peer.down && !peer.isCut && !node.isCut).map(({ id }) => id);
    const left = node.peers.filter((id) => !peers.includes(id)).map((id) => ({ nodeName: shortName(id) }));
    const joined = peers.filter((id) => !node.peers.includes(id)).map((id) => ({ nodeName: shortName(id) }));
    const isTokenLost = left.length > 0 && !isClean(action);
    if (isTokenLost) {
      for (const peer of left) lines.push([faultAt + 2, "link-down", { ...peer, link: 0 }]);
      lines.push([faultAt + 3, "token-lost", { since: faultAt }], [at, "token-back", { gapSeconds: at - faultAt }]);
    }
    for (const peer of left) lines.push([at, "node-left", { ...peer, isTokenLost }]);
    for (const peer of joined) lines.push([at, "link-up", { ...peer, link: 0 }], [at, "node-joined", peer]);
    node.peers = peers;
    const isQuorate = peers.length + 1 > size / 2;
    if (isQuorate && node.loss) {
      lines.push([at, "quorum-gained"]);
      endLoss(node, at);
      node.quorate.push({ from: at, until: Infinity });
      node.hasLost = false;
    } else if (!isQuorate && !node.loss) {
      lines.push([at, "quorum-lost"]);
      endQuorum(node, at);
      node.loss = { at, action };
      node.hasLost = true;
    }
  }

  let now = 100;
  for (const [afterSeconds, action, nodeIds] of steps.flatMap(splitRestart)) {
    const faultAt = now + afterSeconds;
    for (const node of nodes) if (nodeIds.includes(node.id)) apply(node, action, faultAt);
    now = faultAt + (["cut", "reset", "crash"].includes(action) ? DETECTION_SECONDS : 0);
    for (const node of nodes) if (!node.down) formMembership(node, action, faultAt, now);
  }
  for (const node of nodes) endLoss(node, Infinity);
  const answering = nodes.filter(isAnswering);
  return {
    journals: Object.fromEntries(answering.map(({ id, lines }) => [shortName(id), lines])),
    losses: losses.map((loss) => loss()).filter(({ nodeId }) => answering.some(({ id }) => id === nodeId)),
    areAllDown: nodes.every(({ down }) => down !== undefined),
  };
}

function splitRestart(step: Step): readonly Step[] {
  const [afterSeconds, action, nodeIds] = step;
  if (action !== "restart") return [step];
  return [
    [afterSeconds, "stop", nodeIds],
    [1, "start", nodeIds],
  ];
}

/** A node without a journal does not answer. */
export function recordsOf(size: number, journals: Played["journals"]): ClusterRecords {
  const names = Array.from({ length: size }, (_, index) => shortName(index + 1));
  return clusterOf(Object.fromEntries(names.map((name) => [name, journals[name] ?? null])), totemOf(3));
}

/** What `why` prints about the incidents in these journals. */
export function reportOf(cluster: ClusterRecords): string {
  const incidents = findIncidents(cluster);
  const question = { sinceMs: 0, nodes: [] };
  return reportLines({
    question,
    incidents,
    main: mainIncident(incidents, question),
    journals: { cluster, sinceMs: 0, damaged: [], unread: [] },
    log: { facts: [], notes: [] },
    present: [],
    manager: "unknown",
    nameOf: shortName,
    splitBrain: undefined,
    knownCause: undefined,
  }).join("\n");
}
