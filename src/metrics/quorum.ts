// Quorum and votes.
import { type VotequorumFlag, hasFlag } from "../state/quorum/flags.ts";
import { configuredVotes } from "../state/quorum/margin.ts";
import type { MetricSample, ScrapeSnapshot, MetricSection } from "./section.ts";
import { countMissingVoters } from "../state/verdict/voters.ts";
import { isRetransmitStorm } from "../state/ring/degradation.ts";

/** The flags that `votequorum_flag` exports. The other flags of votequorum have metrics of their own. */
const votequorumOptionFlags = [
  "two_node",
  "wait_for_all",
  "last_man_standing",
  "auto_tie_breaker",
  "allow_downscale",
] as const satisfies readonly VotequorumFlag[];

/** After this time, the first read of cmap has ended or timed out. */
const FIRST_CMAP_READ_SECONDS = 3;

export const quorumSection: MetricSection = {
  title: "Quorum and votes",
  absent:
    "While `votequorum_up` is 0, all others are absent. `votequorum_partition_age_seconds` is absent while no voter is missing, or the cluster does not work on this node. `votequorum_sync_in_progress` can also be absent for up to 3 s after connecting. It and `votequorum_sync_blocked_seconds` are absent while messages do not get through, if the exporter has seen no membership change since it connected.",
  metrics: {
    votequorum_up: {
      help: "Whether corosync answered within the last poll interval plus timeout (votequorum_getinfo).",
      read: ({ quorum }) => quorum !== undefined,
    },
    votequorum_quorate: {
      help: "Whether the partition of this node has quorum (VOTEQUORUM_INFO_QUORATE).",
      read: ({ quorum }) => quorum?.quorate,
    },
    votequorum_expected_votes: {
      help: "Votes that this node expects in the whole cluster (votequorum_info.node_expected_votes).",
      read: ({ quorum }) => quorum?.expectedVotes,
    },
    votequorum_configured_votes: {
      help: "Votes of all configured nodes and the quorum device; absent without a node list (nodelist, votequorum_info.qdevice_votes).",
      read: ({ quorum, config }) => quorum && config && configuredVotes(config, quorum.qdevice.votes),
    },
    votequorum_highest_expected_votes: {
      help: "Highest expected votes of any node in this partition (votequorum_info.highest_expected).",
      read: ({ quorum }) => quorum?.highestExpectedVotes,
    },
    votequorum_total_votes: {
      help: "Votes present in this partition, with those of the quorum device (votequorum_info.total_votes).",
      read: ({ quorum }) => quorum?.totalVotes,
    },
    votequorum_quorum_votes: {
      help: "Votes needed for quorum (votequorum_info.quorum).",
      read: ({ quorum }) => quorum?.quorumVotes,
    },
    votequorum_node_failures_tolerated: {
      help: "How many nodes can fail at once, whichever they are, with every survivor keeping quorum; 0 without quorum (computed from votequorum_info).",
      read: ({ quorum }) => quorum?.nodeFailuresTolerated,
    },
    votequorum_missing_voters: {
      help: "Voting nodes that are not members of this partition, plus 1 if a quorum device is configured and does not vote; without a node list, each expected vote of an unknown node counts as one (votequorum_info.node_state, VOTEQUORUM_INFO_QDEVICE_CAST_VOTE).",
      read: ({ quorum }) => quorum && countMissingVoters(quorum),
    },
    votequorum_flag: {
      help: "Whether an option of votequorum(5) is in force (votequorum_info.flags).",
      read: ({ quorum }) =>
        quorum && votequorumOptionFlags.map((flag) => ({ labels: { flag }, value: hasFlag(quorum.flags, flag) })),
      labelNames: ["flag"],
    },
    votequorum_qdevice_registered: {
      help: "Whether a quorum device is registered at this node (VOTEQUORUM_INFO_QDEVICE_REGISTERED).",
      read: ({ quorum }) => quorum?.qdevice.isRegistered,
    },
    votequorum_qdevice_alive: {
      help: "Whether the quorum device polls votequorum in time (VOTEQUORUM_INFO_QDEVICE_ALIVE).",
      read: ({ quorum }) => quorum?.qdevice.isAlive,
    },
    votequorum_qdevice_cast_vote: {
      help: "Whether the quorum device votes for this node (VOTEQUORUM_INFO_QDEVICE_CAST_VOTE).",
      read: ({ quorum }) => quorum?.qdevice.castsVote,
    },
    votequorum_qdevice_votes: {
      help: "Votes of the quorum device, cast or not (votequorum_info.qdevice_votes).",
      read: ({ quorum }) => quorum?.qdevice.votes,
    },
    votequorum_ring_representative_node_id: {
      help: "Node ID that leads this partition: nodes with the same value are in one partition (ring ID of the node list callback).",
      read: ({ quorum }) => quorum?.ringNodeId,
    },
    votequorum_partition_age_seconds: {
      help: "How long this node has had quorum in a partition that lacks some voters and is led by the node leader_id; the count restarts after a loss of quorum, or a block of over 30 s (node list and quorum callbacks).",
      read: partitionAge,
      labelNames: ["leader_id"],
    },
    votequorum_sync_in_progress: {
      help: "Whether a membership change is in progress, so that members and votes are provisional (node list and quorum callbacks, stats.srp.gather_entered).",
      read: isSyncing,
    },
    votequorum_sync_blocked_seconds: {
      help: "How long cluster membership has been stuck, which blocks services; 0 during a normal membership change (node list and quorum callbacks, stats.srp.gather_entered).",
      read: blockedSeconds,
    },
  },
};

function partitionAge({ state: { partition }, quorum, at }: ScrapeSnapshot): readonly MetricSample[] {
  if (quorum === undefined || partition === undefined) return [];
  const seconds = (at.monotonicMs - partition.since.monotonicMs) / 1e3;
  return [{ labels: { leader_id: String(partition.leaderId) }, value: seconds }];
}

/**
 * Returns undefined just after connecting, until cmap answers or times out, because no callback announces a sync that
 * began earlier.
 */
function isSyncing(scrape: ScrapeSnapshot): boolean | undefined {
  const { quorum, config } = scrape;
  if (quorum === undefined || mayHideStuckSync(scrape)) return undefined;
  const awaitsCmap = config === undefined && quorum.observedSeconds < FIRST_CMAP_READ_SECONDS;
  return awaitsCmap && !quorum.isSyncing ? undefined : quorum.isSyncing;
}

function blockedSeconds(scrape: ScrapeSnapshot): number | undefined {
  const { quorum, at } = scrape;
  if (quorum === undefined || mayHideStuckSync(scrape)) return undefined;
  return (at.monotonicMs - (quorum.blockedSince ?? at).monotonicMs) / 1e3;
}

/**
 * A sync cannot end while a member gets no messages. If it began before the exporter connected, corosync shows nothing of
 * it but the retransmits.
 */
function mayHideStuckSync({ state, quorum, at }: ScrapeSnapshot): boolean {
  return (
    quorum?.isSyncing === false &&
    quorum.blockedSince === undefined &&
    !state.hasSeenSyncEnd &&
    isRetransmitStorm(state, at)
  );
}
