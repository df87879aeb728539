// Random histories: a cluster, and faults that overlap. Only a change of the node list can last for ever.
import fc from "fast-check";
import { type Removal, withRemoval } from "./removals.ts";
import { schedule } from "./schedule.ts";

const modes = [
  "majority",
  "two_node",
  "wait_for_all",
  "auto_tie_breaker",
  "last_man_standing",
  "qdevice ffsplit",
  "qdevice lms",
] as const;
export type Mode = (typeof modes)[number];

/** What may raise an alert. `cut` isolates each node, `split` keeps them together, `unplug` also hides the receivers. */
const failures = [
  "cut",
  "split",
  "unplug",
  "power off",
  "kill corosync",
  "freeze corosync",
  "hang in sync",
  "stop qnetd",
] as const;
/** Failures that only written histories have. Quorum is forced in the way that the runbook gives for the mode. */
const writtenFailures = ["stop qdevice", "force quorum"] as const;
/** Only written histories have this either. corosync is stopped too, and the other nodes keep their node list. */
type Retirement = "delete corosync.conf";
/**
 * With `remove`, the others reload a node list without the node, whose corosync is stopped and whose corosync.conf is
 * deleted. It is added again when the fault ends. With `replace`, another machine has the node's ID.
 */
type NodeListChange = "remove" | "replace";
const plannedWork = ["stop corosync", "shut down"] as const;
/**
 * The cluster does not notice these. A `reload` happens at both ends of the fault. With a `broken file` the exporter is
 * restarted, and has no receivers until the fault ends, as if it had no copy of the last valid file either. A
 * `blind exporter` is restarted too, and corosync refuses it until the fault ends.
 */
const hostFaults = [
  "stop exporter",
  "kill exporter",
  "clock ahead",
  "clock behind",
  "disk full",
  "reload",
  "broken file",
  "blind exporter",
] as const;
/** All receivers hang for this node only, as behind a stuck proxy. It still reaches the other exporters. */
const pathFaults = ["requests hang"] as const;
/** A receiver that `swallows` acts on requests without answering them. One that `restarts` refuses them meanwhile. */
export const outages = [
  "refuses",
  "hangs",
  "swallows",
  "restarts",
  "answers 401",
  "answers 404",
  "answers 429",
  "answers 503",
] as const;
export type Outage = (typeof outages)[number];

export type FaultKind =
  | (
      | typeof failures
      | typeof writtenFailures
      | typeof plannedWork
      | typeof hostFaults
      | typeof pathFaults
      | typeof outages
    )[number]
  | Retirement
  | NodeListChange;

export interface Fault {
  readonly kind: FaultKind;
  /** Nodes, or receivers for an outage. Counted from 0, modulo their number. */
  readonly targets: readonly number[];
  /** From the start of the previous fault. */
  readonly afterSeconds: number;
  /** Infinity if it never ends. */
  readonly forSeconds: number;
  /** It comes back after each of these pauses. */
  readonly pausesSeconds: readonly number[];
}

export interface History {
  readonly nodes: number;
  readonly mode: Mode;
  /** How long corosync holds the sync after a failure, until the quorum device has chosen a side. Default: 0. */
  readonly qdeviceDecidesSeconds?: number;
  readonly faults: readonly Fault[];
}

export function isFailure(kind: FaultKind): boolean {
  return [...failures, ...writtenFailures].some((each) => each === kind);
}

const MAX_NODES = 9;
const target = fc.nat(MAX_NODES - 1);
/** Often the same one, so that faults meet. */
const one = fc.tuple(fc.oneof(fc.constant(0), target));
const some = fc.oneof(
  { withCrossShrink: true },
  { weight: 2, arbitrary: one },
  { weight: 2, arbitrary: fc.uniqueArray(target, { minLength: 1 }) },
  { weight: 1, arbitrary: fc.constant([...Array(MAX_NODES).keys()]) },
);

function upTo(...limits: readonly number[]): fc.Arbitrary<number> {
  return fc.oneof(...limits.map((max) => fc.integer({ min: 1, max })));
}

/** On both sides of one of these times, half of them within a few token timeouts. */
function around(...thresholds: readonly number[]): fc.Arbitrary<number> {
  return fc.oneof(
    ...thresholds.flatMap((seconds) =>
      [Math.min(15, seconds / 2), seconds / 2].map((spread) =>
        fc.integer({ min: seconds - spread, max: seconds + spread }),
      ),
    ),
  );
}

const HOUR = 3_600;
const DAY = 24 * HOUR;

/** Seconds. The thresholds are those of the manual. Long times are rare, because they take long to play. */
function time(usual: fc.Arbitrary<number>): fc.Arbitrary<number> {
  return fc.oneof(
    { withCrossShrink: true },
    { weight: 600, arbitrary: usual },
    { weight: 280, arbitrary: around(10, 30, 60, 120, 180) },
    { weight: 100, arbitrary: around(300, 600, 900) },
    { weight: 19, arbitrary: around(HOUR, 2 * HOUR, 4 * HOUR) },
    { weight: 1, arbitrary: around(DAY, 2 * DAY) },
  );
}

function fault(kinds: readonly FaultKind[], targets: fc.Arbitrary<readonly number[]>): fc.Arbitrary<Fault> {
  const common = { kind: fc.constantFrom(...kinds), targets, afterSeconds: time(upTo(10, 30, 60, 240)) };
  const once = fc.record({ ...common, forSeconds: time(upTo(15, 90, 300, 500, 800)), pausesSeconds: fc.constant([]) });
  const flapping = fc.record({
    ...common,
    forSeconds: upTo(30),
    pausesSeconds: fc.array(upTo(40, 90, 150), { maxLength: 5 }),
  });
  const relapsing = fc.record({
    ...common,
    forSeconds: around(120, 600, 900),
    pausesSeconds: fc.tuple(around(30, 60, 120)),
  });
  return fc.oneof(
    { weight: 5, arbitrary: once },
    { weight: 1, arbitrary: flapping },
    { weight: 1, arbitrary: relapsing },
  );
}

/** Adds a node that goes off during the first faults, and stays off until all others have ended. */
function withNodeOff(
  faults: readonly Fault[],
  kind: FaultKind,
  targets: readonly number[],
  position: number,
): readonly Fault[] {
  const later = faults.slice(position);
  const forSeconds = later.reduce((sum, { afterSeconds, forSeconds }) => sum + afterSeconds + forSeconds, 900);
  const off = { kind, targets, afterSeconds: 30, forSeconds, pausesSeconds: [] };
  return [...faults.slice(0, position), off, ...later];
}

/** Two hangs of corosync are timed separately, so the page is late if a stuck sync fills the pause between them. */
function withoutRelapseInSync(faults: readonly Fault[]): readonly Fault[] {
  const syncs = schedule(faults).filter(({ kind }) => kind === "hang in sync");
  return faults.map((each, index) => {
    if (each.kind !== "freeze corosync" || each.pausesSeconds.length !== 1) return each;
    const relapseMs = schedule(faults.slice(0, index + 1)).at(-1)?.fromMs ?? 0;
    const isInSync = syncs.some(({ fromMs, untilMs }) => fromMs < relapseMs && relapseMs <= untilMs);
    return isInSync ? { ...each, pausesSeconds: [] } : each;
  });
}

function listOf(...faults: readonly fc.Arbitrary<Fault>[]) {
  return fc.array(fc.oneof(...faults), { minLength: 1, maxLength: 8 });
}

const deliveryFault = fc.oneof(
  { weight: 3, arbitrary: fault(outages, some) },
  { weight: 1, arbitrary: fault(pathFaults, one) },
);
const others = [fault(plannedWork, one), fault(hostFaults, some), deliveryFault];
const failure = fault(failures, some);
const anything = listOf(failure, failure, ...others);
const besideNodeOff = fc
  .tuple(anything, fc.constantFrom("power off", "shut down"), one, fc.nat(3))
  .map((drawn) => withNodeOff(...drawn));
const removal: fc.Arbitrary<Removal> = fc.record({
  target,
  position: fc.nat(3),
  failsAfterSeconds: time(upTo(60, 500)),
  failures: fc.constantFrom<readonly FaultKind[]>(
    ["power off"],
    ["cut"],
    ["cut", "power off"],
    ["kill corosync"],
    ["freeze corosync"],
    ["shut down"],
  ),
  removedAfterSeconds: time(upTo(60, 300, 800)),
  repairedAfterSeconds: time(upTo(30, 100, 500)),
  outcome: fc.constantFrom("stays removed", "is added again", "is replaced"),
  addedAfterSeconds: fc.oneof(fc.constant(0), time(upTo(60, 800)), around(300, 600)),
  startedAfterSeconds: upTo(30),
});
const aroundRemoval = fc.tuple(anything, removal).map((drawn) => withRemoval(...drawn));

export const histories: fc.Arbitrary<History> = fc
  .record({
    nodes: fc.oneof(...[3, 5, MAX_NODES].map((max) => fc.integer({ min: 2, max }))),
    mode: fc.constantFrom(...modes),
    faults: fc.oneof(
      { weight: 4, arbitrary: anything },
      { weight: 1, arbitrary: besideNodeOff },
      { weight: 1, arbitrary: listOf(fault(plannedWork, one), ...others) },
      { weight: 2, arbitrary: aroundRemoval },
    ),
  })
  .map((each) => (each.mode === "two_node" ? { ...each, nodes: 2 } : each))
  .map((each) => ({ ...each, faults: withoutRelapseInSync(each.faults) }));
