// Applies the answer to a poll. During a sync it is provisional: votequorum recalculates as the nodes report in, and the
// quorate flag can drop and return without corosync ever declaring it. So the quorum callback decides, unless membership
// is stuck and the callback may never come.
import type { Instant } from "../../instant.ts";
import { DEAD, MEMBER, type NodeInfo } from "./corosync-event.ts";
import { hasFlag, isQdeviceVoting } from "./flags.ts";
import { membershipStuckSince, isMembershipChanging } from "./member-change.ts";
import type { State } from "./state.ts";

/** By this time after corosync has accepted the connection, cmap has been read, unless it cannot be read at all. */
export const FIRST_READ_MS = 2_000;

export function applyPoll(state: State, infos: readonly [NodeInfo, ...NodeInfo[]], askedAt: Instant): State {
  const [own] = infos;
  const isStuck = membershipStuckSince(state) !== undefined;
  const isUndeclared = state.isUndeclared && !isStuck && !hasCmapAnswered(state);
  const dropped = droppedMembers(state, infos);
  const isProvisional =
    isMembershipChanging({ ...state, isUndeclared }) || dropped.length > 0 || hasUnannouncedMember(state, infos);
  const members = remainingMembers(state, dropped);
  return {
    ...state,
    known: {
      ...state.known,
      ...(members && { members }),
      ...((!isProvisional || isStuck) && { quorate: hasFlag(own.flags, "quorate") }),
      expectedVotes: own.expectedVotes,
      totalVotes: own.totalVotes,
      isQdeviceVoting: isQdeviceVoting(own.flags),
    },
    connection: { kind: "answering" },
    isLost: false,
    polledAt: askedAt,
    infos,
    areInfosProvisional: isProvisional,
    isUndeclared,
    isGathering: state.isGathering || dropped.length > 0,
    sync: state.sync === "running" ? "running" : "none",
  };
}

/** Whether cmap has answered since the exporter connected. That proves the sync has ended, because a sync blocks cmap. */
export function hasCmapAnswered({ configAt, connectedAt }: State): boolean {
  return configAt !== undefined && configAt.monotonicMs > connectedAt.monotonicMs;
}

/**
 * Returns the members that have turned dead since the previous poll, which a sync shows before its first callback. A
 * joining node is also marked as dead, but is left out because it was not a member in that poll.
 */
function droppedMembers({ known, infos: before }: State, infos: readonly NodeInfo[]): readonly number[] {
  return infos
    .filter(({ state, nodeId }) => state === DEAD && known.members?.includes(nodeId))
    .map(({ nodeId }) => nodeId)
    .filter((nodeId) => before.some((info) => info.nodeId === nodeId && info.state === MEMBER));
}

/**
 * Whether the poll shows a member that no callback has listed yet. A joining node's votes can arrive before the callback.
 */
function hasUnannouncedMember({ known: { members } }: State, infos: readonly NodeInfo[]): boolean {
  return members !== undefined && infos.some(({ state, nodeId }) => state === MEMBER && !members.includes(nodeId));
}

/**
 * Removes the dropped nodes from the members if no callback came since the last poll. votequorum sends no callback while
 * totem keeps forming new memberships.
 */
function remainingMembers(
  { known, calledBackAt, polledAt }: State,
  dropped: readonly number[],
): readonly number[] | undefined {
  const isSilent = calledBackAt.monotonicMs < (polledAt?.monotonicMs ?? 0);
  if (!isSilent || dropped.length === 0) return known.members;
  return known.members?.filter((nodeId) => !dropped.includes(nodeId));
}
