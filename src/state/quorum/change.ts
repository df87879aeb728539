// Changes, which the journal, the log and the API report. The API calls them events.
import type { TotemSettings } from "../cmap/cluster-config.ts";
import type { ConfigEdit } from "../cmap/config-edits.ts";
import type { ObservationTime } from "../../instant.ts";
import type { DegradationSign } from "../ring/degradation.ts";
import type { TokenChangePayload } from "../ring/token-change.ts";
import type { ConnectionFailure } from "./corosync-event.ts";

/** A value that changed. The first known value is not a change. */
export type Change = ChangePayload & ObservationTime;

export type ChangeKind = ChangePayload["kind"];

export type ChangePayload =
  | {
      readonly kind: "quorum-lost";
      /** Set if the quorum device voted until then and no member left, as when a shutdown stops corosync-qdevice. */
      readonly mayBeQdeviceStop?: boolean;
    }
  | { readonly kind: "quorum-gained" }
  | { readonly kind: "expected-votes-changed" | "total-votes-changed"; readonly from: number; readonly to: number }
  /**
   * Votes are forced when they were changed at runtime, as by "corosync-quorumtool -e 1", so that quorum takes fewer nodes
   * than by corosync.conf. They are restored when that ends.
   */
  | { readonly kind: "votes-forced" | "votes-restored" }
  /** Exporters have reported for 30 seconds that each of these partitions works. corosync itself cannot show that. */
  | { readonly kind: "split-brain-seen"; readonly sides: readonly (readonly number[])[] }
  | ({ readonly kind: "node-joined" } & MemberEventFields)
  | ({
      readonly kind: "node-left";
      /**
       * True after a failure, which loses the token; false after a clean stop, which is announced. Missing if unknown.
       */
      readonly isTokenLost?: boolean;
    } & MemberEventFields)
  /** The node list has a new entry. What was recorded about its ID before may belong to an earlier node. */
  | ({
      readonly kind: "node-added";
      /** Whether the new node is already a member, since it can join before the exporter reads the node list again. */
      readonly isMember: boolean;
    } & PeerEventFields)
  /** corosync runs with another configuration, after a reload or a start between `since` and `at`. */
  | ({ readonly kind: "config-changed" } & ConfigEdit)
  /** A new ring with the same members. Others may have dropped this node meanwhile, without it noticing. */
  | { readonly kind: "ring-renewed"; readonly ringId: string }
  | { readonly kind: "qdevice-vote-gained" | "qdevice-vote-lost" }
  /** A knet link to another node. */
  | ({ readonly kind: "link-up" | "link-down"; readonly link: number } & PeerEventFields)
  /** corosync exited, hangs or refuses access. Reported again if it exits while it hangs. */
  | ({ readonly kind: "corosync-lost" } & ConnectionFailure)
  /** Follows `corosync-lost`, and says whether corosync has crashed. A later `corosync-exited` overrides it. */
  | {
      readonly kind: "corosync-exited";
      /**
       * True if corosync left its files behind, and false if it removed them. It is missing if the PID file went only much
       * later, which takes back an earlier "crashed": the stop may just have been slow.
       */
      readonly hasCrashed?: boolean;
    }
  | { readonly kind: "corosync-back" }
  /** corosync got no CPU time for this long, until `at`. */
  | { readonly kind: "corosync-paused"; readonly seconds: number }
  /** The first start of the exporter in this boot. `since` is the last sign of life in the previous boot. */
  | {
      readonly kind: "host-booted";
      /** Whether the exporter was told to stop in the previous boot, as in a clean shutdown. */
      readonly wasStopped: boolean;
      /** CLOCK_MONOTONIC of the previous boot at `since`. */
      readonly sinceMonotonicSeconds?: number;
    }
  /** Nothing was observed between `since`, the last sign of life of the previous exporter, and `at`. */
  | { readonly kind: "exporter-started" }
  /**
   * corosync answers after a period without data, which began at `since`. The event carries the initial quorum state and
   * members, because initial values produce no change events.
   */
  | {
      readonly kind: "observation-started";
      readonly quorate: boolean;
      readonly members: readonly number[];
      /** Set if the votes are still forced, as an earlier `votes-forced` has reported. */
      readonly areVotesForced?: boolean;
      /** The ring ID is set only if corosync has just started, and has joined others already. */
      readonly ringId?: string;
    }
  /** The settings in force from now on. Recorded at the first read after a start, and when they change. */
  | ({ readonly kind: "totem-configured" } & TotemSettings)
  /** The corosync that the exporter first reached at `since` is another node, or belongs to another cluster. */
  | {
      readonly kind: "identity-changed";
      readonly previous: ClusterIdentity;
      readonly current: ClusterIdentity;
      /** Whether `previous` is known only from the journal, which may have been copied from another host. */
      readonly isFromJournal: boolean;
    }
  /** A marker that takes the place of the newest event that was evicted from a full journal. */
  | { readonly kind: "events-evicted"; readonly scope: EvictionScope }
  | TokenChangePayload
  /** Signs of a bad network in the minute before an incident, which began at `since`. */
  | {
      readonly kind: "ring-degraded";
      readonly signs: readonly DegradationSign[];
      /** The count is 0 unless it was abnormal. The name is part of the journal's format. */
      readonly retransmits: number;
      /** Only the worst links are listed. */
      readonly links: readonly DegradedLink[];
    };

/** Identifies the node to which a journal belongs. The node's name is left out, because a node can be renamed. */
export interface ClusterIdentity {
  readonly clusterName: string;
  readonly nodeId: number;
}

/** What was evicted. `noise`: link and token events between incidents. `links`: link events during incidents too. */
export type EvictionScope = "noise" | "links";

interface PeerEventFields {
  readonly nodeId: number;
  readonly nodeName: string;
}

/** A value is null if it was not measured. */
export interface DegradedLink extends PeerEventFields {
  readonly link: number;
  /** The share of pings without an answer, from 0 to 1. */
  readonly lossRatio: number | null;
  readonly recentLatencySeconds: number | null;
  readonly mtuBytes: number | null;
}

interface MemberEventFields extends PeerEventFields {
  /** The ring ID of the new membership, if its forming was observed. All its members record it at the same moment. */
  readonly ringId?: string;
}

/** The members of a new ring record it at most this far apart, even on a busy host. */
export const RING_TIMESTAMP_TOLERANCE_MS = 2_000;

/** The kinds are the keys of a record, so that the compiler finds one that is missing. */
const knownKinds: Readonly<Record<ChangeKind, true>> = {
  "quorum-lost": true,
  "quorum-gained": true,
  "expected-votes-changed": true,
  "total-votes-changed": true,
  "votes-forced": true,
  "votes-restored": true,
  "split-brain-seen": true,
  "node-joined": true,
  "node-left": true,
  "node-added": true,
  "config-changed": true,
  "ring-renewed": true,
  "qdevice-vote-gained": true,
  "qdevice-vote-lost": true,
  "link-up": true,
  "link-down": true,
  "corosync-lost": true,
  "corosync-exited": true,
  "corosync-back": true,
  "corosync-paused": true,
  "host-booted": true,
  "exporter-started": true,
  "observation-started": true,
  "totem-configured": true,
  "identity-changed": true,
  "events-evicted": true,
  "token-late": true,
  "token-lost": true,
  "token-back": true,
  "ring-degraded": true,
};

export const changeKinds: readonly ChangeKind[] = Object.keys(knownKinds).filter(isChangeKind);

export function isChangeKind(kind: string): kind is ChangeKind {
  return Object.hasOwn(knownKinds, kind);
}
