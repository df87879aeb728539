// Puts the removal of a failed node between the faults of a history. README.md lists the coincidences that it avoids.
import type { Fault, FaultKind } from "./history.ts";
import { schedule } from "./schedule.ts";

/** Each time counts from the step before. */
export interface Removal {
  readonly target: number;
  /** How many faults come before it. */
  readonly position: number;
  readonly failsAfterSeconds: number;
  /** A second one follows the first as fencing does. */
  readonly failures: readonly FaultKind[];
  readonly removedAfterSeconds: number;
  readonly repairedAfterSeconds: number;
  readonly outcome: "stays removed" | "is added again" | "is replaced";
  readonly addedAfterSeconds: number;
  /** pcs starts corosync on a new node only after the others have reloaded their node list. */
  readonly startedAfterSeconds: number;
}

/** corosync takes up to this long to form a ring without a node, or with it. */
const REFORM_SECONDS = 10;
/** By then, a node that runs knows that it has left, and a node that has joined has had its all-clear. */
const SETTLE_SECONDS = 260;
/** So long after a cut, one side may have reported a split brain that the other has not yet seen for a minute. */
const SPLIT_BRAIN_SECONDS = { from: 50, until: 100 };

/** No other fault holds from the failure until the node list is final, because pcs needs the other nodes for a change. */
export function withRemoval(faults: readonly Fault[], removal: Removal): readonly Fault[] {
  const earlier = faults.slice(0, removal.position);
  const [next, ...rest] = faults.slice(removal.position).filter(({ kind }) => mayFollow(kind, removal));
  const lastStartSeconds = earlier.reduce((sum, { afterSeconds }) => sum + afterSeconds, 0);
  const endSeconds = Math.max(0, ...schedule(earlier).map(({ untilMs }) => untilMs / 1_000));
  // The node must not fail while it still owes the "resolved" or the all-clear of an earlier fault.
  const episode = faultsOf(removal, endSeconds - lastStartSeconds + SETTLE_SECONDS + removal.failsAfterSeconds);
  const quietSeconds = removal.startedAfterSeconds + pauseSecondsAfter(removal);
  const later = next ? [{ ...next, afterSeconds: quietSeconds + next.afterSeconds }, ...rest] : [];
  return [...earlier, ...episode, ...later];
}

/** An exporter that starts during a stuck sync cannot read the node list, and corosync still reports a removed node. */
function mayFollow(kind: FaultKind, { outcome }: Removal): boolean {
  return kind !== "hang in sync" || outcome !== "stays removed";
}

/** After a short removal, another failure would share its all-clear, and be miscounted. */
function pauseSecondsAfter({ outcome, addedAfterSeconds }: Removal): number {
  return outcome !== "stays removed" && addedAfterSeconds < SETTLE_SECONDS ? SETTLE_SECONDS : REFORM_SECONDS;
}

function waitSecondsBefore({ failures, removedAfterSeconds: seconds }: Removal): number {
  const { from, until } = SPLIT_BRAIN_SECONDS;
  return failures.at(-1) === "cut" && seconds >= from ? Math.max(seconds, until) : seconds;
}

function faultsOf(removal: Removal, failsAfterSeconds: number): readonly Fault[] {
  const { target, failures, repairedAfterSeconds, outcome, addedAfterSeconds, startedAfterSeconds } = removal;
  const fault = (kind: FaultKind, afterSeconds: number, forSeconds: number): Fault => ({
    kind,
    targets: [target],
    afterSeconds,
    forSeconds,
    pausesSeconds: [],
  });
  const waitSeconds = waitSecondsBefore(removal);
  const failed = failures.map((kind, index) =>
    fault(
      kind,
      index === 0 ? failsAfterSeconds : REFORM_SECONDS,
      (failures.length - index) * REFORM_SECONDS + waitSeconds + repairedAfterSeconds,
    ),
  );
  if (outcome === "stays removed") return [...failed, fault("remove", REFORM_SECONDS + waitSeconds, Infinity)];
  const removedForSeconds = repairedAfterSeconds + addedAfterSeconds;
  return [
    ...failed,
    fault("remove", REFORM_SECONDS + waitSeconds, removedForSeconds),
    fault("stop corosync", removedForSeconds, startedAfterSeconds),
    ...(outcome === "is replaced" ? [fault("replace", 0, Infinity)] : []),
  ];
}
