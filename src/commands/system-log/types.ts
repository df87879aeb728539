// What the system log is asked, and what it can prove.

export interface LogNode {
  readonly nodeId: number;
  readonly name: string;
  readonly hostname?: string | undefined;
  /** Ring addresses as in corosync.conf, so they can be host names. */
  readonly addresses: readonly string[];
}

/** A period by the clock of this host. */
export interface TimeRange {
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface EvidenceQuery extends TimeRange {
  readonly localNodeId: number;
  /** The whole cluster. */
  readonly nodes: readonly LogNode[];
  /** The nodes whose failure is to be explained. */
  readonly affectedNodeIds: readonly number[];
  /** Whether this host went down without a clean shutdown in that time. */
  readonly wasReset?: boolean;
}

export interface Evidence {
  /** A network card that hangs counts as a lost carrier. */
  readonly kind: "fenced" | "watchdog" | "oom-kill" | "carrier-lost";
  /** The node that it happened to. */
  readonly nodeId: number;
  readonly timeMs: number;
  /** False if it may only be the reaction to an earlier failure, such as fencing a node that had already left. */
  readonly isCause: boolean;
  readonly message: string;
  /** The entries that prove it. */
  readonly quotes: readonly string[];
  /** The name of another node whose log has the reason. */
  readonly reasonOn?: string;
}

/** What the system log shows. All its text is safe to print. */
export interface LogReport {
  /** The evidence, oldest first. */
  readonly evidence: readonly Evidence[];
  /** What is missing, and where to find it. */
  readonly notes: readonly string[];
}
