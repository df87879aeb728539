// Turns events into periods. This is the one place that says what each kind of event means for `why`.
import type { DegradationSign } from "../ring/degradation.ts";
import type { DegradedLink } from "../quorum/change.ts";
import type { Failure } from "../quorum/corosync-event.ts";
import type { Entry } from "./clocks.ts";
import { type LossHistory, type LossTracker, trackLosses } from "./losses.ts";
import { getOrAdd, lengthOf, type Period } from "./periods.ts";
import type { ClusterRecords, CurrentView, NodeId } from "./records.ts";
import {
  JITTER_MS,
  type Timers,
  type TimersAt,
  TOLERANCE_MS,
} from "./timers.ts";

/** A time in which corosync did not run, by the node's own record. */
export interface Outage extends Period {
  readonly kind: "shut-down" | "reset" | "ended" | "hung" | "paused";
}

/** A time in which a node saw no token. */
export interface Stall extends Period {
  /** False if it came back before its timeout. */
  readonly isTokenLost: boolean;
  /** Near misses are recorded in batches. A batch has the time of its first and the length of its longest. */
  readonly times: number;
}

export interface VotesChange extends Period {
  readonly isDecrease: boolean;
}

/** Signs of a bad network that a node saw before an incident. */
export interface Degradation extends Period {
  readonly by: NodeId;
  readonly signs: readonly DegradationSign[];
  readonly retransmits: number;
  readonly links: readonly DegradedLink[];
}

export interface Observations {
  readonly outages: readonly Outage[];
  /** Times about which a node's journal says nothing. */
  readonly gaps: readonly Period[];
  readonly stalls: readonly Stall[];
  readonly degradations: readonly Degradation[];
  readonly expectedVotes: readonly VotesChange[];
  readonly contactLosses: readonly LossHistory[];
  readonly quorumLosses: readonly LossHistory[];
  readonly qdeviceLosses: readonly LossHistory[];
  /** By link number. */
  readonly linkLosses: ReadonlyMap<number, readonly LossHistory[]>;
}

type Open<Item extends Period> = Omit<Item, "endMs"> & { endMs: number };

/** What is remembered about a node between its events. */
interface NodeReading {
  /** Of corosync and of the exporter. */
  readonly starts: number[];
  /** Set while corosync does not answer. */
  silence?: Open<Period>;
  /** Set while the token is lost. */
  stall?: Open<Stall>;
  /** The latest hang or pause. */
  freeze?: Outage;
}

interface Reading {
  readonly outages: Outage[];
  readonly gaps: Period[];
  readonly stalls: Stall[];
  readonly degradations: Degradation[];
  readonly expectedVotes: VotesChange[];
  readonly contact: LossTracker;
  readonly quorum: LossTracker;
  readonly qdevice: LossTracker;
  readonly link: (link: number) => LossTracker;
  readonly node: (node: NodeId) => NodeReading;
  readonly timersAt: TimersAt;
}

export function observe(
  entries: readonly Entry[],
  { records }: ClusterRecords,
  timersAt: TimersAt,
): Observations {
  const nodes = new Map<NodeId, NodeReading>();
  const links = new Map<number, LossTracker>();
  const node = (id: NodeId) => getOrAdd(nodes, id, () => ({ starts: [] }));
  const track = () => trackLosses((id) => node(id).starts);
  const reading: Reading = {
    outages: [],
    gaps: [],
    stalls: [],
    degradations: [],
    expectedVotes: [],
    contact: track(),
    quorum: track(),
    qdevice: track(),
    link: (link) => getOrAdd(links, link, track),
    node,
    timersAt,
  };
  for (const entry of entries) readEntry(reading, entry);
  for (const [id, { view, isTruncated }] of records) {
    if (view) readView(reading, id, view);
    const first = isTruncated && entries.find(({ by }) => by === id);
    if (first)
      reading.gaps.push({ nodes: [id], startMs: 0, endMs: first.atMs });
  }
  const { outages, gaps, stalls, degradations, expectedVotes } = reading;
  return {
    outages,
    gaps,
    stalls,
    degradations,
    expectedVotes,
    contactLosses: reading.contact.histories(),
    quorumLosses: reading.quorum.histories(),
    qdeviceLosses: reading.qdevice.histories(),
    linkLosses: new Map(
      [...links].map(([link, { histories }]) => [link, histories()]),
    ),
  };
}

function readEntry(reading: Reading, entry: Entry): void {
  const { change, by, atMs, sinceMs } = entry;
  const node = reading.node(by);
  switch (change.kind) {
    case "node-left":
      if (isOldNews(entry, node, reading.timersAt(atMs))) break;
      reading.contact.begin(entry, change.nodeId);
      break;
    case "node-joined":
      reading.contact.end(entry, change.nodeId);
      break;
    case "link-down":
      reading.link(change.link).begin(entry, change.nodeId);
      break;
    case "link-up":
      reading.link(change.link).end(entry, change.nodeId);
      break;
    case "quorum-lost":
      reading.quorum.begin(entry);
      break;
    case "quorum-gained":
      reading.quorum.end(entry);
      break;
    case "qdevice-vote-lost":
      reading.qdevice.begin(entry);
      break;
    case "qdevice-vote-gained":
      reading.qdevice.end(entry);
      break;
    case "expected-votes-changed":
      reading.expectedVotes.push({
        ...endingAt(entry, atMs),
        isDecrease: change.to < change.from,
      });
      break;
    case "corosync-lost":
      beginSilence(reading, entry, change);
      break;
    case "corosync-back":
      endSilence(node, atMs);
      break;
    case "corosync-paused":
      addPause(reading, entry, change.seconds);
      break;
    case "host-booted":
      reading.outages.push({
        ...endingAt(entry, sinceMs ?? atMs),
        kind: change.wasStopped ? "shut-down" : "reset",
      });
      restart(node, entry);
      break;
    case "exporter-started":
      reading.gaps.push(endingAt(entry, sinceMs ?? 0));
      restart(node, entry);
      break;
    case "observation-started":
      node.starts.push(atMs);
      reading.quorum.settle(!change.quorate, by);
      for (const member of change.members)
        reading.contact.settle(false, by, member);
      break;
    case "token-late":
      reading.stalls.push(nearMisses(entry, change.gapSeconds, change.count));
      break;
    case "token-lost":
      endStall(node, sinceMs ?? atMs);
      node.stall = {
        nodes: [by],
        startMs: sinceMs ?? atMs,
        endMs: Infinity,
        isTokenLost: true,
        times: 1,
      };
      reading.stalls.push(node.stall);
      break;
    case "token-back":
      endStall(node, atMs);
      break;
    case "ring-degraded":
      reading.degradations.push({
        ...endingAt(entry, atMs),
        by,
        signs: change.signs,
        retransmits: change.retransmits,
        links: change.links,
      });
      break;
    case "total-votes-changed": // Follows from the members and the quorum device.
    case "totem-configured": // See timers.ts.
      break;
    default:
      change satisfies never;
  }
}

/** A node that was frozen or unobserved learns late that others left, or that they dropped it. */
function isOldNews(
  { atMs, sinceMs }: Entry,
  { freeze }: NodeReading,
  { tokenMs, detectionMs }: Timers,
): boolean {
  if (sinceMs !== undefined) return true;
  if (freeze === undefined) return false;
  const frozenMs = lengthOf(freeze);
  const lateMs =
    frozenMs > tokenMs
      ? detectionMs + Math.min(frozenMs, 2 * TOLERANCE_MS)
      : frozenMs;
  return atMs < freeze.endMs + lateMs;
}

function beginSilence(
  reading: Reading,
  { by, atMs }: Entry,
  { call, code }: Failure,
): void {
  const node = reading.node(by);
  if (node.silence) return;
  const period = { nodes: [by], startMs: atMs, endMs: Infinity };
  endStall(node, atMs);
  if (call === "votequorum_initialize" || code === "CS_ERR_ACCESS") {
    // An exporter that cannot connect has not seen what happened to corosync.
    node.silence = period;
    reading.gaps.push(period);
    return;
  }
  const outage: Open<Outage> = {
    ...period,
    kind: code === "TIMEOUT" ? "hung" : "ended",
  };
  node.silence = outage;
  reading.outages.push(outage);
  if (outage.kind === "hung") node.freeze = outage;
  else delete node.freeze;
}

function endSilence(node: NodeReading, atMs: number): void {
  if (node.silence) node.silence.endMs = atMs;
  node.starts.push(atMs);
  delete node.silence;
}

function addPause(reading: Reading, entry: Entry, seconds: number): void {
  const node = reading.node(entry.by);
  const pause: Outage = {
    ...endingAt(entry, entry.atMs - seconds * 1000),
    kind: "paused",
  };
  // corosync also reports a hang as a pause. But the exporter saw that one, so the host was running.
  const isHang =
    node.freeze?.kind === "hung" &&
    node.freeze.endMs > Math.max(pause.startMs, pause.endMs - JITTER_MS);
  if (isHang) return;
  node.freeze = pause;
  reading.outages.push(pause);
}

function nearMisses(
  { by, atMs, sinceMs }: Entry,
  gapSeconds: number,
  times: number,
): Stall {
  const gapMs = Math.round(gapSeconds * 1000);
  const startMs = sinceMs ?? atMs - gapMs;
  return {
    nodes: [by],
    startMs,
    endMs: startMs + gapMs,
    isTokenLost: false,
    times,
  };
}

function restart(node: NodeReading, { atMs, sinceMs }: Entry): void {
  node.starts.push(atMs);
  endStall(node, sinceMs ?? atMs);
  delete node.freeze;
}

function endStall(node: NodeReading, atMs: number): void {
  if (node.stall) node.stall.endMs = Math.max(node.stall.startMs, atMs);
  delete node.stall;
}

function readView(reading: Reading, node: NodeId, view: CurrentView): void {
  if (reading.node(node).silence) return;
  reading.quorum.settle(!view.isQuorate, node);
  reading.qdevice.settle(view.lacksQdeviceVote, node);
  for (const member of view.members)
    reading.contact.settle(false, node, member);
  for (const { nodeId, link, connected } of view.links) {
    reading.link(link).settle(!connected, node, nodeId);
  }
}

function endingAt({ by, atMs }: Entry, startMs: number): Period {
  // A host can boot with a clock that is behind its last sign of life.
  return {
    nodes: [by],
    startMs: Math.min(Math.max(0, Math.round(startMs)), atMs),
    endMs: atMs,
  };
}
