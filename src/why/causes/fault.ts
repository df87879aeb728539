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
  /** For the cause `expected`, the changes of expected votes that the fault reports. Otherwise empty. */
  readonly expectedVotes: readonly ExpectedVotesChange[];
  /** For the cause `expected`, whether lowering the votes gave the nodes their quorum back. */
  readonly hasRestoredQuorum?: boolean;
  /** For the causes `reconfigured` and `removed`, the recorded edits of corosync.conf. Otherwise empty. */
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
  /** The other nodes dropped a node, but its own journal shows no trouble at that time. */
  | "not-noticed"
  /** A node recorded a long downtime, but another node kept it as a member throughout and saw no stall. */
  | "not-missed"
  /** A node and its clock were paused around the time when it was dropped, but it is unknown when the pause began. */
  | "stood-still"
  /**
   * The token stalled. The usual text for a stall says that no node left, which may be false here. Either a node left
   * meanwhile for another reason, or a node whose journal is missing may have left unnoticed.
   */
  | "may-have-left"
  /**
   * One stall followed another while a node was not a member. Its attempts to join can cause that, but no journal
   * records them.
   */
  | "may-be-joining"
  /** The clock of the node was wrong by an unknown amount. */
  | "undated"
  /** Running nodes lost contact. The link events that would show why have been evicted from a full journal. */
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

/** Returns the nodes that booted between the fault and their return, with a downtime of this `kind`, e.g. `reset`. */
export function nodesBootedAfterFault({ boots }: Pick<Fault, "boots">, kind: DowntimeKind): readonly NodeId[] {
  return nodesOf(boots.filter((boot) => boot.kind === kind));
}
