// Finds the times at which a node was seen running by its peers. A pause of the node must lie between such sightings.
import { getOrAdd, type Period, type PeriodIndex, subtractPeriods } from "../periods.ts";
import type { NodeId } from "../records.ts";
import { RECORDING_LAG_MS } from "../tolerances.ts";
import type { JournalEntry, JournalSegment } from "./segments.ts";
import { pingTimeoutMs, type TotemTimersLookup } from "./timers.ts";

/**
 * A period in which the node was seen running. Any pause must have ended by `startMs` or begun after `endMs`.
 *
 * The two times can be reversed. If the node is only known to have run at some moment between 10:00 and 10:01, a pause
 * must have ended by 10:01 or begun after 10:00. `startMs` is then 10:01, and `endMs` is 10:00.
 */
type SeenRunningPeriod = Period;

/** After a peer has recorded a node's join, the node records its own events about that join within this time. */
const JOIN_RECORD_LAG_MS = 1000;
/**
 * After a peer has recorded that a node left cleanly, the node itself records the exit of its corosync within this
 * time. If a poll was pending at the exit, libqb can take 2 s to report that the poll has failed.
 */
const EXIT_RECORD_LAG_MS = 2500;

/**
 * Returns the periods in which no other node saw `node` running. It can have been paused only in these periods. They
 * can overlap, but none lies within another.
 *
 * The other nodes may have been paused too, as on a shared hypervisor. `misdated` holds the periods in which a node's
 * clock fell behind. What a peer recorded in such a period has unreliable times, and is ignored.
 */
export function periodsUnseenByPeers(
  node: NodeId,
  journals: readonly (readonly JournalSegment[])[],
  misdated: PeriodIndex<Period>,
  timersAt: TotemTimersLookup,
): readonly Period[] {
  const sightings = journals.flatMap((journal) => {
    const witness = journal[0]?.by ?? node;
    if (witness === node) return [];
    return periodsSeenRunning(journal, node, timersAt).filter(
      ({ startMs }) => misdated.of(witness, startMs, startMs).length === 0,
    );
  });
  const always = { nodes: [node], startMs: -Infinity, endMs: Infinity };
  return subtractPeriods(always, sightings)
    .filter(({ startMs }, index, all) => startMs !== all[index + 1]?.startMs)
    .filter(({ endMs }, index, all) => endMs !== all[index - 1]?.endMs);
}

/** Returns the times at which a peer saw `node` running. `journal` holds the segments of that peer, oldest first. */
function periodsSeenRunning(
  journal: readonly JournalSegment[],
  node: NodeId,
  timersAt: TotemTimersLookup,
): readonly SeenRunningPeriod[] {
  const sightings: SeenRunningPeriod[] = [];
  for (const segment of journal) {
    const { entries, endMs } = segment;
    for (const entry of entries) {
      const sighting = sightingFromEvent(entry, node, timersAt);
      if (sighting) sightings.push(sighting);
    }
    const lastSignMs = segment === journal.at(-1) ? Infinity : endMs;
    sightings.push(...periodsAsRingMember(entries, lastSignMs, node, timersAt));
  }
  return sightings;
}

/** Derives from a peer's link or membership event about `node` when that node must have been running. */
function sightingFromEvent(
  { event, atMs, sinceMs = atMs }: JournalEntry,
  node: NodeId,
  timersAt: TotemTimersLookup,
): SeenRunningPeriod | undefined {
  if (!("nodeId" in event) || event.nodeId !== node) return undefined;
  const ranAfter = (endMs: number) => ({ nodes: [node], startMs: atMs, endMs });
  switch (event.kind) {
    case "link-up":
      return ranAfter(sinceMs);
    case "link-down":
      return ranAfter(sinceMs - pingTimeoutMs(timersAt(atMs)));
    case "node-joined":
      return ranAfter(sinceMs + JOIN_RECORD_LAG_MS);
    case "node-left":
      return event.isTokenLost === false ? ranAfter(sinceMs + EXIT_RECORD_LAG_MS) : undefined;
    case "node-added":
    case "config-changed":
      return undefined;
  }
}

/**
 * Returns the periods in which, by the `entries` of a peer, `node` was a member and the token circulated. The token
 * passes through every member, so `node` was running then.
 */
function periodsAsRingMember(
  entries: readonly JournalEntry[],
  lastSignMs: number,
  node: NodeId,
  timersAt: TotemTimersLookup,
): readonly SeenRunningPeriod[] {
  const sightings: SeenRunningPeriod[] = [];
  let isMember = false;
  let startMs: number | undefined;
  function end(endMs: number): void {
    // Ignore very short periods: after a token stall or a gap in the journal, the member list can be briefly out of
    // date.
    if (startMs !== undefined && endMs > startMs + RECORDING_LAG_MS) sightings.push({ nodes: [node], startMs, endMs });
    startMs = undefined;
  }
  /**
   * Ends the current period because, from `atMs` on, the peer's journal no longer shows `node` as a member. `node` may
   * have stopped earlier without any record, by up to `detectionMs` (the token timeout plus the consensus timeout). So
   * the period ends `detectionMs` before `atMs`.
   */
  function loseSight(atMs: number): void {
    end(atMs - timersAt(atMs).detectionMs);
    isMember = false;
  }

  for (const { event, atMs, sinceMs = atMs } of entries) {
    if (event.kind === "token-lost") {
      end(sinceMs);
    } else if (event.kind === "token-late" && startMs !== undefined) {
      const gapMs = event.gapSeconds * 1000;
      const backMs = Math.max(startMs, event.count > 1 ? atMs : sinceMs + gapMs);
      end(Math.min(sinceMs, atMs - gapMs));
      sightings.push({ nodes: [node], startMs: backMs, endMs: backMs });
      startMs = backMs;
    } else if (event.kind === "token-back" && isMember) {
      startMs ??= atMs;
    } else if (event.kind === "node-joined" && event.nodeId === node) {
      isMember = true;
      startMs ??= atMs;
    } else if (event.kind === "node-left" && event.nodeId === node) {
      if (event.isTokenLost === false) end(atMs);
      loseSight(sinceMs);
    } else if (event.kind === "corosync-lost") {
      loseSight(atMs);
    } else if (event.kind === "observation-started") {
      loseSight(sinceMs);
      isMember = event.members.includes(node);
      if (isMember) startMs = atMs;
    }
  }
  loseSight(lastSignMs);
  return sightings;
}

/**
 * Returns the periods in which a link to another node may have been up. Links are read only at intervals. If successive
 * readings are "down", "up", "up" and "down", the period runs from the first "down" to the second.
 */
export function periodsWithLinkUp({ entries, isPlaced }: JournalSegment): readonly Period[] {
  if (!isPlaced) return [];
  const times: Period[] = [];
  const upSince = new Map<number, Map<number, number>>();
  for (const { event, atMs, sinceMs = atMs } of entries) {
    if (event.kind !== "link-up" && event.kind !== "link-down") continue;
    const { link, nodeId } = event;
    const byNode = getOrAdd(upSince, link, () => new Map<number, number>());
    const startMs = byNode.get(nodeId);
    if (event.kind === "link-up") byNode.set(nodeId, sinceMs);
    else if (startMs !== undefined) times.push({ nodes: [nodeId], startMs, endMs: atMs });
  }
  return times;
}
