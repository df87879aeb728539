// Turns events into periods. This is the one place that says what each kind of event means for the cluster.
import type { ConfigEdit } from "../../state/cmap/config-edits.ts";
import type { ConnectionFailure } from "../../state/quorum/corosync-event.ts";
import { hasMonotonicTime } from "../clocks/clues.ts";
import type { MergedJournals } from "../clocks/merge.ts";
import type { JournalEntry } from "../clocks/segments.ts";
import type { TotemTimersLookup } from "../clocks/timers.ts";
import { originalNodeId } from "../former-nodes.ts";
import { getOrAdd, nodesOf, periodLengthMs, type Period } from "../periods.ts";
import type { ClusterRecords, CurrentNodeView, NodeId } from "../records.ts";
import { RECORDING_LAG_MS, CROSS_NODE_SKEW_MS } from "../tolerances.ts";
import { type LossHistory, type LossTracker, type TokenStateBeforeDrop, createLossTracker } from "./losses.ts";
import type { NodeListHistory } from "./node-lists.ts";
import type {
  ConfigChange,
  NetworkDegradation,
  Downtime,
  Gap,
  Join,
  TokenStall,
  ExpectedVotesChange,
} from "./timeline.ts";

interface Observations {
  readonly downtimes: readonly Downtime[];
  readonly gaps: readonly Gap[];
  readonly stalls: readonly TokenStall[];
  readonly degradations: readonly NetworkDegradation[];
  readonly expectedVotes: readonly ExpectedVotesChange[];
  readonly configChanges: readonly ConfigChange[];
  readonly qdeviceRemovals: readonly Period[];
  readonly joins: readonly Join[];
  readonly quorumSightings: readonly Period[];
  readonly splitBrainSightings: readonly Period[];
  readonly contactLosses: readonly LossHistory[];
  readonly quorumLosses: readonly LossHistory[];
  readonly qdeviceLosses: readonly LossHistory[];
  /** The losses of links, by link number. */
  readonly linkLosses: ReadonlyMap<number, readonly LossHistory[]>;
  /**
   * For each node, the time up to which link events may be missing from its journal even around incidents, because the
   * journal was full and evicted them.
   */
  readonly linksEvictedUntil: ReadonlyMap<NodeId, number>;
}

type WithMutableEnd<Item extends Period> = Omit<Item, "endMs"> & { endMs: number };

/** What is remembered about a node between its events. */
interface NodeScanState {
  /** When corosync or the exporter started. */
  readonly starts: number[];
  lastEntryMs?: number;
  /** Set while corosync does not answer. */
  silence?: WithMutableEnd<Period> & { hasCrashed?: boolean | undefined };
  /** Set from the start of the exporter until it has reached corosync. */
  waitingSinceMs?: number;
  /** Set while the token is lost. */
  stall?: WithMutableEnd<TokenStall>;
  lastStall?: WithMutableEnd<TokenStall>;
  /**
   * Whether the token is back, but the stall is kept open until votequorum announces the new ring. See
   * `prolongStall()`.
   */
  isAwaitingRing?: boolean;
  /** Whether this node's journal has had a ring ID so far. Old journals have none. */
  recordsRings?: boolean;
  /** The latest entry in which another node recorded that this node joined. */
  lastJoin?: JournalEntry;
  /** The downtime of the latest boot, and when its kernel started. */
  boot?: { readonly downtime: Period & { mayHaveRunSinceMs?: number }; readonly bootedMs: number };
  /** The latest hang or pause. */
  freeze?: Downtime;
  /** Set from the removal of the quorum device until one is added. */
  qdeviceRemoval?: WithMutableEnd<Period>;
}

interface JournalScanState {
  readonly downtimes: Downtime[];
  readonly gaps: Gap[];
  readonly stalls: TokenStall[];
  readonly degradations: NetworkDegradation[];
  readonly expectedVotes: ExpectedVotesChange[];
  readonly configChanges: ConfigChange[];
  readonly qdeviceRemovals: Period[];
  readonly joins: Join[];
  readonly quorumSightings: Period[];
  readonly splitBrainSightings: Period[];
  readonly linksEvictedUntil: Map<NodeId, number>;
  /** For each node, the time up to which its full journal may have evicted events of any kind. */
  readonly evictedUntil: ReadonlyMap<NodeId, number>;
  readonly contact: LossTracker;
  readonly quorum: LossTracker;
  readonly qdevice: LossTracker;
  readonly link: (link: number) => LossTracker;
  readonly node: (node: NodeId) => NodeScanState;
  /** Returns the other nodes that were in the node list of `entry.by` at the time of the entry. */
  readonly peersAt: (entry: JournalEntry) => readonly NodeId[];
  /**
   * Whether corosync on the entry's node exited within seconds after the entry, and is not known to have crashed. If
   * so, the entry's event may be a side effect of a planned stop.
   */
  readonly isBeforeExit: (entry: JournalEntry) => boolean;
  readonly timersAt: TotemTimersLookup;
}

interface Pause extends Period {
  readonly node: NodeId;
  /** True if the pause was found by comparing clocks; false if corosync has measured it. */
  readonly hasClockStopped: boolean;
}

/**
 * corosync reports a pause a moment after resuming, and the time of that report is taken as the end of the pause. Other
 * events from after the pause can therefore be dated up to this long before its end.
 */
const PAUSE_REPORT_LAG_MS = 500;
/**
 * After a freeze, corosync first works through its queue. The time allowed for catching up is the length of the freeze,
 * up to this limit.
 */
const CATCH_UP_AFTER_FREEZE_MS = 2 * CROSS_NODE_SKEW_MS;
/** corosync can stop answering while it exits. A hang that ends in an exit within this time is therefore discarded. */
const UNRESPONSIVE_AT_EXIT_MS = 3_000;
/** An exporter that starts later than this after the kernel was not started with the host's services. */
const MAX_BOOT_MS = 300_000;

export function periodsFromEvents(
  { entries, clockPauses, timersAt }: MergedJournals,
  { records, nodeIds }: ClusterRecords,
  nodeLists: NodeListHistory,
): Observations {
  const nodes = new Map<NodeId, NodeScanState>();
  const links = new Map<number, LossTracker>();
  const node = (id: NodeId) => getOrAdd(nodes, id, () => ({ starts: [] }));
  const track = () => createLossTracker((id) => node(id).starts);
  const reading: JournalScanState = {
    downtimes: [],
    gaps: [],
    stalls: [],
    degradations: [],
    expectedVotes: [],
    configChanges: [],
    qdeviceRemovals: [],
    joins: [],
    quorumSightings: [],
    splitBrainSightings: [],
    linksEvictedUntil: new Map(),
    evictedUntil: new Map(
      entries.filter(({ event }) => event.kind === "events-evicted").map(({ by, atMs }) => [by, atMs]),
    ),
    contact: track(),
    quorum: track(),
    qdevice: track(),
    link: (link) => getOrAdd(links, link, track),
    node,
    peersAt: createPeerLookup(nodeLists, nodeIds),
    isBeforeExit: createBeforeExitCheck(entries),
    timersAt,
  };
  // A pause has to be known before the events that its node recorded after resuming are processed. So the loop below
  // adds each pause as soon as the entries come within `PAUSE_REPORT_LAG_MS` of the end of the pause.
  const pauses = [
    ...clockPauses
      .filter(({ isDated }) => isDated)
      .map((clockPause): Pause => ({ ...clockPause, hasClockStopped: true })),
    ...recordedPauses(entries),
  ].sort((a, b) => b.endMs - a.endMs);
  for (const entry of entries) {
    for (let pause = pauses.at(-1); pause && pause.endMs - PAUSE_REPORT_LAG_MS <= entry.atMs; pause = pauses.at(-1)) {
      addPause(reading, pause);
      pauses.pop();
    }
    applyJournalEntry(reading, entry);
    node(entry.by).lastEntryMs = entry.atMs;
  }
  for (const pause of pauses) addPause(reading, pause);
  for (const [id, { view, isTruncated }] of records) {
    const { waitingSinceMs: startMs } = node(id);
    if (startMs !== undefined) reading.gaps.push({ nodes: [id], startMs, endMs: Infinity });
    if (view) applyCurrentView(reading, id, view);
    const first = isTruncated && entries.find(({ by }) => by === id);
    if (first) reading.gaps.push({ nodes: [id], startMs: 0, endMs: first.atMs });
  }
  const { downtimes, gaps, stalls, degradations, expectedVotes, configChanges, qdeviceRemovals } = reading;
  return {
    downtimes,
    gaps,
    stalls,
    degradations,
    expectedVotes,
    configChanges,
    qdeviceRemovals,
    joins: reading.joins,
    quorumSightings: reading.quorumSightings,
    splitBrainSightings: reading.splitBrainSightings,
    linksEvictedUntil: reading.linksEvictedUntil,
    contactLosses: reading.contact.histories(),
    quorumLosses: reading.quorum.histories(),
    qdeviceLosses: reading.qdevice.histories(),
    linkLosses: new Map([...links].map(([link, { histories }]) => [link, histories()])),
  };
}

/**
 * Returns a lookup of a node's peers at the time of an entry. Nodes that were added to the cluster later are left out,
 * because they would otherwise be reported as missing before they existed.
 */
function createPeerLookup({ unlisted }: NodeListHistory, nodeIds: readonly NodeId[]): JournalScanState["peersAt"] {
  return ({ by, atMs }) => {
    const addedLater = nodesOf(unlisted.during(atMs, atMs).filter((each) => each.by === by && each.endMs > atMs));
    return nodeIds.filter((id) => id !== by && !addedLater.includes(id));
  };
}

function createBeforeExitCheck(entries: readonly JournalEntry[]): JournalScanState["isBeforeExit"] {
  const exits: JournalEntry[] = [];
  for (const entry of entries) {
    const { event, by } = entry;
    if (event.kind === "corosync-lost" && event.code !== "TIMEOUT") exits.push(entry);
    if (event.kind !== "corosync-exited" || event.hasCrashed !== true) continue;
    const crash = exits.findLastIndex((exit) => exit.by === by);
    if (crash >= 0) exits.splice(crash, 1);
  }
  return ({ by, atMs }) =>
    exits.some((exit) => exit.by === by && exit.atMs >= atMs && exit.atMs < atMs + CROSS_NODE_SKEW_MS);
}

function applyJournalEntry(reading: JournalScanState, entry: JournalEntry): void {
  const { event, by, atMs, sinceMs } = entry;
  const node = reading.node(by);
  if ("ringId" in event || event.kind === "observation-started") handleSettledMembership(node, entry);
  switch (event.kind) {
    case "node-left":
      if (isDelayedRecord(reading, entry, event.nodeId)) reading.contact.find(entry, event.nodeId);
      else reading.contact.begin(entry, event.nodeId, toTokenState(event.isTokenLost));
      if (event.ringId === undefined && sinceMs === undefined) prolongStall(reading, entry);
      break;
    case "node-joined":
      if (sinceMs === undefined) {
        reading.node(event.nodeId).lastJoin = entry;
        const isWitnessNew = atMs < (node.starts.at(-1) ?? 0) + CROSS_NODE_SKEW_MS;
        reading.joins.push({ nodes: [event.nodeId], startMs: atMs, endMs: atMs, isWitnessNew });
      }
      reading.contact.end(entry, event.nodeId);
      break;
    case "node-added":
      if (!event.isMember && event.nodeId !== by) reading.contact.find(entry, event.nodeId);
      break;
    case "config-changed":
      addConfigChange(reading, entry, event);
      break;
    case "link-down":
      reading.link(event.link).begin(entry, event.nodeId);
      break;
    case "link-up":
      reading.link(event.link).end(entry, event.nodeId);
      break;
    case "events-evicted":
      if (event.scope === "links") reading.linksEvictedUntil.set(by, atMs);
      break;
    case "quorum-lost":
      if (event.mayBeQdeviceStop && reading.isBeforeExit(entry)) reading.quorum.find(entry);
      else reading.quorum.begin(entry);
      break;
    case "quorum-gained":
      reading.quorum.end(entry);
      reading.quorumSightings.push(periodEndingAtEntry(entry, atMs));
      break;
    case "qdevice-vote-lost":
      reading.qdevice.begin(entry);
      break;
    case "qdevice-vote-gained":
      reading.qdevice.end(entry);
      break;
    case "expected-votes-changed":
      reading.expectedVotes.push({
        ...periodEndingAtEntry(entry, atMs),
        from: event.from,
        to: event.to,
        isDecrease: event.to < event.from,
      });
      break;
    case "split-brain-seen":
      for (const nodes of pairsAcross(event.sides))
        reading.splitBrainSightings.push({ nodes, startMs: atMs, endMs: atMs });
      break;
    case "corosync-lost":
      handleCorosyncLost(reading, entry, event);
      break;
    case "corosync-exited":
      if (node.silence) node.silence.hasCrashed = event.hasCrashed;
      break;
    case "corosync-back":
      handleCorosyncBack(node, atMs);
      break;
    case "host-booted":
      addBoot(reading, entry, event.wasStopped);
      handleExporterRestart(node, entry);
      break;
    case "exporter-started":
      // The gap begins at `sinceMs`, when the previous exporter process last saved the journal. If that time is
      // unknown, as after a full disk, the gap begins at the node's previous event.
      reading.gaps.push({ ...periodEndingAtEntry(entry, sinceMs ?? node.lastEntryMs ?? 0), isUnwatched: true });
      if (hasMonotonicTime(entry)) node.waitingSinceMs ??= atMs;
      handleExporterRestart(node, entry);
      break;
    case "observation-started":
      handleObservationStarted(reading, entry, event.quorate, event.members);
      // If corosync started after the exporter, the exporter has had to wait, or the event has a ring ID.
      if (node.boot && atMs < node.boot.downtime.endMs + RECORDING_LAG_MS && event.quorate && !("ringId" in event))
        node.boot.downtime.mayHaveRunSinceMs = node.boot.bootedMs;
      break;
    case "token-late":
      reading.stalls.push(stallFromLateTokens(entry, event.gapSeconds, event.count));
      break;
    case "token-lost":
      beginStall(reading, entry);
      break;
    case "token-back":
      endStall(node, atMs);
      break;
    case "ring-degraded":
      reading.degradations.push({
        ...periodEndingAtEntry(entry, atMs),
        by,
        isMulticast: reading.timersAt(atMs).isMulticast,
        signs: event.signs,
        abnormalRetransmits: event.retransmits,
        links: event.links,
      });
      break;
    case "total-votes-changed": // Shows only that the node ran: the total follows from members and quorum device.
    case "corosync-paused": // See recordedPauses().
    case "ring-renewed": // Only for comparing clocks.
    case "totem-configured": // See clocks/timers.ts.
      break;
  }
}

function pairsAcross(sides: readonly (readonly NodeId[])[]): readonly (readonly NodeId[])[] {
  return sides.flatMap((side, index) => {
    const others = sides.slice(index + 1).flat();
    return side.flatMap((node) => others.map((other) => [node, other]));
  });
}

function addConfigChange(reading: JournalScanState, entry: JournalEntry, edit: ConfigEdit): void {
  const { by, atMs, sinceMs = atMs } = entry;
  reading.configChanges.push({ ...periodEndingAtEntry(entry, sinceMs), edit });
  if (edit.subject !== "qdevice") return;
  const node = reading.node(by);
  if (node.qdeviceRemoval) node.qdeviceRemoval.endMs = atMs;
  delete node.qdeviceRemoval;
  if (edit.action !== "removed") return;
  node.qdeviceRemoval = { ...periodEndingAtEntry(entry, sinceMs), endMs: Infinity };
  reading.qdeviceRemovals.push(node.qdeviceRemoval);
}

function toTokenState(isTokenLost: boolean | undefined): TokenStateBeforeDrop {
  if (isTokenLost === undefined) return "unknown";
  return isTokenLost ? "lost" : "kept";
}

/**
 * Whether node `by` recorded `node-left` for `peer` late, because `by` was frozen or its exporter was not watching when
 * the two lost contact. A timely record proves that `by` was running at that moment, but a late record does not.
 */
function isDelayedRecord(reading: JournalScanState, { by, atMs, sinceMs }: JournalEntry, peer: NodeId): boolean {
  const { freeze } = reading.node(by);
  if (sinceMs !== undefined) return true;
  if (freeze === undefined) return false;
  const metMs = reading.contact.endedAt(by, peer) ?? 0;
  const hasRejoined = metMs > freeze.endMs - RECORDING_LAG_MS && metMs < atMs - RECORDING_LAG_MS;
  if (hasRejoined) return false;
  const { tokenMs, detectionMs } = reading.timersAt(atMs);
  const frozenMs = periodLengthMs(freeze);
  // After a freeze that is shorter than the token timeout, the node's records are late by at most the length of the
  // freeze.
  if (frozenMs <= tokenMs) return atMs < freeze.endMs + frozenMs;
  // After a longer freeze, the peers may have dropped the node. The node notices that only after it has resumed, has
  // caught up, and has waited for its own timeouts. A loss of contact that began before then is put down to the freeze.
  const apartMs = reading.contact.lostSince(by, peer) ?? atMs;
  return apartMs < freeze.endMs + detectionMs + Math.min(frozenMs, CATCH_UP_AFTER_FREEZE_MS);
}

/**
 * Handles `observation-started`. Its initial quorum state and members show which losses of quorum or contact exist, and
 * which have ended while the exporter was not watching.
 */
function handleObservationStarted(
  reading: JournalScanState,
  entry: JournalEntry,
  isQuorate: boolean,
  members: readonly NodeId[],
): void {
  const { by, atMs, sinceMs = atMs } = entry;
  const node = reading.node(by);
  node.starts.push(atMs);
  reading.quorum.settle(!isQuorate, by);
  if (isQuorate) reading.quorumSightings.push(periodEndingAtEntry(entry, atMs));
  reading.gaps.push(periodEndingAtEntry(entry, sinceMs));
  delete node.waitingSinceMs;
  // While a former node was a member, the node that has its ID now was not missing.
  const memberIds = members.map(originalNodeId);
  for (const peer of reading.peersAt(entry)) {
    if (!memberIds.includes(peer)) reading.contact.find(entry, peer);
    else if (!isStaleMember(reading, by, peer)) reading.contact.settle(false, by, peer);
  }
}

/**
 * Node `by` lists `peer` as a member. Returns whether that is out of date, which can happen in two cases. In the first,
 * `peer` has recorded that `by` left, and has not seen it rejoin. In the second, `by` hung or was paused, after which
 * corosync lists its old members until it notices that they are gone.
 */
function isStaleMember(reading: JournalScanState, by: NodeId, peer: NodeId): boolean {
  if (reading.contact.isWatchedBy(peer, by)) return true;
  const { freeze } = reading.node(by);
  const apartMs = reading.contact.lostSince(by, peer);
  return (
    freeze !== undefined && apartMs !== undefined && apartMs < freeze.endMs + reading.timersAt(apartMs).detectionMs
  );
}

function handleCorosyncLost(
  reading: JournalScanState,
  { by, atMs, isUndated = false }: JournalEntry,
  { call, code }: ConnectionFailure,
): void {
  const node = reading.node(by);
  // corosync was already not answering. If it was hanging and the new error is not another timeout, it has now exited,
  // which ends the hang. Any other repeated error is ignored.
  if (node.silence && node.silence === node.freeze && code !== "TIMEOUT") {
    node.silence.endMs = atMs;
    discardHangCausedByExit(reading, node, atMs);
  } else if (node.silence) return;
  const period = { nodes: [by], startMs: atMs, endMs: Infinity };
  endStall(node, atMs);
  if (call === "votequorum_initialize" || code === "CS_ERR_ACCESS") {
    // Record a gap rather than a downtime, because an exporter that cannot connect does not know whether corosync runs.
    const gap: WithMutableEnd<Gap> = { ...period, isUnwatched: code === "CS_ERR_ACCESS" };
    node.silence = gap;
    reading.gaps.push(gap);
    return;
  }
  const downtime: WithMutableEnd<Downtime> = {
    ...period,
    node: by,
    kind: code === "TIMEOUT" ? "hung" : "ended",
    isUndated,
  };
  node.silence = downtime;
  reading.downtimes.push(downtime);
  if (downtime.kind === "hung") node.freeze = downtime;
  else delete node.freeze;
}

function discardHangCausedByExit(
  { downtimes }: JournalScanState,
  { freeze, silence }: NodeScanState,
  exitMs: number,
): void {
  if (freeze && freeze === silence && exitMs - freeze.startMs < UNRESPONSIVE_AT_EXIT_MS)
    downtimes.splice(downtimes.lastIndexOf(freeze), 1);
}

function handleCorosyncBack(node: NodeScanState, atMs: number): void {
  if (node.silence) node.silence.endMs = atMs;
  node.starts.push(atMs);
  delete node.silence;
}

function addBoot(reading: JournalScanState, entry: JournalEntry, wasStopped: boolean): void {
  const { by, atMs, sinceMs = atMs } = entry;
  const node = reading.node(by);
  const period = periodEndingAtEntry(
    entry,
    wasStopped ? sinceMs : Math.max(sinceMs, lastJoinSeenByPeersMs(reading, entry)),
  );
  if (wasStopped) discardHangCausedByExit(reading, node, sinceMs);
  const wasDown = node.silence !== undefined && node.silence !== node.freeze;
  delete node.freeze;
  const stop = wasDown ? "shut-down" : "rebooted";
  const bootedMs = Math.max(period.startMs, kernelStartMs(entry));
  const downtime: Downtime = {
    ...period,
    node: by,
    kind: wasStopped ? stop : "reset",
    isUndated: entry.isUndated === true,
    ...(bootedMs > period.startMs && atMs > bootedMs + MAX_BOOT_MS && { mayHaveRunSinceMs: bootedMs }),
  };
  reading.downtimes.push(downtime);
  node.boot = { downtime, bootedMs };
}

/** Returns -Infinity for an old journal, which lacks the monotonic time. */
function kernelStartMs({ atMs, event }: JournalEntry): number {
  return atMs - (event.monotonicSeconds ?? Infinity) * 1000;
}

/**
 * Returns when a peer last saw this node join before the node's reset, or 0 if no such join is known. The join proves
 * that the node still ran, possibly after its own last record.
 *
 * The latest join may also come from the new boot, in which corosync can start before the exporter. A join therefore
 * counts only if it precedes the new boot, or if the peer has since lost the node, a link to it, or the token.
 */
function lastJoinSeenByPeersMs(reading: JournalScanState, boot: JournalEntry): number {
  const node = boot.by;
  const { lastJoin } = reading.node(node);
  if (lastJoin === undefined) return 0;
  const { by: witness, atMs: joinedMs } = lastJoin;
  if (joinedMs < kernelStartMs(boot)) return joinedMs;
  const isLostAgain =
    reading.contact.lostSince(witness, node) !== undefined ||
    reading.node(witness).stall !== undefined ||
    reading.timersAt(joinedMs).links.some((link) => (reading.link(link).lostSince(witness, node) ?? 0) > joinedMs);
  return isLostAgain ? joinedMs : 0;
}

function recordedPauses(entries: readonly JournalEntry[]): readonly Pause[] {
  const pauses: Pause[] = [];
  for (const entry of entries) {
    const { event, by, atMs } = entry;
    if (event.kind === "corosync-paused")
      pauses.push({ ...periodEndingAtEntry(entry, atMs - event.seconds * 1000), node: by, hasClockStopped: false });
  }
  return pauses;
}

function addPause(reading: JournalScanState, { hasClockStopped, ...period }: Pause): void {
  const node = reading.node(period.node);
  const pause: Downtime = { ...period, kind: "paused" };
  const isInHang =
    node.freeze?.kind === "hung" && node.freeze.endMs > Math.max(pause.startMs, pause.endMs - RECORDING_LAG_MS);
  if (!isInHang) node.freeze = pause;
  // When corosync recovers from a hang, it reports the same time span as a pause. Do not add that pause as a second
  // downtime. The hang says more: the exporter observed it, which proves that the host kept running.
  if (!isInHang || hasClockStopped) reading.downtimes.push(pause);
}

function stallFromLateTokens({ by, atMs, sinceMs }: JournalEntry, gapSeconds: number, times: number): TokenStall {
  const gapMs = Math.round(gapSeconds * 1000);
  const startMs = sinceMs ?? atMs - gapMs;
  return { nodes: [by], startMs, latestStartMs: startMs, endMs: startMs + gapMs, isTokenLost: false, times };
}

function handleExporterRestart(node: NodeScanState, { atMs, sinceMs }: JournalEntry): void {
  node.starts.push(atMs);
  endStall(node, sinceMs ?? atMs);
}

function beginStall(reading: JournalScanState, { by, atMs, sinceMs = atMs }: JournalEntry): void {
  const node = reading.node(by);
  endStall(node, sinceMs);
  node.stall = {
    nodes: [by],
    startMs: sinceMs,
    latestStartMs: Math.max(sinceMs, atMs - reading.timersAt(atMs).tokenMs),
    endMs: Infinity,
    isTokenLost: true,
    times: 1,
  };
  node.lastStall = node.stall;
  reading.stalls.push(node.stall);
}

function endStall(node: NodeScanState, atMs: number): void {
  if (node.stall) node.stall.endMs = Math.max(node.stall.startMs, atMs);
  delete node.stall;
  delete node.isAwaitingRing;
}

/**
 * Reopens the node's last stall after a drop that was recorded without a ring ID. Such a drop means that totem has
 * formed a membership, but votequorum has not announced it yet. Until that announcement, corosync delivers no messages
 * and still reports its old quorum state, so the stall is not really over.
 */
function prolongStall(reading: JournalScanState, { by, atMs }: JournalEntry): void {
  const node = reading.node(by);
  const { lastStall, recordsRings = false } = node;
  const mayLackEnd = !recordsRings || atMs < (reading.evictedUntil.get(by) ?? 0);
  if (lastStall === undefined || mayLackEnd || lastStall.endMs < atMs - RECORDING_LAG_MS) return;
  lastStall.endMs = Infinity;
  node.stall = lastStall;
  node.isAwaitingRing = true;
}

function handleSettledMembership(node: NodeScanState, { event, atMs, sinceMs = atMs }: JournalEntry): void {
  if ("ringId" in event) node.recordsRings = true;
  if (node.isAwaitingRing) endStall(node, sinceMs);
}

/** Opens and closes losses to match what the node sees now, in case the journals missed their beginning or end. */
function applyCurrentView(reading: JournalScanState, node: NodeId, view: CurrentNodeView): void {
  if (reading.node(node).silence) return;
  reading.quorum.settle(!view.isQuorate, node);
  // After the quorum device is removed, `lacksQdeviceVote` is false because there is no device. That must not count as
  // the return of a vote that was lost before the removal.
  if (!reading.node(node).qdeviceRemoval) reading.qdevice.settle(view.lacksQdeviceVote, node);
  for (const member of view.members) reading.contact.settle(false, node, member);
  for (const { nodeId, link, connected } of view.links) {
    reading.link(link).settle(!connected, node, nodeId);
  }
}

function periodEndingAtEntry({ by, atMs }: JournalEntry, startMs: number): Period {
  // Clamp the start to the end, because a host can boot with its clock behind the last record of its previous boot.
  return { nodes: [by], startMs: Math.min(Math.max(0, Math.round(startMs)), atMs), endMs: atMs };
}
