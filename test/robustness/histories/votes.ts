// votequorum's rules, from votequorum(5) and corosync-qdevice(8).
import { DEAD, MEMBER, type NodeInfo } from "../../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import type { History, Mode } from "./history.ts";

export type Layout = Pick<History, "nodes" | "mode" | "qdeviceDecidesSeconds">;

export interface Partition {
  /** The IDs in the node list. */
  readonly listed: readonly number[];
  readonly wasListChanged: boolean;
  readonly members: readonly number[];
  /** The size of the largest partition with quorum that one of the members comes from, or 0. */
  readonly quorateBefore: number;
  /** The members for which the quorum device votes. */
  readonly withQdeviceVote: readonly number[];
  readonly isForced: boolean;
}

export interface Votes {
  readonly isQuorate: boolean;
  /** Node 1 first. */
  readonly infos: readonly NodeInfo[];
  /** Set after `corosync-quorumtool -e`. */
  readonly typedExpectedVotes: number | undefined;
}

const modeFlags: Readonly<Record<Mode, number>> = {
  majority: 0,
  two_node: flagBits.two_node | flagBits.wait_for_all,
  wait_for_all: flagBits.wait_for_all,
  auto_tie_breaker: flagBits.auto_tie_breaker,
  last_man_standing: flagBits.last_man_standing | flagBits.wait_for_all,
  "qdevice ffsplit": flagBits.qdevice_registered | flagBits.qdevice_alive,
  "qdevice lms": flagBits.qdevice_registered | flagBits.qdevice_alive,
};

export function hasQdevice({ mode }: Layout): boolean {
  return mode.startsWith("qdevice");
}

function qdeviceVotesOf(mode: Mode, nodes: number): number {
  if (mode === "qdevice lms") return nodes - 1;
  return mode === "qdevice ffsplit" ? 1 : 0;
}

/** When pcs changes the node list, it sets two_node for two nodes that have nothing else to break a tie. */
function modeOf(layout: Layout, nodes: number): Mode {
  const { mode } = layout;
  if (mode === "auto_tie_breaker" || hasQdevice(layout)) return mode;
  if (nodes === 2) return "two_node";
  return mode === "two_node" ? "majority" : mode;
}

/** The votes as one member counts them. */
export function countVotes(layout: Layout, partition: Partition, ownId: number): Votes {
  const { listed, wasListChanged, members, quorateBefore, withQdeviceVote, isForced } = partition;
  // A removed node counts for as long as it is a member.
  const nodes = new Set([...listed, ...members]).size;
  const mode = wasListChanged ? modeOf(layout, nodes) : layout.mode;
  const qdeviceVotes = qdeviceVotesOf(mode, nodes);
  // Beside a quorum device, lower expected votes give no quorum, so the first member gets more votes instead.
  const addedVotes = isForced ? qdeviceVotes : 0;
  const typedExpectedVotes = isForced && qdeviceVotes === 0 ? members.length : undefined;
  const expectedVotes =
    typedExpectedVotes ??
    (mode === "last_man_standing" && quorateBefore > 0
      ? Math.max(quorateBefore, members.length)
      : nodes + qdeviceVotes);
  const totalVotes = members.length + addedVotes + (withQdeviceVote.includes(ownId) ? qdeviceVotes : 0);
  const quorum = mode === "two_node" ? 1 : Math.floor(expectedVotes / 2) + 1;
  const winsTie = mode === "auto_tie_breaker" && totalVotes === nodes / 2 && members[0] === listed[0];
  const isWaiting = (modeFlags[mode] & flagBits.wait_for_all) !== 0 && quorateBefore === 0 && members.length < nodes;
  const isQuorate = (totalVotes >= quorum || winsTie) && !isWaiting;
  const flags = modeFlags[mode] | (isQuorate ? flagBits.quorate : 0);
  const infos = Array.from({ length: layout.nodes }, (_, index) => ({
    nodeId: index + 1,
    state: members.includes(index + 1) ? MEMBER : DEAD,
    votes: index + 1 === members[0] ? 1 + addedVotes : 1,
    expectedVotes,
    flags: flags | (hasQdevice(layout) && withQdeviceVote.includes(index + 1) ? flagBits.qdevice_cast_vote : 0),
    qdeviceVotes,
    highestExpected: expectedVotes,
    totalVotes,
    quorum,
  }));
  return { isQuorate, infos, typedExpectedVotes };
}
