// Tracks for how long the cluster has worked on this node without some of its voters. Nodes are scraped at different
// times, so only such periods can show Prometheus that two partitions had quorum at the same time.
import type { Instant } from "../../instant.ts";
import { conditionOf } from "../verdict/condition.ts";
import type { PartitionView } from "../verdict/view.ts";
import { countMissingVoters } from "../verdict/voters.ts";
import { MEMBER } from "./corosync-event.ts";
import { currentQuorumState } from "./current.ts";
import type { Partition, State } from "./state.ts";

/**
 * A shorter interruption does not end the period, because the sides of a split brain keep trying to merge over a lossy
 * ring. This has to stay well below the minute for which CorosyncSplitBrain requires two periods to overlap.
 */
const LONGEST_INTERRUPTION_MS = 30_000;

interface RingView extends PartitionView {
  readonly ringNodeId: number | undefined;
}

export function trackPartition(state: State, at: Instant): Partition | undefined {
  // Deriving the current quorum is costly, so a healthy cluster skips it.
  if (state.partition === undefined && isComplete(state)) return undefined;
  return updatePartition(state.partition, currentQuorumState(state, at), at);
}

/** @param view undefined while corosync does not answer */
export function updatePartition(
  before: Partition | undefined,
  view: RingView | undefined,
  at: Instant,
): Partition | undefined {
  const isRecent = before !== undefined && at.monotonicMs - before.workedAt.monotonicMs <= LONGEST_INTERRUPTION_MS;
  const kept = isRecent && view?.quorate !== false ? before : undefined;
  if (view?.ringNodeId === undefined || conditionOf(view) !== "works") return kept;
  if (countMissingVoters(view) === 0) return undefined;
  const since = kept?.leaderId === view.ringNodeId ? kept.since : at;
  return { leaderId: view.ringNodeId, since, workedAt: at };
}

/** Forced quorum lowers the expected votes, so the votes alone do not show that all nodes are members. */
function isComplete({ infos, config }: State): boolean {
  const [own] = infos;
  const nodes = config !== undefined && config.nodes.length > 0 ? config.nodes : infos;
  const members = infos.filter(({ state }) => state === MEMBER);
  return own !== undefined && own.totalVotes >= own.expectedVotes && members.length >= nodes.length;
}
