// What an answer asserts, and the injections that can make it true.
import type { FaultDocument } from "../../../src/api/incidents.ts";
import { EXITS, meanings, NETWORK, PAUSES } from "./causes.ts";
import { type Injection, spanText, type Truth } from "./recording.ts";
import { lengthMs, overlap, type Span } from "./views.ts";

/** A fault as `why` tells it, and the injections that make it true. */
export interface Claim extends Span {
  readonly fault: FaultDocument;
  readonly nodeIds: readonly number[];
  /** Those with which it can have begun. */
  readonly first: readonly Injection[];
  /** Those and their repetitions. */
  readonly all: readonly Injection[];
}

export type UndatedPart = NonNullable<FaultDocument["undated"]>[number];

/** The 10 s of docs/operate/why.md, and the delays of a busy host. */
export const TOLERANCE_MS = 12_000;
/** corosync's callbacks pass through states that last less. */
export const TRANSIENT_MS = 2000;
/** A quorum device that is cut off goes on voting for this long. */
const QDEVICE_HEARTBEAT_MS = 10_000;
/** An exporter need not notice a shorter hang. Then only corosync does, which knows that it got no CPU time. */
const UNSEEN_HANG_MS = 4000;
/** A node that was repaired runs for a second before its next fault. */
const AT_ONCE_MS = 500;

export function claimOf(fault: FaultDocument, truth: Truth): Claim {
  const { actions, doneTo } = meanings[fault.cause];
  const nodeIds = fault.nodes.map(idOf);
  const span = { fromMs: fault.startMs - truth.startMs, untilMs: (fault.endMs ?? Infinity) - truth.startMs };
  const isTrueOf = (each: Injection) =>
    actions.includes(each.action) ||
    (fault.cause === "paused" && each.action === "freeze corosync" && lengthMs(spanOf(each)) < UNSEEN_HANG_MS);
  const fitting = truth.injections.filter(
    (each) => isTrueOf(each) && (doneTo === "any node" || doneTo === "either side" || nodeIds.includes(each.nodeId)),
  );
  const began = { fromMs: span.fromMs - (fault.cause === "qdevice" ? QDEVICE_HEARTBEAT_MS : 0), untilMs: span.fromMs };
  const first = fitting.filter((each) => overlap(onsetOf(each, truth), began, TOLERANCE_MS));
  // A node that has not come back in between has been cut off once.
  const later = fitting.filter(
    (each) => (fault.times > 1 || NETWORK.includes(each.action)) && overlap(spanOf(each), span),
  );
  return { ...span, fault, nodeIds, first, all: [...new Set([...first, ...later])] };
}

/** When it can be said to have begun. A fault that another one hides shows only when that one ends. */
function onsetOf(injection: Injection, truth: Truth): Span {
  const { action, fromMs, doneMs } = injection;
  const isHidden = truth.injections.some(
    (other) =>
      other.action !== "step clock" &&
      (other.action !== action || Math.abs(other.fromMs - fromMs) > TRANSIENT_MS) &&
      overlap(spanOf(other), spanOf(injection)),
  );
  const isRecordedByNode = EXITS.includes(action) && injection.untilMs !== undefined;
  return isHidden && !isRecordedByNode ? spanOf(injection) : { fromMs: lastRanMs(injection, truth), untilMs: doneMs };
}

/** For a host that is powered off while it is paused, the boot has ended with the pause. */
function lastRanMs({ action, nodeId, fromMs }: Injection, { injections }: Truth): number {
  const pause = injections.find(
    (each) =>
      action === "power off" &&
      each.nodeId === nodeId &&
      PAUSES.includes(each.action) &&
      Math.abs(spanOf(each).untilMs - fromMs) < AT_ONCE_MS,
  );
  return pause?.fromMs ?? fromMs;
}

/** "Then the node was reset", or shut down. */
export function tellsAsSequel(claim: Claim, injection: Injection): boolean {
  const { action, nodeId } = injection;
  if (action !== "power off" && action !== "shut down") return false;
  const names = action === "power off" ? claim.fault.reset : claim.fault.shutDown;
  return names.map(idOf).includes(nodeId) && overlap(claim, instant(injection.doneMs), TOLERANCE_MS);
}

/** "At some point in that time". */
export function isUndatedPart({ cause, node }: UndatedPart, claim: Claim, injection: Injection): boolean {
  return (
    meanings[cause].actions.includes(injection.action) &&
    idOf(node) === injection.nodeId &&
    overlap(claim, instant(injection.doneMs), TOLERANCE_MS)
  );
}

export function claimText({ fault, fromMs, untilMs }: Claim): string {
  return `${fault.cause} ${fault.nodes.join(" ")}, ${spanText(fromMs, untilMs)}`;
}

export function spanOf({ fromMs, untilMs = Infinity }: Injection): Span {
  return { fromMs, untilMs };
}

export function instant(ms: number): Span {
  return { fromMs: ms, untilMs: ms };
}

export function idOf(name: string): number {
  return Number(/\d+$/.exec(name)?.[0]);
}
