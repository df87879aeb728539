// Notices a split brain. corosync shows each side only its own members. So a node on which the cluster works asks the
// exporters of the missing nodes whether it works there too. A node that does not answer does not count as a side.
import { workingSideOfAnswer } from "../../api/verdict.ts";
import type { CurrentQuorum } from "../../state/quorum/current.ts";
import { findSplitBrainSides, type PartitionIds, workingSideOf } from "../../state/verdict/sides.ts";
import { missingNodeIds } from "../../state/verdict/voters.ts";
import type { PeerWatchDeps } from "./peer-watch.ts";

/**
 * The missing nodes are queried only this often, because a node can be off for months. Once an answer shows a split
 * brain, `CONFIRM_INTERVAL_MS` applies instead.
 */
const QUERY_INTERVAL_MS = 15_000;
const CONFIRM_INTERVAL_MS = 5_000;
/**
 * A split brain is reported only once it has lasted this long. With two_node, both sides of a split normally have
 * quorum until one is fenced, and nobody has to intervene. Prometheus' rule has the same delay.
 */
const LASTING_AFTER_MS = 60_000;
/**
 * A split brain is recorded in the journal once it has lasted this long, which is two query intervals before a message
 * reports it. The two sides notice the split brain at different times, and the side that sends the first message may be
 * powered off soon after. The margin lets the other side record the split brain by then, so that `why` can find it.
 */
const CONFIRMED_AFTER_MS = LASTING_AFTER_MS - 2 * QUERY_INTERVAL_MS;
/**
 * If a split brain is seen again within this time, its duration keeps counting from the original start. Otherwise each
 * lost answer, restart of an exporter or flapping node would restart the count, and the split brain might never reach
 * `LASTING_AFTER_MS` and be reported.
 */
const LONGEST_GAP_MS = 30_000;

/** A split brain that the latest answers of the other side show. */
interface ObservedSplitBrain {
  readonly sides: readonly PartitionIds[];
  /** Whether it has lasted longer than fencing normally takes to end it. Only then is a message sent about it. */
  readonly isLasting: boolean;
  /** How long ago the other side was asked. It may have been fenced since. */
  readonly ageMs: number;
}

/** The times of one split brain, on the monotonic clock. */
interface Episode {
  readonly sinceMs: number;
  /** The time from the first answer that showed the split brain to the latest one that did. */
  readonly lengthMs: number;
  /** Since when the answers have not shown the split brain. It is missing while they do. */
  readonly unseenSinceMs?: number;
}

interface SplitBrainWatch {
  /** Call after each batch of events. Asks the missing nodes if the interval has passed. */
  readonly update: (quorum: CurrentQuorum | undefined) => void;
  readonly current: () => ObservedSplitBrain | undefined;
}

interface SplitBrainWatchDeps extends Omit<PeerWatchDeps, "receivers"> {
  /** Called when answers show a split brain, or no longer do. */
  readonly onAnswered: () => void;
  /** Called once for each split brain that has gone on for long enough to be recorded. */
  readonly onConfirmed: (sides: readonly PartitionIds[]) => void;
}

export function createSplitBrainWatch(deps: SplitBrainWatchDeps): SplitBrainWatch {
  const { askStatus, nowMs, onAnswered, onConfirmed, onError } = deps;
  /** The members of this partition, or undefined unless the cluster works here. */
  let ownSide: PartitionIds | undefined;
  /**
   * One entry per missing node: the members of that node's partition, according to its last answer. An entry is
   * undefined if the node did not answer, or if the cluster does not work on it.
   */
  let otherSides: readonly (PartitionIds | undefined)[] = [];
  let episode: Episode | undefined;
  /** When the round of queries that produced `otherSides` began, and when it ended. */
  let askedMs = -Infinity;
  let answeredMs = -Infinity;
  let isAsking = false;

  function sides(): readonly PartitionIds[] {
    return ownSide === undefined || otherSides.length === 0 ? [] : findSplitBrainSides([ownSide, ...otherSides]);
  }

  function noteSeen(): void {
    const { sinceMs = nowMs(), lengthMs: earlierLengthMs = 0 } = episode ?? {};
    episode = { sinceMs, lengthMs: nowMs() - sinceMs };
    if (earlierLengthMs < CONFIRMED_AFTER_MS && episode.lengthMs >= CONFIRMED_AFTER_MS) onConfirmed(sides());
  }

  function noteUnseen(): void {
    otherSides = [];
    episode &&= { unseenSinceMs: nowMs(), ...episode };
  }

  async function ask(nodeIds: readonly number[]): Promise<void> {
    const startedMs = nowMs();
    const statuses = await Promise.all(nodeIds.map((nodeId) => askStatus(nodeId).catch(() => null)));
    isAsking = false;
    askedMs = startedMs;
    answeredMs = nowMs();
    otherSides = statuses.map(workingSideOfAnswer);
    if (sides().length > 0) noteSeen();
    else noteUnseen();
    if (episode !== undefined) onAnswered();
  }

  return {
    update(quorum) {
      const missing = quorum?.quorate === true ? missingNodeIds(quorum) : [];
      if (missing.length === 0 || nowMs() - (episode?.unseenSinceMs ?? Infinity) > LONGEST_GAP_MS) episode = undefined;
      ownSide = missing.length > 0 ? workingSideOf(quorum) : undefined;
      if (ownSide === undefined) {
        noteUnseen();
        return;
      }
      const intervalMs = episode === undefined ? QUERY_INTERVAL_MS : CONFIRM_INTERVAL_MS;
      if (isAsking || nowMs() < answeredMs + intervalMs) return;
      isAsking = true;
      ask(missing).catch(onError);
    },
    current() {
      const found = sides();
      if (found.length === 0) return undefined;
      return { sides: found, isLasting: (episode?.lengthMs ?? 0) >= LASTING_AFTER_MS, ageMs: nowMs() - askedMs };
    },
  };
}
