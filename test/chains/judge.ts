// Compares `why --json` with what was done to the cluster. It reads no journal, and shares no rule with `why`.
import type {
  FaultDocument,
  IncidentDocument,
} from "../../src/api/incidents.ts";
import {
  EXITS,
  FREEZES,
  meanings,
  NETWORK,
  OUTAGES,
  PAUSES,
  SILENCING,
} from "./causes.ts";
import {
  type Injection,
  injectionText,
  secondsText,
  spanText,
  type Truth,
} from "./recording.ts";
import {
  absences,
  lengthMs,
  overlap,
  type Span,
  spansOf,
  spansWhere,
} from "./views.ts";

export interface Judgement {
  /** Right: nothing is wrong, and each fault that had an effect is told with its cause. */
  readonly verdict: "right" | "open" | "wrong";
  /** Causes, nodes, counts and times that did not happen, and silence about what keeps a node out. */
  readonly wrong: readonly string[];
  readonly open: readonly string[];
}

/** A fault as `why` tells it, and the injections that make it true. */
interface Claim extends Span {
  readonly fault: FaultDocument;
  readonly nodeIds: readonly number[];
  /** Those with which it can have begun. */
  readonly first: readonly Injection[];
  /** Those and their repetitions. */
  readonly all: readonly Injection[];
}

type UndatedPart = NonNullable<FaultDocument["undated"]>[number];

/** The 10 s of docs/why.md, and the delays of a busy host. */
const TOLERANCE_MS = 12_000;
/** corosync's callbacks pass through states that last less. */
const TRANSIENT_MS = 2000;
/** A quorum device that is cut off goes on voting for this long. */
const QDEVICE_HEARTBEAT_MS = 10_000;
/** A node that was repaired runs for a second before its next fault. */
const AT_ONCE_MS = 500;

export function judge(
  truth: Truth,
  incidents: readonly IncidentDocument[],
): Judgement {
  const claims = incidents
    .flatMap(({ faults }) => faults)
    .map((fault) => claimOf(fault, truth));
  const wrong = [
    ...claims.flatMap((claim) =>
      [...faultErrors(claim, truth)].map(
        (text) => `${claimText(claim)}: ${text}`,
      ),
    ),
    ...incidents.flatMap((incident, index) =>
      [...impactErrors(incident, incidents.slice(index + 1), truth)].map(
        (text) => `"${incident.headline}": ${text}`,
      ),
    ),
    ...toldTooOften(claims),
  ];
  const open: string[] = [];
  const told: { claim: Claim; injection: Injection }[] = [];
  const usedParts = new Set<UndatedPart>();
  // "Once" does not tell of two boots.
  const isUsedUp = (claim: Claim, { action, nodeId }: Injection) =>
    EXITS.includes(action) &&
    told.filter(
      (each) =>
        each.claim === claim &&
        each.injection.action === action &&
        each.injection.nodeId === nodeId,
    ).length >= claim.fault.times;
  for (const injection of truth.injections) {
    if (!hadEffect(injection, truth)) continue;
    const text = injectionText(injection);
    const telling = claims
      .filter(
        (claim) =>
          claim.all.includes(injection) || tellsAsSequel(claim, injection),
      )
      .filter((claim) => !isUsedUp(claim, injection));
    const deciding = telling.find((claim) => decides(claim, injection));
    const part = claims
      .flatMap((claim) => decidingParts(claim, injection))
      .find((each) => !usedParts.has(each));
    const keepsOut =
      injection.untilMs === undefined && OUTAGES.includes(injection.action);
    if (keepsOut && !claims.some((claim) => tellsAsLasting(claim, injection)))
      wrong.push(`${text}: keeps the node out, and is not mentioned`);
    else if (deciding) told.push({ claim: deciding, injection });
    else if (part) usedParts.add(part);
    else
      open.push(
        `${text}: ${telling.length > 0 ? "cause left open" : "not told"}`,
      );
  }
  if (wrong.length > 0) return { verdict: "wrong", wrong, open };
  return { verdict: open.length > 0 ? "open" : "right", wrong, open };
}

function claimOf(fault: FaultDocument, truth: Truth): Claim {
  const { actions, doneTo } = meanings[fault.cause];
  const nodeIds = fault.nodes.map(idOf);
  const span = {
    fromMs: fault.startMs - truth.startMs,
    untilMs: (fault.endMs ?? Infinity) - truth.startMs,
  };
  const fitting = truth.injections.filter(
    ({ action, nodeId }) =>
      actions.includes(action) &&
      (doneTo === "any node" ||
        doneTo === "either side" ||
        nodeIds.includes(nodeId)),
  );
  const began = {
    fromMs:
      span.fromMs - (fault.cause === "qdevice" ? QDEVICE_HEARTBEAT_MS : 0),
    untilMs: span.fromMs,
  };
  const first = fitting.filter((each) =>
    overlap(onsetOf(each, truth), began, TOLERANCE_MS),
  );
  // A node that has not come back in between has been cut off once.
  const later = fitting.filter(
    (each) =>
      (fault.times > 1 || NETWORK.includes(each.action)) &&
      overlap(spanOf(each), span),
  );
  return {
    ...span,
    fault,
    nodeIds,
    first,
    all: [...new Set([...first, ...later])],
  };
}

/** When it can be said to have begun. A fault that another one hides shows only when that one ends. */
function onsetOf(injection: Injection, truth: Truth): Span {
  const { action, fromMs, doneMs } = injection;
  const isHidden = truth.injections.some(
    (other) =>
      other.action !== "step clock" &&
      (other.action !== action ||
        Math.abs(other.fromMs - fromMs) > TRANSIENT_MS) &&
      overlap(spanOf(other), spanOf(injection)),
  );
  const isRecordedByNode =
    EXITS.includes(action) && injection.untilMs !== undefined;
  return isHidden && !isRecordedByNode
    ? spanOf(injection)
    : { fromMs: lastRanMs(injection, truth), untilMs: doneMs };
}

/** For a host that is powered off while it is paused, the boot has ended with the pause. */
function lastRanMs(
  { action, nodeId, fromMs }: Injection,
  { injections }: Truth,
): number {
  const pause = injections.find(
    (each) =>
      action === "power off" &&
      each.nodeId === nodeId &&
      PAUSES.includes(each.action) &&
      Math.abs(spanOf(each).untilMs - fromMs) < AT_ONCE_MS,
  );
  return pause?.fromMs ?? fromMs;
}

function* faultErrors(claim: Claim, truth: Truth): Generator<string> {
  const { fault, nodeIds, first, all } = claim;
  const { doneTo } = meanings[fault.cause];
  if (fault.cause === "stalled" && wasForming(claim, truth)) return;
  if (first.length === 0) {
    yield "nothing of that kind began then";
    return;
  }
  const spared = nodeIds.filter(
    (id) => !all.some(({ nodeId }) => nodeId === id),
  );
  const allowed = {
    each: 0,
    "all but one": 1,
    "either side": wereAlone(claim, truth) ? Infinity : 0,
    "any node": Infinity,
  }[doneTo];
  if (spared.length > allowed) yield `not done to node ${spared.join(", ")}`;

  const onsets = all.filter(
    ({ fromMs }, index) =>
      !all
        .slice(0, index)
        .some((other) => Math.abs(other.fromMs - fromMs) < 1000),
  );
  if (fault.times > onsets.length)
    yield `${onsets.length} times, not ${fault.times}`;

  for (const [action, names] of [
    ["power off", fault.reset],
    ["shut down", fault.shutDown],
  ] as const) {
    for (const name of names) {
      const isTrue = truth.injections.some(
        (each) =>
          each.action === action &&
          each.nodeId === idOf(name) &&
          tellsAsSequel(claim, each),
      );
      if (!isTrue) yield `no "${action}" of ${name} followed`;
    }
  }

  for (const part of fault.undated ?? []) {
    if (!truth.injections.some((each) => isUndatedPart(part, claim, each)))
      yield `no "${part.cause}" of ${part.node} in that time`;
  }

  const wasAbsent = (nodeId: number) =>
    absences(truth, nodeId).some((span) => overlap(span, claim, TOLERANCE_MS));
  if (fault.cause === "vanished" && !nodeIds.every(wasAbsent))
    yield "names a node that stayed";
  if (fault.cause === "interrupted" || fault.cause === "stalled") {
    // Without these words, a node may have left for a later fault.
    const saysNoneLeft =
      fault.message?.includes("without any node leaving") ?? true;
    if (saysNoneLeft && hasNodeLeft(claim, truth)) yield "a node did leave";
  } else if (fault.cause !== "expected") yield* endErrors(claim, truth);
}

function hasNodeLeft(span: Span, { views }: Truth): boolean {
  const latest = new Map<number, readonly number[] | undefined>();
  return views.some(({ nodeId, atMs, members }) => {
    const before = latest.get(nodeId);
    latest.set(nodeId, members);
    return (
      atMs > span.fromMs + TRANSIENT_MS &&
      atMs < span.untilMs + TRANSIENT_MS &&
      before?.some((id) => members?.includes(id) === false)
    );
  });
}

/** "They could only reach each other" is true of both sides of a split. */
function wereAlone(claim: Claim, truth: Truth): boolean {
  const { nodeIds } = claim;
  return spansOf(
    truth,
    nodeIds[0] ?? 0,
    ({ members }) =>
      members?.length === nodeIds.length &&
      nodeIds.every((id) => members.includes(id)),
  ).some((span) => overlap(span, claim));
}

function* endErrors(
  { fault, first, all, untilMs }: Claim,
  truth: Truth,
): Generator<string> {
  const repairedMs = Math.min(...first.map((each) => spanOf(each).untilMs));
  if (untilMs < repairedMs - TOLERANCE_MS) yield "it was not over then";

  // A node stays out while any fault keeps it out.
  let calmMs = Math.max(...all.map((each) => spanOf(each).untilMs));
  const troubles = [
    ...truth.injections
      .filter(({ action }) => action !== "step clock")
      .map(spanOf),
    ...spansWhere(truth, (views) =>
      views.some(
        ({ quorate, members }) =>
          quorate !== true || members?.length !== truth.nodes,
      ),
    ),
  ].sort((a, b) => a.fromMs - b.fromMs);
  // corosync can still drop a node just after its repair.
  const droppedMs =
    Math.max(...all.map(({ fromMs }) => fromMs)) + truth.detectionMs;
  for (const trouble of troubles) {
    if (trouble.fromMs <= Math.max(calmMs, droppedMs) + TRANSIENT_MS)
      calmMs = Math.max(calmMs, trouble.untilMs);
  }
  // The listeners do not see links, which knet uses again only after several pings.
  if (fault.cause === "link") calmMs += truth.detectionMs / 2;
  if (untilMs > calmMs + TOLERANCE_MS)
    yield `all was well from ${secondsText(calmMs)}`;
}

/** On a busy host, corosync loses tokens of its own accord while nodes that are all healthy find each other. */
function wasForming({ fromMs }: Claim, truth: Truth): boolean {
  const soon = instant(fromMs + 2 * TRANSIENT_MS);
  const forming = spansWhere(truth, (views) =>
    views.some(({ members }) => members?.length !== truth.nodes),
  );
  return (
    forming.some((span) => overlap(span, soon)) &&
    !truth.injections.some(
      (each) => OUTAGES.includes(each.action) && overlap(spanOf(each), soon),
    )
  );
}

/** Each boot and each end of corosync is told once. */
function toldTooOften(claims: readonly Claim[]): readonly string[] {
  return claims.flatMap((claim) =>
    claim.nodeIds.flatMap((id) => {
      const exits = (each: Claim) =>
        each.all.filter(
          ({ action, nodeId }) => nodeId === id && EXITS.includes(action),
        );
      const same = claims.filter(
        (other) =>
          other.fault.cause === claim.fault.cause &&
          other.nodeIds.includes(id) &&
          exits(other).some((exit) => exits(claim).includes(exit)),
      );
      const isTooOften =
        meanings[claim.fault.cause].doneTo === "each" &&
        same.length > new Set(same.flatMap(exits)).size;
      return isTooOften ? `${claimText(claim)}: told more than once` : [];
    }),
  );
}

function* impactErrors(
  incident: IncidentDocument,
  later: readonly IncidentDocument[],
  truth: Truth,
): Generator<string> {
  const claims = incident.faults.map((fault) => claimOf(fault, truth));
  const whole = {
    fromMs: Math.min(...claims.map(({ fromMs }) => fromMs)),
    untilMs: Math.max(...claims.map(({ untilMs }) => untilMs)),
  };
  const during = (spans: readonly Span[]) =>
    spans.filter(
      (span) => span.untilMs > 0 && overlap(span, whole, TOLERANCE_MS),
    );

  const losers = incident.quorumLost.map(idOf);
  const inquorate = (id: number) =>
    during(spansOf(truth, id, ({ quorate }) => quorate === false));
  for (const id of losers) {
    if (inquorate(id).length === 0) yield `node ${id} did not lose quorum`;
  }
  if (losers.length > 0) {
    const lostMs = incident.lostMs ?? Infinity;
    const inquorateOrDown = losers.flatMap((id) =>
      during(spansOf(truth, id, ({ quorate }) => quorate !== true)),
    );
    const unobservedMs = during(
      truth.injections
        .filter(
          ({ action, nodeId }) =>
            action === "stop exporter" && losers.includes(nodeId),
        )
        .map(spanOf),
    ).reduce((sum, span) => sum + lengthMs(span), 0);
    const longestMs = Math.max(0, ...inquorateOrDown.map(lengthMs));
    const shortestMs = Math.min(...losers.flatMap(inquorate).map(lengthMs));
    const marginMs = TOLERANCE_MS + unobservedMs;
    const { maxLostMs = lostMs } = incident;
    if (lostMs > longestMs + marginMs || maxLostMs < shortestMs - marginMs)
      yield `no loss of quorum lasted ${secondsText(lostMs)}`;
  }

  const happened = (holds: Parameters<typeof spansWhere>[1]) =>
    during(spansWhere(truth, holds)).length > 0;
  if (
    incident.impact === "all-down" &&
    !happened((views) => views.every(({ members }) => !members))
  )
    yield "corosync ran somewhere all the time";
  const isSplit = happened((views) => {
    const quorate = views.filter((view) => view.quorate);
    return quorate.some((a) =>
      quorate.some(
        (b) => !a.members?.includes(b.nodeId) && !b.members?.includes(a.nodeId),
      ),
    );
  });
  if (incident.impact === "split-brain" && !isSplit)
    yield "no two sides had quorum";

  // A later incident that reports the loss answers for it.
  const next = later.find(({ isKept }) => !isKept);
  const nextMs = (next?.faults[0]?.startMs ?? Infinity) - truth.startMs;
  const withoutAny = spansWhere(truth, (views) =>
    views.every(({ quorate }) => quorate !== true),
  ).find(
    (span) =>
      span.fromMs > 0 &&
      span.fromMs < nextMs - TRANSIENT_MS &&
      lengthMs(span) > TOLERANCE_MS &&
      overlap(span, whole, -TRANSIENT_MS),
  );
  if (incident.isKept && withoutAny)
    yield `no node had quorum ${spanText(withoutAny.fromMs, withoutAny.untilMs)}`;
}

/** A cut or a pause that ends before corosync drops the node need not be told, nor a cut while the node does not run. */
function hadEffect(injection: Injection, truth: Truth): boolean {
  const { action } = injection;
  if (NETWORK.includes(action) && isWithinFreeze(injection, truth))
    return false;
  if (NETWORK.includes(action) || FREEZES.includes(action))
    return wasDropped(injection, truth);
  if (action === "cut link 1" || action === "stop qnetd")
    return lengthMs(spanOf(injection)) > truth.detectionMs;
  return EXITS.includes(action);
}

function isWithinFreeze(cut: Injection, { injections }: Truth): boolean {
  return injections.some(
    (freeze) =>
      FREEZES.includes(freeze.action) &&
      freeze.nodeId === cut.nodeId &&
      freeze.fromMs < cut.fromMs &&
      spanOf(freeze).untilMs > spanOf(cut).untilMs,
  );
}

/** Whether others ran without the node while it lasted. It does not count while corosync was down on the node anyway. */
function wasDropped(injection: Injection, truth: Truth): boolean {
  const { action, nodeId } = injection;
  return spansWhere(
    truth,
    (views) =>
      views.some(({ members }) => members?.includes(nodeId) === false) &&
      (EXITS.includes(action) ||
        views.some((view) => view.nodeId === nodeId && view.members)),
  ).some(
    (span) =>
      lengthMs(span) > TRANSIENT_MS &&
      overlap(span, spanOf(injection), -TRANSIENT_MS),
  );
}

/** "Then the node was reset", or shut down. */
function tellsAsSequel(claim: Claim, injection: Injection): boolean {
  const { action, nodeId } = injection;
  if (action !== "power off" && action !== "shut down") return false;
  const names =
    action === "power off" ? claim.fault.reset : claim.fault.shutDown;
  return (
    names.map(idOf).includes(nodeId) &&
    overlap(claim, instant(injection.doneMs), TOLERANCE_MS)
  );
}

/** "At some point in that time". */
function isUndatedPart(
  { cause, node }: UndatedPart,
  claim: Claim,
  injection: Injection,
): boolean {
  return (
    meanings[cause].actions.includes(injection.action) &&
    idOf(node) === injection.nodeId &&
    overlap(claim, instant(injection.doneMs), TOLERANCE_MS)
  );
}

/** None counts beside a fault whose own cause is open. */
function decidingParts(
  claim: Claim,
  injection: Injection,
): readonly UndatedPart[] {
  const { cause, undated = [] } = claim.fault;
  if (meanings[cause].decides.length === 0) return [];
  return undated.filter(
    (part) =>
      isUndatedPart(part, claim, injection) &&
      meanings[part.cause].decides.includes(injection.action),
  );
}

function tellsAsLasting(
  { fault, nodeIds, untilMs }: Claim,
  { action, nodeId }: Injection,
): boolean {
  const isNamed = nodeIds.includes(nodeId) || fault.cause === "alone";
  // Nobody can see what else happens to a node that has left and does not answer.
  const isSeenFromOutside =
    fault.cause === "seems-stopped" && SILENCING.includes(action);
  return (
    untilMs === Infinity &&
    isNamed &&
    (meanings[fault.cause].actions.includes(action) || isSeenFromOutside)
  );
}

function decides(claim: Claim, injection: Injection): boolean {
  return (
    meanings[claim.fault.cause].decides.includes(injection.action) ||
    tellsAsSequel(claim, injection)
  );
}

function claimText({ fault, fromMs, untilMs }: Claim): string {
  return `${fault.cause} ${fault.nodes.join(" ")}, ${spanText(fromMs, untilMs)}`;
}

function spanOf({ fromMs, untilMs = Infinity }: Injection): Span {
  return { fromMs, untilMs };
}

function instant(ms: number): Span {
  return { fromMs: ms, untilMs: ms };
}

function idOf(name: string): number {
  return Number(/\d+$/.exec(name)?.[0]);
}
