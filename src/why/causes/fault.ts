// A fault: something that happened to some nodes for one reason.
import type { Cause } from "../../api/incidents.ts";
import { nodesOf } from "../periods.ts";
import type { NodeId } from "../records.ts";
import type { ConfigChange, NetworkDegradation, DowntimeKind, ExpectedVotesChange } from "../timeline/timeline.ts";
import type { FaultExtent } from "./extent.ts";

/**
 * A failure of some nodes with its cause. The functions in decide.ts set the cause, and nothing changes it afterwards.
 */
export interface Fault extends FaultExtent {
  readonly cause: Cause;
  readonly uncertainty: Uncertainty | undefined;
  /** The rule that matched, for each of the faults that were joined into this one. */
  readonly decisions: readonly RuleMatch[];
  /** The signs of a bad network, such as packet loss, that nodes saw in the minute before the fault. */
  readonly degradations: readonly NetworkDegradation[];
  /** The decreases of expected votes that restored quorum while the fault lasted. */
  readonly forcedQuorum: readonly ExpectedVotesChange[];
  /** The changes of expected votes of which the fault consists. */
  readonly expectedVotes: readonly ExpectedVotesChange[];
  /** The edits of corosync.conf of which the fault consists. */
  readonly configChanges: readonly ConfigChange[];
}

/** Which rule decided a cause, for `why --debug`. */
interface RuleMatch {
  readonly rule: string;
  readonly nodes: readonly NodeId[];
  /** The facts from which the rules decided. */
  readonly evidence: object;
}

/** The reasons why a fault is less certain than its cause suggests. */
export type Uncertainty =
  /** Others dropped a node whose own journal shows nothing. */
  | "not-noticed"
  /** A node recorded a downtime, and others went on with it as a member. */
  | "not-missed"
  /** A node was paused for an unknown part of its absence. */
  | "stood-still"
  /**
   * The token stalled. The usual text for a stall says that no node left, which may be false here. Either a node left
   * meanwhile for another reason, or a node whose journal is missing may have left unnoticed.
   */
  | "may-have-left"
  /** The clock of the node was wrong by an unknown amount. */
  | "undated"
  /** Running nodes lost each other, and a full journal has evicted the link events that would show how. */
  | "links-evicted"
  /** No node saw the fault begin. */
  | "found-late";

/** Whether a failure of the ring network can be behind a cause. */
export const canBeNetworkFailure: Readonly<Record<Cause, boolean>> = {
  "shut-down": false,
  stopped: false,
  crashed: false,
  ended: false,
  hung: false,
  paused: false,
  reset: false,
  "power-failure": false,
  "seems-stopped": false,
  "seems-hung": true,
  vanished: true,
  removed: false,
  alone: true,
  isolated: true,
  split: true,
  apart: true,
  path: true,
  "packet-loss": true,
  interrupted: true,
  stalled: true,
  link: true,
  qdevice: false,
  expected: false,
  quorum: false,
  reconfigured: false,
};

/** Whether the fault makes corosync form one membership after another, because nodes reach each other only partly. */
export function keepsRingUnstable({ cause }: Fault): boolean {
  return cause === "path" || cause === "packet-loss";
}

/** The nodes that had a boot of this kind after a fault. */
export function nodesBootedAfterFault({ boots }: Pick<Fault, "boots">, kind: DowntimeKind): readonly NodeId[] {
  return nodesOf(boots.filter((boot) => boot.kind === kind));
}
