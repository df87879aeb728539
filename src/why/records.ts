// The input of `why`: what the exporters of a cluster have recorded, and what they see now.
import type { CmapValues, TotemSettings } from "../state/cmap/cluster-config.ts";
import type { KnownEvent } from "../state/quorum/recorded-event.ts";

export type NodeId = number;

/** The events of one node, in the order in which they were recorded. */
export type NodeJournal = readonly KnownEvent[];

export interface ClusterRecords {
  /** All configured nodes. */
  readonly nodeIds: readonly NodeId[];
  /** Only the nodes whose exporter answers have a record. */
  readonly records: ReadonlyMap<NodeId, NodeRecord>;
  /** The current totem settings. They are used only if no journal has a `totem-configured` event. */
  readonly totem: TotemSettings | undefined;
  readonly isTwoNode: boolean;
  readonly hasLastManStanding?: boolean;
  /** Whether a quorum device is configured now. undefined if no exporter knows the configuration. */
  readonly hasQdevice?: boolean | undefined;
  /** How long corosync waits for the quorum device. */
  readonly syncTimeoutMs?: number | undefined;
  /** When the journals were read, by the cluster's clock. */
  readonly nowMs: number;
}

export interface NodeRecord {
  readonly journal: NodeJournal;
  /** Whether older events are missing. */
  readonly isTruncated: boolean;
  /** How far the node's clock is ahead of the cluster's. */
  readonly clockOffsetMs: number;
  /** When the node's CLOCK_MONOTONIC was 0, according to the node's wall clock as it is set now. */
  readonly monotonicZeroMs?: number;
  /**
   * Whether corosync has not been started since the host booted. This is taken from the node's status rather than its
   * journal. The journal shows only that the exporter cannot connect, which also happens if corosync runs but the
   * exporter is not allowed to access it.
   */
  readonly isNotStarted?: boolean;
  readonly view: CurrentNodeView | undefined;
}

/** What a node sees now. It fills in for changes that the journal missed while corosync or the exporter restarted. */
export interface CurrentNodeView {
  readonly isQuorate: boolean;
  /** Whether the node is missing the quorum device's vote. False if there is no quorum device. */
  readonly lacksQdeviceVote: boolean;
  readonly members: readonly NodeId[];
  readonly links: readonly CurrentLink[];
}

interface CurrentLink {
  readonly nodeId: NodeId;
  readonly link: number;
  readonly connected: boolean;
}

export type NodeNameLookup = (nodeId: NodeId) => string;

/**
 * Whether two_node is in effect, according to `quorum`, which holds votequorum's keys in cmap. This reads the runtime
 * key, because corosync ignores the configured option if there is a third node or a quorum device.
 */
export function isTwoNode(quorum: CmapValues): boolean {
  return quorum["runtime.votequorum.two_node"] === 1;
}

/** Whether votequorum's keys in cmap show that last_man_standing is on. */
export function hasLastManStanding(quorum: CmapValues): boolean {
  return quorum["quorum.last_man_standing"] === 1;
}
