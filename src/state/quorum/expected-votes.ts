// Finds changes of expected votes: each settled value is compared with the last one, whatever was stopped in between.
//
// A value has not settled while corosync recalculates it, or while corosync starts. A new corosync has only the value of
// its own files. It adopts that of a quorate partition, and adds the votes of a quorum device only once the members and
// the device together exceed the node list. A value that somebody sets during the start has settled at once.
import { MEMBER } from "./corosync-event.ts";
import { isQdeviceVoting } from "./flags.ts";
import { wereExpectedVotesTypedLower } from "./forced.ts";
import { nodeListVotes } from "./margin.ts";
import { hasCmapAnswered } from "./poll.ts";
import type { ExpectedVotesReading, State } from "./state.ts";

interface VotesChange {
  readonly from: number;
  readonly to: number;
}

/** Call after a poll, and after the first read of the configuration, because a value of the start has to wait for that. */
export function trackExpectedVotes(state: State): State {
  const reading = finalReading(state);
  if (reading === undefined) return state;
  const { known, config } = state;
  const last = known.expectedVotesReading;
  const settled = () => withReading(state, { ...reading, isSettled: true }, reading.votes);
  if (last !== undefined && isBeyondStart(last, reading)) return settled();

  // Until the configuration has been read again, the last settled value may be that of another cluster.
  if (config !== undefined && !hasCmapAnswered(state)) return withReading(state, last ?? reading);
  if (wereVotesForcedHere(state)) return settled();
  if (known.quorate !== true) return withReading(state, reading);

  const qdeviceVotes = state.infos[0]?.qdeviceVotes ?? 0;
  if (qdeviceVotes === 0) return settled();
  if (config === undefined) return withReading(state, reading);
  const allVotes = nodeListVotes(config) + qdeviceVotes;
  const awaitsQdeviceVotes = reading.votes >= nodeListVotes(config) && reading.votes < allVotes;
  if (!awaitsQdeviceVotes) return settled();

  // The last node may stay off for days. A change need not wait for it if the start cannot lead back to the old value.
  const { settledExpectedVotes = allVotes } = known;
  const canReturn = settledExpectedVotes >= reading.votes && settledExpectedVotes <= allVotes;
  return withReading(state, reading, canReturn ? settledExpectedVotes : allVotes);
}

/** The change that was made to the running corosync between two states, if any. It is an event of the journal. */
export function witnessedChange(before: State, after: State): VotesChange | undefined {
  const { expectedVotesReading: from } = before.known;
  const { expectedVotesReading: to } = after.known;
  if (from === undefined || to?.isSettled !== true || from.votes === to.votes) return undefined;
  return isBeyondStart(from, to) || wereVotesForcedHere(after) ? { from: from.votes, to: to.votes } : undefined;
}

/**
 * Returns a change of expected votes that was made while corosync on this node was stopped or had not joined yet. Such
 * a change raises the counter, but gets no event in the journal. The event would have the time at which this node
 * noticed the change, and `why` would report that as the time at which it was made.
 */
export function missedChange(before: State, after: State): VotesChange | undefined {
  const { settledExpectedVotes: from } = before.known;
  const { settledExpectedVotes: to } = after.known;
  if (from === undefined || to === undefined || from === to) return undefined;
  const witnessed = witnessedChange(before, after);
  const isCounted = witnessed !== undefined && Math.sign(witnessed.to - witnessed.from) === Math.sign(to - from);
  return isCounted ? undefined : { from, to };
}

/**
 * While corosync starts, its expected votes can change by themselves as nodes join. Returns true if that cannot explain
 * the next reading, because the start was already over, or because the number of members has stayed the same.
 */
function isBeyondStart(last: ExpectedVotesReading, next: ExpectedVotesReading): boolean {
  return last.isSettled || (next.votes !== last.votes && next.memberCount === last.memberCount);
}

/** cmap shows this even if the exporter was not connected at the time. */
function wereVotesForcedHere({ config }: State): boolean {
  return config !== undefined && wereExpectedVotesTypedLower(config);
}

/** The expected votes of the last poll, unless corosync is about to recalculate them. */
function finalReading({ infos, areInfosProvisional }: State): ExpectedVotesReading | undefined {
  const [own] = infos;
  if (own === undefined) return undefined;
  const members = infos.filter(({ state }) => state === MEMBER);
  const nodeVotes = own.totalVotes - (isQdeviceVoting(own.flags) ? own.qdeviceVotes : 0);
  // A node that is alone has nobody to take expected votes from, even during a sync.
  const isSyncing = areInfosProvisional && members.length > 1;
  // A poll lists only nodes that a callback has named, but the votes of a joining node can arrive before the callback.
  const isJoining = nodeVotes > members.reduce((sum, { votes }) => sum + votes, 0);
  // A reload sets the value of the file. A moment later, corosync raises it to the votes of the members and the device.
  const isTooLow = own.expectedVotes < nodeVotes + own.qdeviceVotes;
  if (isSyncing || isJoining || isTooLow) return undefined;
  return { votes: own.expectedVotes, memberCount: members.length, isSettled: false };
}

function withReading(
  state: State,
  expectedVotesReading: ExpectedVotesReading,
  settledExpectedVotes = state.known.settledExpectedVotes,
): State {
  return { ...state, known: { ...state.known, expectedVotesReading, settledExpectedVotes } };
}
