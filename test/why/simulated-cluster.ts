// A cluster with majority quorum or with two_node, on which faults and repairs are played. It yields the journals, and what really
// happened. Its votes follow a recording of corosync 3.1.7: a node that joins a quorate partition adopts its expected
// votes without an event, they rise to the number of members, and a reload or a start restores those of the node list.
import { reportLines } from "../../src/commands/why-report.ts";
import { findIncidents, type Incident } from "../../src/why/incidents/incidents.ts";
import { mainIncident } from "../../src/why/incidents/selection.ts";
import type { ClusterRecords } from "../../src/why/records.ts";
import { clusterOf, ended, type Lines, shortName, totemOf } from "../helpers/journals.ts";
import { COLD_START_MS, type TrueLoss } from "../robustness/chains/quorum-words.ts";
import type { View } from "../robustness/chains/recording.ts";
import { overlap, type Span } from "../robustness/chains/views.ts";

export const faultActions = ["cut", "reset", "shut down", "stop", "crash"] as const;
/**
 * `start` boots a host that was reset or shut down, and starts corosync. `restart` is a stop and a start after 1 s, and
 * `reboot` a shutdown and a start after 20 s. `force` and `reload` are run on the first of the nodes that runs. `add` and
 * `remove` concern the highest node ID. As the runbooks demand, quorum is forced only if no node has it, and the node
 * list is changed only while the nodes that stay work together, with their exporters.
 */
export const adminActions = ["heal", "start", "restart", "reboot", "force", "reload", "add", "remove"] as const;
/**
 * `restart exporter` leaves a gap of 2 s. `boot without exporter` is like `start`, but the exporter stays stopped until
 * `start exporter` or the next boot. `delete journal` restarts the exporter without its journal, or replaces the disk of
 * a host that is off.
 */
export const exporterActions = [
  "restart exporter",
  "boot without exporter",
  "start exporter",
  "delete journal",
] as const;
type Action = (typeof faultActions | typeof adminActions | typeof exporterActions)[number];
type SimpleAction = Exclude<Action, "restart" | "reboot">;
export type Step<Kind = Action> = readonly [afterSeconds: number, action: Kind, nodeIds: readonly number[]];

/** All times count from `START_MS`. */
export interface Played {
  /** The nodes that are configured in the end. */
  readonly nodeIds: readonly number[];
  readonly isTwoNode: boolean;
  readonly journals: Readonly<Record<string, Lines>>;
  /** The times in which a host ran, and which its journal does not cover. */
  readonly gaps: readonly TimedGap[];
  /** Only those of the nodes that have a journal. */
  readonly losses: readonly TimedLoss[];
  /** What an independent listener on each node would have seen. */
  readonly views: readonly View[];
  /** The steps that had an effect, for each node. */
  readonly done: readonly { readonly action: Action; readonly nodeId: number; readonly atMs: number }[];
}

export interface TimedLoss extends TrueLoss {
  readonly fromMs: number;
  /** Equal for losses that began and ended in the same way. */
  readonly kind: string;
}

export interface TimedGap extends Span {
  readonly nodeId: number;
  /** Set if the exporter started late after a boot: the end of the journal before that boot, and what it then found. */
  readonly lateStart?: { readonly sinceMs: number; readonly hasQuorum: boolean };
}

interface SimulatedNode {
  readonly id: number;
  lines: Lines[number][];
  /** Set while the host runs without its exporter. The journal keeps only `keptLines`, and then records `boot`. */
  unwatched?: {
    readonly from: number;
    readonly keptLines: number;
    readonly boot: { readonly since: number; readonly wasStopped: boolean };
    readonly lastPollAt: number;
  };
  /** Set if the exporter will find no journal when it starts. */
  hasNewDisk?: boolean;
  isCut: boolean;
  peers: readonly number[];
  expectedVotes: number;
  down?: { readonly action: Action; readonly at: number };
  loss?: { readonly at: number; readonly action: Action };
  /** The times in which the node had quorum, and would have it on record after a reset. */
  readonly quorate: { readonly from: number; until: number }[];
  /** Whether the node has lost quorum, and has not had it since, even if corosync was restarted. */
  hasLost: boolean;
}

/** The token timeout and the consensus timeout together. */
export const DETECTION_SECONDS = 7;
export const SAVE_INTERVAL_SECONDS = 10;
/** What a start may take while the cluster runs: the token timeout and 10 s. */
const START_SECONDS = 13;
const EXPORTER_RESTART_SECONDS = 2;

const isClean = (action: Action) => action === "stop" || action === "shut down" || action === "remove";
const isOn = ({ down }: SimulatedNode) => down?.action !== "reset" && down?.action !== "shut down";
const isAnswering = (node: SimulatedNode) => isOn(node) && node.unwatched === undefined;
const hasQuorum = ({ down, loss }: SimulatedNode) => down === undefined && loss === undefined;

function nodeWithQuorum(id: number, members: readonly number[], at: number): SimulatedNode {
  return {
    id,
    lines: [
      [at, "exporter-started"],
      [at, "observation-started", { quorate: true, members }],
    ],
    isCut: false,
    peers: members.filter((peer) => peer !== id),
    expectedVotes: members.length,
    quorate: [{ from: at, until: Infinity }],
    hasLost: false,
  };
}

export function play(size: number, steps: readonly Step[], isTwoNode = false): Played {
  const ids = Array.from({ length: size }, (_, index) => index + 1);
  const nodes = ids.map((id) => nodeWithQuorum(id, ids, 0));
  const losses: (() => TimedLoss)[] = [];
  const views: View[] = [];
  const done: Played["done"][number][] = [];
  const gaps: TimedGap[] = [];
  let nextId = size + 1;
  const partitionOf = (node: SimulatedNode) =>
    nodes.filter((peer) => peer === node || (!peer.down && !peer.isCut && !node.isCut));

  function listen({ id, down, loss, peers }: SimulatedNode, at: number): void {
    views.push({ nodeId: id, atMs: at * 1000, ...(!down && { quorate: !loss, members: [id, ...peers] }) });
  }

  function endLoss(node: SimulatedNode, at: number, action?: Action): void {
    const { loss, hasLost } = node;
    if (loss === undefined) return;
    const seconds = at - loss.at;
    // The manual leaves out a loss of less than 8 s before a clean stop, unless a failure caused it.
    const isPlanned =
      (isClean(loss.action) || loss.action === "reload") && action !== undefined && isClean(action) && seconds < 8;
    const unobservedMs = action === "reset" ? SAVE_INTERVAL_SECONDS * 1000 : 0;
    const number = node.quorate.length;
    // Only the journals that can be read in the end show whether a start was a cold start.
    losses.push(() => {
      const before = loss.at - START_SECONDS;
      const wasRunning = nodes
        .filter(isAnswering)
        .some(({ quorate }) => quorate.some(({ from, until }) => from < before && before < until));
      const isPastKnown = !gaps.some(
        (gap) => gap.fromMs <= before * 1000 && (gap.fromMs === 0 || before * 1000 < gap.untilMs),
      );
      const usualMs = isPastKnown && (hasLost || wasRunning) ? START_SECONDS * 1000 : COLD_START_MS;
      const span = { fromMs: loss.at * 1000, untilMs: at * 1000 };
      const hasGap = gaps.some((gap) => gap.nodeId === node.id && overlap(gap, span));
      const mustBeTold = !hasGap && (loss.action === "start" ? seconds * 1000 - unobservedMs > usualMs : !isPlanned);
      const kind = [loss.action === "start", action === "reset", action === undefined, at === Infinity].join();
      return {
        nodeId: node.id,
        number,
        kind,
        fromMs: loss.at * 1000,
        lengthMs: seconds * 1000,
        unobservedMs,
        mustBeTold,
      };
    });
    if (isPlanned) node.hasLost = false;
    delete node.loss;
  }

  function endQuorum({ quorate }: SimulatedNode, at: number): void {
    const last = quorate.at(-1);
    if (last?.until === Infinity) last.until = at;
  }

  function start(node: SimulatedNode, down: NonNullable<SimulatedNode["down"]>, at: number, isWatched: boolean): void {
    const isReset = down.action === "reset";
    // A reset loses the time since the journal was last saved.
    const savedAt = Math.max(node.lines.at(-1)?.[0] ?? 0, down.at - (down.at % SAVE_INTERVAL_SECONDS));
    const isBoot = !isOn(node);
    if (isBoot) {
      const boot = { since: isReset ? savedAt : down.at + 1, wasStopped: !isReset };
      node.unwatched ??= {
        from: at,
        keptLines: node.lines.length,
        boot,
        lastPollAt: (isReset ? savedAt : down.at) - 0.5,
      };
    }
    node.loss = { at, action: "start" };
    node.expectedVotes = nodes.length;
    delete node.down;
    if (!isBoot) recordConnection(node, down.at - 0.5, at, true);
    else if (isWatched) startExporter(node, at);
  }

  /** @param since the last poll, at which the gap in the journal begins */
  function recordConnection(node: SimulatedNode, since: number, at: number, wasLost: boolean): void {
    const { id, lines, down, loss, peers } = node;
    if (down) {
      if (!wasLost) lines.push([at, "corosync-lost", { ...ended, call: "votequorum_initialize" }]);
      return;
    }
    if (wasLost) lines.push([at, "corosync-back"]);
    lines.push([at, "observation-started", { since, quorate: !loss, members: [id, ...peers] }]);
  }

  function startExporter(node: SimulatedNode, at: number): void {
    if (node.unwatched === undefined) return;
    const { from, keptLines, boot, lastPollAt } = node.unwatched;
    delete node.unwatched;
    if (node.hasNewDisk) {
      startWithoutJournal(node, at);
      return;
    }
    node.lines.length = keptLines;
    node.lines.push([at, "host-booted", boot], [at, "exporter-started", { since: boot.since }]);
    recordConnection(node, lastPollAt, at, boot.wasStopped);
    if (from < at)
      gaps.push({
        nodeId: node.id,
        fromMs: from * 1000,
        untilMs: at * 1000,
        lateStart: { sinceMs: boot.since * 1000, hasQuorum: hasQuorum(node) },
      });
  }

  function startWithoutJournal(node: SimulatedNode, at: number): void {
    node.lines = [[at, "exporter-started"]];
    recordConnection(node, at, at, false);
    gaps.push({ nodeId: node.id, fromMs: 0, untilMs: at * 1000 });
    node.hasNewDisk = false;
  }

  function restartExporter(node: SimulatedNode, at: number): void {
    const since = at - EXPORTER_RESTART_SECONDS;
    node.lines.push([at, "exporter-started", { since }]);
    if (!node.down) recordConnection(node, since, at, false);
    gaps.push({ nodeId: node.id, fromMs: since * 1000, untilMs: at * 1000 });
  }

  function stop(node: SimulatedNode, action: Action, at: number): void {
    if (action !== "reset")
      node.lines.push([at, "corosync-lost", ended], [at, "corosync-exited", { hasCrashed: action === "crash" }]);
    endLoss(node, at, action);
    endQuorum(node, action === "reset" ? at - SAVE_INTERVAL_SECONDS : at);
    node.down = { action, at };
    node.peers = [];
    listen(node, at);
  }

  function setExpectedVotes(node: SimulatedNode, to: number, at: number): void {
    if (to !== node.expectedVotes) node.lines.push([at, "expected-votes-changed", { from: node.expectedVotes, to }]);
    node.expectedVotes = to;
  }

  function changeNodeList(action: "added" | "removed", nodeId: number, size: number, at: number): void {
    const name = shortName(nodeId);
    for (const node of nodes) {
      setExpectedVotes(node, size, at);
      if (action === "added") node.lines.push([at, "node-added", { nodeName: name, isMember: false }]);
      node.lines.push([at, "config-changed", { since: at - 1, subject: "node", action, name, nodeId }]);
    }
  }

  /** Returns the nodes on which the step had an effect. */
  function apply(action: SimpleAction, chosen: readonly SimulatedNode[], at: number): readonly SimulatedNode[] {
    const running = chosen.filter(({ down }) => !down);
    const workTogether = (some: readonly SimulatedNode[]) =>
      some.every((node) => hasQuorum(node) && !node.isCut && isAnswering(node));
    switch (action) {
      case "cut":
      case "heal":
        for (const node of chosen) node.isCut = action === "cut";
        return chosen;
      case "start":
      case "boot without exporter": {
        const stopped = chosen.filter(({ down }) => down);
        for (const node of stopped) if (node.down) start(node, node.down, at, action === "start");
        return stopped;
      }
      case "start exporter": {
        const unwatched = chosen.filter((node) => isOn(node) && !isAnswering(node));
        for (const node of unwatched) startExporter(node, at);
        return unwatched;
      }
      case "restart exporter":
        for (const node of chosen.filter(isAnswering)) restartExporter(node, at);
        return chosen.filter(isAnswering);
      case "delete journal":
        for (const node of chosen) {
          if (isAnswering(node)) startWithoutJournal(node, at);
          else node.hasNewDisk = true;
        }
        return chosen;
      case "force":
      case "reload": {
        const members = running
          .slice(0, action === "force" && (isTwoNode || nodes.some(hasQuorum)) ? 0 : 1)
          .flatMap(partitionOf);
        for (const node of members) setExpectedVotes(node, action === "force" ? members.length : nodes.length, at);
        return members;
      }
      case "add": {
        if (isTwoNode || !workTogether(nodes)) return [];
        changeNodeList("added", nextId, nodes.length + 1, at);
        nodes.push(nodeWithQuorum(nextId, [...nodes.map(({ id }) => id), nextId], at));
        nextId += 1;
        return nodes;
      }
      case "remove": {
        const last = nodes.at(-1);
        if (last === undefined || nodes.length < 3 || !workTogether(nodes.slice(0, -1))) return [];
        if (!last.down) stop(last, "stop", at);
        nodes.pop();
        changeNodeList("removed", last.id, nodes.length, at);
        return [...nodes, last];
      }
      case "reset":
      case "shut down":
      case "stop":
      case "crash":
        for (const node of running) stop(node, action, at);
        return running;
    }
  }

  function formMemberships(action: Action, faultAt: number, at: number): void {
    const partitions = nodes.filter(({ down }) => !down).map((node) => ({ node, members: partitionOf(node) }));
    const votes = partitions.map(({ members }) => {
      const deciding = members.some(hasQuorum) ? members.filter(hasQuorum) : members;
      return Math.max(members.length, ...deciding.map(({ expectedVotes }) => expectedVotes));
    });
    for (const [index, { node, members }] of partitions.entries()) {
      const peers = members.filter((peer) => peer !== node).map(({ id }) => id);
      changePeers(node, peers, isClean(action) ? undefined : faultAt, at);
      const expectedVotes = votes[index] ?? 0;
      if (expectedVotes > node.expectedVotes) setExpectedVotes(node, expectedVotes, at);
      node.expectedVotes = expectedVotes;
      // two_node implies wait_for_all, so a node that starts needs the other once.
      setQuorum(node, members.length > expectedVotes / 2 || (isTwoNode && hasQuorum(node)), action, at);
      listen(node, at);
    }
  }

  function setQuorum(node: SimulatedNode, isQuorate: boolean, action: Action, at: number): void {
    if (isQuorate && node.loss) {
      node.lines.push([at, "quorum-gained"]);
      endLoss(node, at);
      node.quorate.push({ from: at, until: Infinity });
      node.hasLost = false;
    } else if (!isQuorate && !node.loss) {
      node.lines.push([at, "quorum-lost"]);
      endQuorum(node, at);
      node.loss = { at, action };
      node.hasLost = true;
    }
  }

  for (const node of nodes) listen(node, 0);
  let now = 100;
  for (const [afterSeconds, action, nodeIds] of steps.flatMap(simpleSteps)) {
    const faultAt = now + afterSeconds;
    // A step for all nodes includes those that were added.
    const chosen = nodes.filter(({ id }) => nodeIds.includes(id) || nodeIds.length === size);
    for (const { id } of apply(action, chosen, faultAt)) done.push({ action, nodeId: id, atMs: faultAt * 1000 });
    now = faultAt + (["cut", "reset", "crash"].includes(action) ? DETECTION_SECONDS : 0);
    formMemberships(action, faultAt, now);
  }
  for (const node of nodes) endLoss(node, Infinity);
  const answering = nodes.filter(isAnswering);
  return {
    nodeIds: nodes.map(({ id }) => id),
    isTwoNode,
    gaps,
    journals: Object.fromEntries(answering.map(({ id, lines }) => [shortName(id), lines])),
    losses: losses
      .flatMap((loss) => withRecordedPart(loss(), gaps))
      .filter(({ nodeId }) => answering.some(({ id }) => id === nodeId)),
    views,
    done,
  };
}

/** If a loss begins in a gap, the journal has only the part after that gap. */
function withRecordedPart(loss: TimedLoss, gaps: readonly TimedGap[]): readonly TimedLoss[] {
  const { nodeId, fromMs, lengthMs } = loss;
  const seenMs = gaps.findLast((gap) => gap.nodeId === nodeId && gap.fromMs <= fromMs && fromMs < gap.untilMs)?.untilMs;
  if (seenMs === undefined) return [loss];
  return seenMs < fromMs + lengthMs ? [{ ...loss, fromMs: seenMs, lengthMs: fromMs + lengthMs - seenMs }] : [];
}

/** @param failedAt when the token stopped, unless the nodes that leave have announced it */
function changePeers(node: SimulatedNode, peers: readonly number[], failedAt: number | undefined, at: number): void {
  const { lines } = node;
  const left = node.peers.filter((id) => !peers.includes(id)).map((id) => ({ nodeName: shortName(id) }));
  const joined = peers.filter((id) => !node.peers.includes(id)).map((id) => ({ nodeName: shortName(id) }));
  const isTokenLost = left.length > 0 && failedAt !== undefined;
  if (isTokenLost) {
    for (const peer of left) lines.push([failedAt + 2, "link-down", { ...peer, link: 0 }]);
    lines.push([failedAt + 3, "token-lost", { since: failedAt }], [at, "token-back", { gapSeconds: at - failedAt }]);
  }
  for (const peer of left) lines.push([at, "node-left", { ...peer, isTokenLost }]);
  for (const peer of joined) lines.push([at, "link-up", { ...peer, link: 0 }], [at, "node-joined", peer]);
  node.peers = peers;
}

function simpleSteps([afterSeconds, action, nodeIds]: Step): readonly Step<SimpleAction>[] {
  // Setting up a node takes longer than the exporter needs to read the node list twice.
  if (action === "add") return [[Math.max(afterSeconds, 20), action, nodeIds]];
  if (action !== "restart" && action !== "reboot") return [[afterSeconds, action, nodeIds]];
  return [
    [afterSeconds, action === "restart" ? "stop" : "shut down", nodeIds],
    [action === "restart" ? 1 : 20, "start", nodeIds],
  ];
}

/** A node without a journal does not answer. */
export function recordsOf({
  nodeIds,
  journals,
  isTwoNode,
}: Pick<Played, "nodeIds" | "journals"> & Partial<Played>): ClusterRecords {
  const names = nodeIds.map(shortName);
  return clusterOf(Object.fromEntries(names.map((name) => [name, journals[name] ?? null])), totemOf(3), isTwoNode);
}

/** What `why` prints about the incidents in these journals. */
export function reportOf(cluster: ClusterRecords, incidents: readonly Incident[] = findIncidents(cluster)): string {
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
