// What is false about the faults of an answer: causes, nodes, counts and times.
import { EXITS, meanings, OUTAGES } from "./causes.ts";
import {
  type Claim,
  claimText,
  idOf,
  instant,
  isUndatedPart,
  spanOf,
  tellsAsSequel,
  TOLERANCE_MS,
  TRANSIENT_MS,
} from "./claims.ts";
import { secondsText, type Truth } from "./recording.ts";
import { absences, overlap, type Span, spansOf, spansWhere } from "./views.ts";

export function* faultErrors(claim: Claim, truth: Truth): Generator<string> {
  const { fault, nodeIds, first, all } = claim;
  const { doneTo } = meanings[fault.cause];
  if (fault.cause === "stalled" && wasForming(claim, truth)) return;
  if (first.length === 0) {
    yield "nothing of that kind began then";
    return;
  }
  const spared = nodeIds.filter((id) => !all.some(({ nodeId }) => nodeId === id));
  const allowed = {
    each: 0,
    "all but one": 1,
    "either side": wereAlone(claim, truth) ? Infinity : 0,
    "any node": Infinity,
  }[doneTo];
  if (spared.length > allowed) yield `not done to node ${spared.join(", ")}`;

  const onsets = all.filter(
    ({ fromMs }, index) => !all.slice(0, index).some((other) => Math.abs(other.fromMs - fromMs) < 1000),
  );
  if (fault.times > onsets.length) yield `${onsets.length} times, not ${fault.times}`;

  for (const [action, names] of [
    ["power off", fault.reset],
    ["shut down", fault.shutDown],
  ] as const) {
    for (const name of names) {
      const isTrue = truth.injections.some(
        (each) => each.action === action && each.nodeId === idOf(name) && tellsAsSequel(claim, each),
      );
      if (!isTrue) yield `no "${action}" of ${name} followed`;
    }
  }

  for (const part of fault.undated ?? []) {
    if (!truth.injections.some((each) => isUndatedPart(part, claim, each)))
      yield `no "${part.cause}" of ${part.node} in that time`;
  }

  const wasAbsent = (nodeId: number) => absences(truth, nodeId).some((span) => overlap(span, claim, TOLERANCE_MS));
  if (fault.cause === "vanished" && !nodeIds.every(wasAbsent)) yield "names a node that stayed";
  if (fault.cause === "interrupted" || fault.cause === "stalled") {
    // Without these words, a node may have left for a later fault.
    const saysNoneLeft = fault.message.includes("without any node leaving");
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
    ({ members }) => members?.length === nodeIds.length && nodeIds.every((id) => members.includes(id)),
  ).some((span) => overlap(span, claim));
}

function* endErrors({ fault, first, all, untilMs }: Claim, truth: Truth): Generator<string> {
  const repairedMs = Math.min(...first.map((each) => spanOf(each).untilMs));
  if (untilMs < repairedMs - TOLERANCE_MS) yield "it was not over then";

  // A node stays out while any fault keeps it out.
  let calmMs = Math.max(...all.map((each) => spanOf(each).untilMs));
  const troubles = [
    ...truth.injections.filter(({ action }) => action !== "step clock").map(spanOf),
    ...spansWhere(truth, (views) =>
      views.some(({ quorate, members }) => quorate !== true || members?.length !== truth.nodes),
    ),
  ].sort((a, b) => a.fromMs - b.fromMs);
  // corosync can still drop a node just after its repair.
  const droppedMs = Math.max(...all.map(({ fromMs }) => fromMs)) + truth.detectionMs;
  for (const trouble of troubles) {
    if (trouble.fromMs <= Math.max(calmMs, droppedMs) + TRANSIENT_MS) calmMs = Math.max(calmMs, trouble.untilMs);
  }
  // The listeners do not see links, which knet uses again only after several pings.
  if (fault.cause === "link") calmMs += truth.detectionMs / 2;
  if (untilMs > calmMs + TOLERANCE_MS) yield `all was well from ${secondsText(calmMs)}`;
}

/** On a busy host, corosync loses tokens of its own accord while nodes that are all healthy find each other. */
function wasForming({ fromMs }: Claim, truth: Truth): boolean {
  const soon = instant(fromMs + 2 * TRANSIENT_MS);
  const forming = spansWhere(truth, (views) => views.some(({ members }) => members?.length !== truth.nodes));
  return (
    forming.some((span) => overlap(span, soon)) &&
    !truth.injections.some((each) => OUTAGES.includes(each.action) && overlap(spanOf(each), soon))
  );
}

/** Each boot and each end of corosync is told once. */
export function toldTooOften(claims: readonly Claim[]): readonly string[] {
  return claims.flatMap((claim) =>
    claim.nodeIds.flatMap((id) => {
      const exits = (each: Claim) => each.all.filter(({ action, nodeId }) => nodeId === id && EXITS.includes(action));
      const same = claims.filter(
        (other) =>
          other.fault.cause === claim.fault.cause &&
          other.nodeIds.includes(id) &&
          exits(other).some((exit) => exits(claim).includes(exit)),
      );
      const isTooOften =
        meanings[claim.fault.cause].doneTo === "each" && same.length > new Set(same.flatMap(exits)).size;
      return isTooOften ? `${claimText(claim)}: told more than once` : [];
    }),
  );
}
