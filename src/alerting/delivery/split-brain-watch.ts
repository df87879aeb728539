// Notices a split brain. Neither side can see one in corosync, so a node on which the cluster works asks the exporters of
// the nodes that it misses whether it works there too. A node that does not answer is no evidence.
import { hasWorkingQuorum } from "../../api/health.ts";
import { memberIds } from "../../api/members.ts";
import { outageFindings } from "../../state/health/outages.ts";
import { findSplitBrainSides, type PartitionIds } from "../../state/health/split-brain.ts";
import { type CurrentQuorum, isMember } from "../../state/quorum/current.ts";
import type { ObservedSplitBrain } from "../messages/view.ts";
import type { PeerWatchDeps } from "./peer-watch.ts";

/** A node can be off for months, so it is asked rarely until it turns out to have quorum. */
const QUERY_INTERVAL_MS = 15_000;
const CONFIRM_INTERVAL_MS = 5_000;

interface SplitBrainWatch {
  /** Call after each batch of events. Asks the missing nodes if the interval has passed. */
  readonly update: (quorum: CurrentQuorum | undefined) => void;
  readonly current: () => ObservedSplitBrain | undefined;
}

interface SplitBrainWatchDeps extends Omit<PeerWatchDeps, "receivers"> {
  /** Called when answers have confirmed or ended a split brain. */
  readonly onAnswered: () => void;
}

export function createSplitBrainWatch({ askStatus, nowMs, onAnswered, onError }: SplitBrainWatchDeps): SplitBrainWatch {
  /** The members of this partition, or undefined unless the cluster works here. */
  let ownSide: PartitionIds | undefined;
  /** The members that the missing nodes have last reported, for those on which the cluster works. */
  let otherSides: readonly PartitionIds[] = [];
  let sinceMs: number | undefined;
  let answeredMs = -Infinity;
  let isAsking = false;

  function sides(): readonly PartitionIds[] {
    return ownSide === undefined || otherSides.length === 0 ? [] : findSplitBrainSides([ownSide, ...otherSides]);
  }

  async function ask(nodeIds: readonly number[]): Promise<void> {
    const statuses = await Promise.all(nodeIds.map((nodeId) => askStatus(nodeId).catch(() => undefined)));
    const wasSplit = sinceMs !== undefined;
    isAsking = false;
    answeredMs = nowMs();
    otherSides = statuses.flatMap((status) =>
      status?.quorum && hasWorkingQuorum(status) ? [memberIds(status.quorum)] : [],
    );
    sinceMs = sides().length > 0 ? (sinceMs ?? answeredMs) : undefined;
    if (wasSplit || sinceMs !== undefined) onAnswered();
  }

  return {
    update(quorum) {
      const missing = quorum?.quorate === true ? quorum.nodes.filter((node) => !isMember(node)) : [];
      // The time restarts only when all nodes are back or quorum is lost. If it also did while this side is blocked for a
      // moment, a flapping node would hide the split brain.
      if (missing.length === 0) sinceMs = undefined;
      if (quorum === undefined || missing.length === 0 || outageFindings(quorum).length > 0) {
        ownSide = undefined;
        otherSides = [];
        return;
      }
      ownSide = quorum.nodes.filter(isMember).map(({ nodeId }) => nodeId);
      const intervalMs = sinceMs === undefined ? QUERY_INTERVAL_MS : CONFIRM_INTERVAL_MS;
      if (isAsking || nowMs() < answeredMs + intervalMs) return;
      isAsking = true;
      ask(missing.map(({ nodeId }) => nodeId)).catch(onError);
    },
    current() {
      const found = sides();
      return found.length > 0 && sinceMs !== undefined ? { sides: found, lastedMs: answeredMs - sinceMs } : undefined;
    },
  };
}
