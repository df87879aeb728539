// The timeline is the content of all journals, converted to periods on a common clock. The later stages of `why` work
// only with the timeline, and never read journal events.
import type { Group } from "../../groups.ts";
import type { ConfigEdit } from "../../state/cmap/config-edits.ts";
import type { DegradedLink } from "../../state/quorum/change.ts";
import { SAVE_INTERVAL_MS } from "../../state/quorum/state.ts";
import type { DegradationSign } from "../../state/ring/degradation.ts";
import type { ClockPause } from "../clocks/pauses.ts";
import type { TotemTimersLookup } from "../clocks/timers.ts";
import type { Period, PeriodIndex } from "../periods.ts";
import type { NodeId } from "../records.ts";
import type { LinkState, NodePairLinks } from "./links.ts";
import type { LossPeriod } from "./losses.ts";
import type { NodeListHistory } from "./node-lists.ts";

/**
 * Every list of periods is indexed by node and time, because 32 full journals have 320,000 events. lookups.ts has the
 * common queries.
 */
export interface Timeline {
  readonly nodeIds: readonly NodeId[];
  /** The nodes whose journal was read. */
  readonly answering: readonly NodeId[];
  readonly nodeLists: NodeListHistory;
  /** The answering nodes whose journal records boots and pauses, which an old journal does not. */
  readonly recordingDowntimes: ReadonlySet<NodeId>;
  /** The nodes whose journal has `observation-started` for each connection to corosync. An old journal lacks it. */
  readonly recordingStarts: ReadonlySet<NodeId>;
  /** The nodes on which corosync has not been started since their last boot. */
  readonly notStarted: readonly NodeId[];
  /** How long a node can keep its old quorum state while it waits for the quorum device. */
  readonly qdeviceWaitMs: number;
  readonly isTwoNode: boolean;
  readonly hasLastManStanding: boolean;
  /**
   * How long corosync waits for the quorum device after a membership change. Undefined unless the cluster is known to
   * have a quorum device now.
   */
  readonly syncTimeoutMs: number | undefined;
  /** Whether the cluster is known to have no quorum device now. */
  readonly hasNoQdevice: boolean;
  readonly nowMs: number;
  readonly timersAt: TotemTimersLookup;

  readonly downtimes: PeriodIndex<Downtime>;
  readonly gaps: PeriodIndex<Gap>;
  /**
   * Pauses in which a node's clock stopped too, and whose start is unknown. Each period is the range somewhere within
   * which the pause happened.
   */
  readonly undatedPauses: PeriodIndex<ClockPause>;

  /** Times in which two nodes were not in one partition. */
  readonly contactLosses: PeriodIndex<LossPeriod>;
  /** The losses of contact whose beginning one of the two nodes recorded, by dropping the other. */
  readonly separations: PeriodIndex<NodePairSeparation>;
  readonly joins: PeriodIndex<Join>;
  /** Returns the node's losses of contact that ended after `afterMs`, sorted by `endMs`. */
  readonly reunionsOf: (node: NodeId, afterMs: number) => Iterable<LossPeriod>;
  readonly linkFailures: PeriodIndex<LinkFailure>;
  /** Returns what is known about the links between two nodes, whose IDs must be in ascending order. */
  readonly linksOf: (pair: readonly NodeId[]) => NodePairLinks;
  readonly stalls: PeriodIndex<TokenStall>;
  readonly degradations: PeriodIndex<NetworkDegradation>;

  readonly quorumLosses: PeriodIndex<LossPeriod>;
  /** The moments at which a node gained quorum, or already had quorum when its exporter connected to corosync. */
  readonly quorumSightings: PeriodIndex<Period>;
  readonly qdeviceLosses: PeriodIndex<LossPeriod>;
  readonly expectedVotes: PeriodIndex<ExpectedVotesChange>;
  readonly configChanges: PeriodIndex<ConfigChange>;
  /** The periods without a quorum device, each from the removal of the device until a device is configured again. */
  readonly qdeviceRemovals: PeriodIndex<Period>;
  /** The moments at which an exporter recorded a split brain, once for each pair of nodes on different sides. */
  readonly splitBrainSightings: readonly Period[];
}

/** A time in which corosync did not run on a node, by that node's own record. */
export interface Downtime extends Period {
  readonly node: NodeId;
  readonly kind: DowntimeKind;
  /** Whether `startMs` is only a guess. */
  readonly isUndated?: boolean;
  /** For the kind `ended`, whether corosync crashed, judging by its PID file. Undefined if that could not be told. */
  readonly hasCrashed?: boolean | undefined;
  /** For a boot after which the exporter started late, the earliest time at which corosync can have started. */
  readonly mayHaveRunSinceMs?: number;
}

export type DowntimeKind =
  /** The host booted, after corosync and then the exporter had been stopped. */
  | "shut-down"
  /**
   * The host booted. Before that, the exporter had been stopped while corosync still ran, so the journal does not show
   * how corosync and the host went down.
   */
  | "rebooted"
  /** The host booted, and the exporter had not been stopped. */
  | "reset"
  /** corosync exited. */
  | "ended"
  /** corosync did not answer the exporter. */
  | "hung"
  /** corosync measured a pause, or the node's clock lost time. */
  | "paused";

/** A time about which a node's journal says nothing. */
export interface Gap extends Period {
  /** Whether the exporter did not run or was refused, and so could not even have noticed a start of corosync. */
  readonly isUnwatched?: boolean;
}

/** The moment at which another node saw a node join. */
export interface Join extends Period {
  /** Whether the other node had only just started. The node that joined may then have been running for a long time. */
  readonly isWitnessNew: boolean;
}

/** One node dropped another from its membership, or each dropped the other. */
export interface NodePairSeparation extends LossPeriod {
  /** The entry of `contactLosses` from which this separation was derived. */
  readonly loss: LossPeriod;
  /** The state of the links when the separation began. */
  readonly links: LinkState;
  /** When the previous separation of the same two nodes ended, or 0 if this is their first. */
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

/**
 * Returns the time from which the node was certainly down. The downtime of a reset starts at the node's last record,
 * but the node may have kept running for up to `SAVE_INTERVAL_MS` after that record.
 */
export function certainlyDownSinceMs({ kind, startMs, endMs }: Downtime): number {
  return kind === "reset" ? Math.min(startMs + SAVE_INTERVAL_MS, endMs) : startMs;
}
