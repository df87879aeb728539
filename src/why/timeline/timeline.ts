// What the journals show, as periods on one clock. The later stages read nothing else: they never see an event.
import type { Group } from "../../groups.ts";
import type { ConfigEdit } from "../../state/cmap/config-edits.ts";
import type { DegradedLink } from "../../state/quorum/change.ts";
import type { DegradationSign } from "../../state/ring/degradation.ts";
import type { ClockPause } from "../clocks/pauses.ts";
import type { TotemTimersLookup } from "../clocks/timers.ts";
import type { Period, PeriodIndex } from "../periods.ts";
import type { NodeId } from "../records.ts";
import type { LinkState, NodePairLinks } from "./links.ts";
import type { LossPeriod } from "./losses.ts";

/**
 * Every list of periods is indexed by node and time, because 32 full journals have 320,000 events. lookups.ts has the
 * common queries.
 */
export interface Timeline {
  readonly nodeIds: readonly NodeId[];
  /** The nodes whose journal was read. */
  readonly answering: readonly NodeId[];
  /** When each node was first recorded as a new entry of the node list. Nodes that were there all along are missing. */
  readonly addedAtMs: ReadonlyMap<NodeId, number>;
  /** The answering nodes whose exporter is new enough to record boots and pauses. */
  readonly recordingDowntimes: ReadonlySet<NodeId>;
  /** The nodes whose exporter is new enough to record when it has reached corosync. */
  readonly recordingStarts: ReadonlySet<NodeId>;
  /** The nodes on which corosync has not been started since their last boot. */
  readonly notStarted: readonly NodeId[];
  /** How long a node can keep its old quorum state while it waits for the quorum device. */
  readonly qdeviceWaitMs: number;
  readonly isTwoNode: boolean;
  readonly hasLastManStanding: boolean;
  /** For how long a sync waits for the quorum device. undefined unless the cluster is known to have one now. */
  readonly syncTimeoutMs: number | undefined;
  /** Whether the cluster is known to have no quorum device now. */
  readonly hasNoQdevice: boolean;
  readonly nowMs: number;
  readonly timersAt: TotemTimersLookup;

  readonly downtimes: PeriodIndex<Downtime>;
  /** Times about which a node's journal says nothing. */
  readonly gaps: PeriodIndex<Period>;
  /** Periods during which a node was paused together with its clock, at a time that is not known more exactly. */
  readonly undatedPauses: PeriodIndex<ClockPause>;

  /** Times in which two nodes were not in one partition. */
  readonly contactLosses: PeriodIndex<LossPeriod>;
  /** The losses of contact whose beginning one of the two nodes recorded, by dropping the other. */
  readonly separations: PeriodIndex<NodePairSeparation>;
  /** A node's losses of contact that ended after a time, in the order of their ends. */
  readonly reunionsOf: (node: NodeId, afterMs: number) => Iterable<LossPeriod>;
  readonly linkFailures: PeriodIndex<LinkFailure>;
  /** Returns what is known about the links between two nodes, whose IDs must be in ascending order. */
  readonly linksOf: (pair: readonly NodeId[]) => NodePairLinks;
  readonly stalls: PeriodIndex<TokenStall>;
  readonly degradations: PeriodIndex<NetworkDegradation>;

  readonly quorumLosses: PeriodIndex<LossPeriod>;
  /** The moments at which a node gained quorum, or had it when the observation started. */
  readonly quorumSightings: PeriodIndex<Period>;
  readonly qdeviceLosses: PeriodIndex<LossPeriod>;
  readonly expectedVotes: PeriodIndex<ExpectedVotesChange>;
  readonly configChanges: PeriodIndex<ConfigChange>;
  /** From the removal of the quorum device until one is added. */
  readonly qdeviceRemovals: PeriodIndex<Period>;
  /** The moments at which an exporter recorded a split brain, once for each pair of nodes on different sides. */
  readonly splitBrainSightings: readonly Period[];
}

/** A time in which corosync did not run on a node, by that node's own record. */
export interface Downtime extends Period {
  readonly node: NodeId;
  readonly kind: DowntimeKind;
  /** Whether its beginning is only a guess. */
  readonly isUndated?: boolean;
  /** For an exit, whether corosync crashed, if the PID file showed that. */
  readonly hasCrashed?: boolean | undefined;
}

export type DowntimeKind =
  /** The host booted, after corosync and then the exporter had been stopped. */
  | "shut-down"
  /** The host booted. The exporter had been stopped while corosync still ran, and has not seen what happened then. */
  | "rebooted"
  /** The host booted, and the exporter had not been stopped. */
  | "reset"
  /** corosync exited. */
  | "ended"
  /** corosync did not answer the exporter. */
  | "hung"
  /** corosync measured a pause, or the node's clock lost time. */
  | "paused";

/** One node dropped another from its membership, or each dropped the other. */
export interface NodePairSeparation extends LossPeriod {
  /** The entry of `contactLosses` from which this separation was derived. */
  readonly loss: LossPeriod;
  /** The state of the links when the separation began. */
  readonly links: LinkState;
  /** When the previous separation of the two ended; 0 without one. */
  readonly togetherSinceMs: number;
}

/** One link between two nodes failed, or flapped. */
export interface LinkFailure extends Period, Pick<LossPeriod, "reports"> {
  readonly link: number;
  readonly episodes: Group<LossPeriod>;
}

/** A time in which a node saw no token. */
export interface TokenStall extends Period {
  /**
   * The latest time at which the stall can have begun. A node that keeps receiving resent copies of the token can only
   * estimate `startMs`, and that estimate is too early if another node joins or leaves meanwhile.
   */
  readonly latestStartMs: number;
  /** False if the token came back before its timeout. */
  readonly isTokenLost: boolean;
  /**
   * How many late tokens this stall represents. Late tokens are recorded in batches, and the stall for a batch has the
   * start of the first one and the length of the longest.
   */
  readonly times: number;
}

/** Signs of a bad network that a node saw before an incident. */
export interface NetworkDegradation extends Period {
  readonly by: NodeId;
  readonly signs: readonly DegradationSign[];
  /** The retransmits in the minute before the incident, or 0 if there were no more than a healthy ring has. */
  readonly abnormalRetransmits: number;
  readonly isMulticast: boolean;
  readonly links: readonly DegradedLink[];
}

export interface ExpectedVotesChange extends Period {
  readonly from: number;
  readonly to: number;
  readonly isDecrease: boolean;
}

/** A node applied an edit of corosync.conf at some time in this period. */
export interface ConfigChange extends Period {
  readonly edit: ConfigEdit;
}

export function isHangOrPause({ kind }: Downtime): boolean {
  return kind === "hung" || kind === "paused";
}

export function isHostReboot({ kind }: Downtime): boolean {
  return kind === "reset" || kind === "shut-down" || kind === "rebooted";
}

export function hasKnownTime({ isUndated }: Downtime): boolean {
  return isUndated !== true;
}
