// Random histories: a cluster, and faults that overlap. Each fault ends by itself, so any part of a history is one too.
import fc from "fast-check";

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
  "reset",
  "crash corosync",
  "freeze corosync",
  "hang in sync",
  "stop qnetd",
] as const;
const plannedWork = ["stop corosync", "reboot"] as const;
/** The cluster does not notice these. */
const hostFaults = [
  "stop exporter",
  "kill exporter",
  "clock ahead",
  "clock behind",
  "disk full",
] as const;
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

export type FaultKind = (
  typeof failures | typeof plannedWork | typeof hostFaults | typeof outages
)[number];

export interface Fault {
  readonly kind: FaultKind;
  /** Nodes, or receivers for an outage. Counted from 0, modulo their number. */
  readonly targets: readonly number[];
  /** From the start of the previous fault. */
  readonly afterSeconds: number;
  readonly forSeconds: number;
  /** It comes back after each of these pauses. */
  readonly pausesSeconds: readonly number[];
}

export interface History {
  readonly nodes: number;
  readonly mode: Mode;
  readonly faults: readonly Fault[];
}

export function isFailure(kind: FaultKind): boolean {
  return failures.some((each) => each === kind);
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

function fault(
  kinds: readonly FaultKind[],
  targets: fc.Arbitrary<readonly number[]>,
): fc.Arbitrary<Fault> {
  const common = {
    kind: fc.constantFrom(...kinds),
    targets,
    afterSeconds: upTo(10, 30, 60, 240),
  };
  const once = fc.record({
    ...common,
    forSeconds: upTo(15, 90, 300, 500, 800),
    pausesSeconds: fc.constant([]),
  });
  const flapping = fc.record({
    ...common,
    forSeconds: upTo(30),
    pausesSeconds: fc.array(upTo(40, 90), { maxLength: 5 }),
  });
  return fc.oneof(
    { weight: 5, arbitrary: once },
    { weight: 1, arbitrary: flapping },
  );
}

function listOf(...faults: readonly fc.Arbitrary<Fault>[]) {
  return fc.array(fc.oneof(...faults), { minLength: 1, maxLength: 8 });
}

const others = [
  fault(plannedWork, one),
  fault(hostFaults, some),
  fault(outages, some),
];
const failure = fault(failures, some);
const anything = listOf(failure, failure, ...others);

export const histories: fc.Arbitrary<History> = fc
  .record({
    nodes: fc.oneof(
      ...[3, 5, MAX_NODES].map((max) => fc.integer({ min: 2, max })),
    ),
    mode: fc.constantFrom(...modes),
    faults: fc.oneof(
      { weight: 5, arbitrary: anything },
      { weight: 1, arbitrary: listOf(fault(plannedWork, one), ...others) },
    ),
  })
  .map((each) => (each.mode === "two_node" ? { ...each, nodes: 2 } : each));
