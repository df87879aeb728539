// Events of corosync: callbacks, answers to polls, and data from cmap.
import type { ClusterConfig } from "../cmap/cluster-config.ts";
import type { CmapStats } from "../cmap/cmap-stats.ts";
import type { Instant } from "../../instant.ts";
import type { TokenSample } from "../cmap/token-sample.ts";

/** `VOTEQUORUM_NODESTATE_*`. Unknown numbers are kept. */
export const MEMBER = 1;
export const DEAD = 2;
export const LEAVING = 3;

/** The answer of `votequorum_getinfo` for one node (`struct votequorum_info`). */
export interface NodeInfo {
  readonly nodeId: number;
  readonly state: number;
  readonly votes: number;
  readonly expectedVotes: number;
  /** Bits `VOTEQUORUM_INFO_*`, see flags.ts. */
  readonly flags: number;
  readonly qdeviceVotes: number;
  /** These three describe the whole partition. Only those of the local node are used. */
  readonly highestExpected: number;
  readonly totalVotes: number;
  /** Votes needed for quorum. */
  readonly quorum: number;
}

export type CorosyncEvent = { readonly at: Instant } &
  /** Tracking has started. `life` consists of the boot ID and the process ID of corosync. */
  (
    | {
        readonly kind: "connected";
        readonly life: string;
        /** The inode of corosync's listening socket. It is missing if that socket is in another network namespace. */
        readonly socketInode?: number;
        /** Whether the exporter can see corosync's PID file. In a container it may not. */
        readonly hasPidFile?: boolean;
      }
    /** Quorum callback: a sync has ended, or the quorum state changed. */
    | {
        readonly kind: "quorum";
        readonly quorate: boolean;
        /** Set if the exporter connected during a sync. `quorate` is then an interim value that can still change. */
        readonly isProvisional?: boolean;
      }
    /** Node list callback: a sync has begun, with these members. */
    | {
        readonly kind: "nodelist";
        /** The representative of the ring. Partitions have different ones. */
        readonly ringNodeId: number;
        /** With `ringNodeId` it is the ring ID, which is the same on all members. */
        readonly ringSequence?: number;
        readonly members: readonly number[];
      }
    /** `votequorum_getinfo` of all known nodes, starting with the local node. */
    | {
        readonly kind: "poll";
        /**
         * When the poll was sent. The answers can be that old, because they may have waited while the exporter
         * was paused.
         */
        readonly askedAt: Instant;
        readonly nodes: readonly [NodeInfo, ...NodeInfo[]];
      }
    /** corosync runs but did not answer in time. Repeated while that lasts. */
    | { readonly kind: "timeout" }
    /** Connecting failed, or the connection has ended. */
    | ({
        readonly kind: "disconnected";
        /** Whether corosync's PID file exists: after a crash, but also for a moment while corosync starts or stops. */
        readonly hasPidFile?: boolean;
        /** Absent until it has been read, which takes until the next attempt to connect. */
        readonly installation?: Installation;
      } & ConnectionFailure)
    /** Follows the end of a connection at once if corosync has also stopped listening. */
    | {
        readonly kind: "exited";
        /** Whether corosync has left the files of that connection in /dev/shm, as it does only in a crash. */
        readonly hasLeftSharedMemory: boolean;
      }
    /** Follows each new connection, once the exporter has looked for /etc/corosync/corosync.conf. */
    | { readonly kind: "conf-checked"; readonly isPresent: boolean }
    /** The token is late or has just come back, or totem's state has changed. */
    | { readonly kind: "token"; readonly sample: TokenSample }
    /** A read of cmap has timed out, as happens while it waits for a membership sync to end. */
    | { readonly kind: "cmap-timeout" }
    | {
        readonly kind: "cmap";
        readonly config: ClusterConfig;
        /** The statistics are undefined with `--no-collector.cmap`, or if reading them failed. */
        readonly stats: CmapStats | undefined;
      }
  );

export interface ConnectionFailure {
  /** The C function that failed. */
  readonly call: string;
  /** The name of a `cs_error_t`, LIBRARY_MISSING, ADDON_MISSING, NO_PROVIDER or TIMEOUT. */
  readonly code: string;
}

/** What the exporter can see of corosync's installation. */
export interface Installation {
  readonly hasProgram: boolean;
  readonly isContainer: boolean;
  /** The state of corosync.conf. A file that cannot be read is present. */
  readonly conf: "present" | "empty" | "missing";
}
