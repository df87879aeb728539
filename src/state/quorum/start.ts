// Tells the expected votes that corosync has only while it starts from a change. A new corosync takes them from its own
// files, and corrects them as it meets other nodes: it adopts those of a quorate partition, and adds the votes of a quorum
// device only once the members and the device together exceed the node list. So until the start is over, a new value is a
// change only if the members have stayed the same, as when somebody forces the votes or reloads corosync.conf.
import { MEMBER, type NodeInfo } from "./corosync-event.ts";
import { hasFlag, isQdeviceVoting } from "./flags.ts";
import { nodeListVotes } from "./margin.ts";
import type { State } from "./state.ts";

/** The value of `membersWhileStarting` before the first poll, and while nodes join. */
export const UNSETTLED = 0;

/** Whether a difference in expected votes between two states is only a step in the start of corosync. */
export function isStepOfStart(before: State, after: State): boolean {
  const { membersWhileStarting } = before.known;
  if (membersWhileStarting === undefined || exceedsWhatStartCanAdd(before, after)) return false;
  return membersWhileStarting === UNSETTLED || membersWhileStarting !== settledMemberCount(after);
}

/** Call after a poll. The start is over once corosync has quorum and expects its device, or after a real change. */
export function trackStart(before: State, state: State): State {
  if (state.known.membersWhileStarting === undefined) return state;
  const members = settledMemberCount(state);
  const hasChanged = state.known.expectedVotes !== before.known.expectedVotes && !isStepOfStart(before, state);
  const isComplete = members !== UNSETTLED && state.known.quorate === true && !mayStillAddQdeviceVotes(state);
  return { ...state, known: { ...state.known, membersWhileStarting: hasChanged || isComplete ? undefined : members } };
}

/** Once a node has quorum, its start can add only the votes of the device, for which it may wait for days. */
function exceedsWhatStartCanAdd(before: State, { known: { expectedVotes = 0 } }: State): boolean {
  const {
    infos: [own],
    config,
  } = before;
  if (own === undefined || config === undefined) return false;
  const isWaitingForQdevice = hasFlag(own.flags, "quorate") && mayStillAddQdeviceVotes(before);
  return isWaitingForQdevice && expectedVotes > nodeListVotes(config) + own.qdeviceVotes;
}

function settledMemberCount({ infos, areInfosProvisional }: State): number {
  const [own] = infos;
  const members = infos.filter(({ state }) => state === MEMBER);
  if (own === undefined || hasVotesOfUnlistedNode(own, members)) return UNSETTLED;
  // A node that is alone has nobody to take expected votes from, even during a sync.
  return areInfosProvisional && members.length > 1 ? UNSETTLED : members.length;
}

/** A poll lists only nodes that a callback has named, but the votes of a joining node can arrive before the callback. */
function hasVotesOfUnlistedNode(own: NodeInfo, members: readonly NodeInfo[]): boolean {
  const qdeviceVotes = isQdeviceVoting(own.flags) ? own.qdeviceVotes : 0;
  return own.totalVotes > members.reduce((sum, { votes }) => sum + votes, qdeviceVotes);
}

/** When a whole cluster starts, it has quorum before the last node has joined, and expects all votes only then. */
function mayStillAddQdeviceVotes({ infos: [own], config }: State): boolean {
  if (own === undefined || own.qdeviceVotes === 0) return false;
  if (config === undefined) return true;
  const addedVotes = own.expectedVotes - nodeListVotes(config);
  return addedVotes >= 0 && addedVotes < own.qdeviceVotes;
}
