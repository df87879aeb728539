// Whether somebody has changed the votes at runtime so that fewer nodes have quorum than corosync.conf requires. This is
// the one definition of forced quorum, for every mode of votequorum.
import type { Instant } from "../../instant.ts";
import { type ClusterConfig, cmapNumber } from "../cmap/cluster-config.ts";
import { MEMBER, type NodeInfo } from "./corosync-event.ts";
import { adaptsExpectedVotes } from "./flags.ts";
import { configuredExpectedVotes, nodeListVotes, trackedExpectedVotes } from "./margin.ts";
import type { State } from "./state.ts";

/** A number of votes that is in force, and the one that corosync.conf gives. */
interface VotesDifference {
  readonly votes: number;
  readonly configured: number;
}

export interface ForcedVotes {
  /** As after `corosync-quorumtool -e`. */
  readonly loweredExpected: VotesDifference | undefined;
  /** As after `corosync-quorumtool -v`. */
  readonly raisedMembers: readonly (VotesDifference & { readonly nodeId: number })[];
  /**
   * Whether this node has only taken over the expected votes of the partition that it joined. That also happens when
   * corosync is restarted in turn with a longer node list.
   */
  readonly isOnlyAdopted: boolean;
  /** Whether the members would be short of a majority with the votes of corosync.conf. */
  readonly isMinority: boolean;
}

/** The statistics are read after the configuration, which can therefore be this much older than its event. */
const CONFIG_READ_MS = 1_000;

/** The votes that are forced now, if any. */
export function currentForcedVotes(state: State): ForcedVotes | undefined {
  return state.known.areVotesForced === true ? compareVotesWithConfig(state) : undefined;
}

/** Call after a poll. That alone does not prove forced votes, because a reload changes them seconds before it is read. */
export function suspectForcedVotes(before: State, state: State, at: Instant): State {
  const { known, votesDifferSince = at } = state;
  if (compareVotesWithConfig(state) !== undefined || awaitsConfig(before, state)) return { ...state, votesDifferSince };
  if (state.areInfosProvisional || (state.votesDifferSince === undefined && !known.areVotesForced)) return state;
  return { ...state, votesDifferSince: undefined, known: { ...known, areVotesForced: false } };
}

/**
 * Whether expected votes have dropped, or were suspected, too recently for the configuration to explain that. With a quorum
 * device or last_man_standing, only the number that was typed may show that they are forced, and that is read from cmap.
 */
function awaitsConfig(before: State, { known, votesDifferSince, configAt }: State): boolean {
  if (known.areVotesForced === true || configAt === undefined) return false;
  if (votesDifferSince !== undefined) return configAt.monotonicMs - votesDifferSince.monotonicMs < CONFIG_READ_MS;
  return (known.expectedVotes ?? 0) < (before.known.expectedVotes ?? 0);
}

/** Call after a read of the configuration. The votes are forced if they differed before it, and still do. */
export function confirmForcedVotes(before: State, state: State, at: Instant): State {
  // If this read is the first after a reload, the last poll can be from before that reload.
  if (haveConfiguredVotesChanged(before.config, state.config)) return state;
  const { known, votesDifferSince = at } = state;
  const isConfirmed = at.monotonicMs - votesDifferSince.monotonicMs >= CONFIG_READ_MS;
  if (!isConfirmed || compareVotesWithConfig(state) === undefined) return state;
  return { ...state, known: { ...known, areVotesForced: true } };
}

function haveConfiguredVotesChanged(from: ClusterConfig | undefined, to: ClusterConfig | undefined): boolean {
  return from !== undefined && to !== undefined && configuredExpectedVotes(from) !== configuredExpectedVotes(to);
}

function compareVotesWithConfig({ infos, config, isUnlisted }: State): ForcedVotes | undefined {
  const [own] = infos;
  if (own === undefined || config === undefined || isUnlisted) return undefined;
  const loweredExpected = findLoweredExpectedVotes(own, config);
  const raisedMembers = infos.flatMap(({ nodeId, state, votes }) => {
    if (state !== MEMBER) return [];
    const configured = config.nodes.find((node) => node.nodeId === nodeId)?.votes ?? votes;
    return votes > configured ? [{ nodeId, votes, configured }] : [];
  });
  if (loweredExpected === undefined && raisedMembers.length === 0) return undefined;
  const regularVotes = raisedMembers.reduce((sum, { votes, configured }) => sum - votes + configured, own.totalVotes);
  return {
    loweredExpected,
    raisedMembers,
    isOnlyAdopted: raisedMembers.length === 0 && !wereExpectedVotesTypedLower(config),
    isMinority: 2 * regularVotes <= regularExpectedVotes(own, config),
  };
}

function findLoweredExpectedVotes(own: NodeInfo, config: ClusterConfig): VotesDifference | undefined {
  const { expectedVotes, qdeviceVotes, flags } = own;
  // `typed` is the number that was given to "corosync-quorumtool -e". corosync keeps it in cmap even after the other nodes
  // have joined and raised the expected votes again, so it is in force only while those are no higher. They may exceed
  // it by the votes of the quorum device, which corosync always adds, whether or not the device votes.
  const typed = typedExpectedVotes(config) ?? Infinity;
  const isTypedInForce = wereExpectedVotesTypedLower(config) && expectedVotes <= typed + qdeviceVotes;
  // A node that joins such a partition adopts its expected votes, although nothing was typed there.
  const isAdopted = expectedVotes < leastRegularExpectedVotes(config) && !adaptsExpectedVotes(flags);
  if (!isTypedInForce && !isAdopted) return undefined;
  const configured = regularExpectedVotes(own, config);
  return expectedVotes < configured ? { votes: expectedVotes, configured } : undefined;
}

export function wereExpectedVotesTypedLower(config: ClusterConfig): boolean {
  return (typedExpectedVotes(config) ?? Infinity) < leastRegularExpectedVotes(config);
}

/** With expected_votes_tracking, corosync does not expect a new node until that has joined. */
function leastRegularExpectedVotes(config: ClusterConfig): number {
  return Math.min(configuredExpectedVotes(config), trackedExpectedVotes(config) ?? Infinity);
}

function regularExpectedVotes({ qdeviceVotes }: NodeInfo, config: ClusterConfig): number {
  const isOverridden = "quorum.expected_votes" in config.quorum;
  return isOverridden ? configuredExpectedVotes(config) : nodeListVotes(config) + qdeviceVotes;
}

/** What `corosync-quorumtool -e` or a reload has last set. corosync leaves it alone when it adapts the expected votes. */
export function typedExpectedVotes({ quorum }: ClusterConfig): number | undefined {
  return cmapNumber(quorum, "runtime.votequorum.ev_barrier");
}
