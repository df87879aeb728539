// Bits of `flags` in `struct votequorum_info`.

/** `VOTEQUORUM_INFO_*`, with the names of corosync.conf. */
export const flagBits = {
  two_node: 1,
  quorate: 2,
  wait_for_all: 4,
  last_man_standing: 8,
  auto_tie_breaker: 16,
  allow_downscale: 32,
  qdevice_registered: 64,
  qdevice_alive: 128,
  qdevice_cast_vote: 256,
  qdevice_master_wins: 512,
} as const;

export type VotequorumFlag = keyof typeof flagBits;

export function hasFlag(flags: number, flag: VotequorumFlag): boolean {
  return (flags & flagBits[flag]) !== 0;
}

/** Whether the votes can be enough for quorum. With auto_tie_breaker, half of them can, which corosync rounds down. */
export function mayHaveEnoughVotes(
  votes: { readonly totalVotes: number; readonly quorumVotes: number; readonly expectedVotes: number },
  hasTieBreaker: boolean,
): boolean {
  const isTie = votes.totalVotes === Math.floor(votes.expectedVotes / 2);
  return votes.totalVotes >= votes.quorumVotes || (hasTieBreaker && isTie);
}

/** CAST_VOTE is only valid while a quorum device is registered. */
export function isQdeviceVoting(flags: number): boolean {
  return hasFlag(flags, "qdevice_registered") && hasFlag(flags, "qdevice_cast_vote");
}

/** corosync does not start with a quorum device and one of these options. */
export const flagsExcludingQdevice: readonly VotequorumFlag[] = [
  "two_node",
  "last_man_standing",
  "auto_tie_breaker",
  "allow_downscale",
];

/** Whether corosync itself lowers the expected votes to the nodes that are left. */
export function adaptsExpectedVotes(flags: number): boolean {
  return hasFlag(flags, "last_man_standing") || hasFlag(flags, "allow_downscale");
}
