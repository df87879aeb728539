// The types of a search in the system log, and of the evidence that it returns.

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
  /** Whether this host went down without a clean shutdown within the time range. */
  readonly wasReset?: boolean;
}

export interface NodeFailureEvidence {
  /**
   * `self-stop` means that Pacemaker stopped itself and corosync, because it learned that its own node had been fenced.
   * `carrier-lost` also covers a network card that hangs.
   */
  readonly kind: "fenced" | "self-stop" | "watchdog" | "oom-kill" | "carrier-lost";
  /** The ID of the affected node. */
  readonly nodeId: number;
  readonly timeMs: number;
  /** Whether this is a root cause, rather than a possible reaction such as fencing a node that had already left. */
  readonly isCause: boolean;
  readonly message: string;
  /** The log entries that support `message`, formatted for printing. */
  readonly quotes: readonly string[];
  /** The name of another node whose system log has the reason for the fencing. */
  readonly reasonOn?: string;
}

/** What the system log shows. All its text is safe to print. */
export interface LogReport {
  /** The evidence, oldest first. */
  readonly evidence: readonly NodeFailureEvidence[];
  /** Notes on what could not be read from the log, and on which nodes to look for more. */
  readonly notes: readonly string[];
}
