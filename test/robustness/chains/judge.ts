// Compares `why --json` with what was done to the cluster. It reads no journal, and shares no rule with `why`.
import type { IncidentDocument } from "../../../src/api/incidents.ts";
import { EXITS, FREEZES, meanings, NETWORK, OUTAGES, SILENCING } from "./causes.ts";
import {
  type Claim,
  claimOf,
  claimText,
  isUndatedPart,
  spanOf,
  tellsAsSequel,
  TRANSIENT_MS,
  type UndatedPart,
} from "./claims.ts";
import { faultErrors, toldTooOften } from "./fault-errors.ts";
import { impactErrors, outageErrors } from "./impact-errors.ts";
import { type Injection, injectionText, type Truth } from "./recording.ts";
import { lengthMs, overlap, spansWhere } from "./views.ts";

interface Judgement {
  /** Right: nothing is wrong, and each fault that had an effect is told with its cause. */
  readonly verdict: "right" | "open" | "wrong";
  /** Causes, nodes, counts and times that did not happen, and silence about what keeps a node out. */
  readonly wrong: readonly string[];
  readonly open: readonly string[];
}

export function judge(truth: Truth, incidents: readonly IncidentDocument[]): Judgement {
  const claims = incidents.flatMap(({ faults }) => faults).map((fault) => claimOf(fault, truth));
  const wrong = [
    ...claims.flatMap((claim) => [...faultErrors(claim, truth)].map((text) => `${claimText(claim)}: ${text}`)),
    ...incidents.flatMap((incident, index) =>
      [...impactErrors(incident, incidents.slice(index + 1), truth)].map((text) => `"${incident.headline}": ${text}`),
    ),
    ...outageErrors(incidents, truth),
    ...toldTooOften(claims),
  ];
  const open: string[] = [];
  const told: { claim: Claim; injection: Injection }[] = [];
  const usedParts = new Set<UndatedPart>();
  // "Once" does not tell of two boots.
  const isUsedUp = (claim: Claim, { action, nodeId }: Injection) =>
    EXITS.includes(action) &&
    told.filter((each) => each.claim === claim && each.injection.action === action && each.injection.nodeId === nodeId)
      .length >= claim.fault.times;
  for (const injection of truth.injections) {
    if (!hadEffect(injection, truth)) continue;
    const text = injectionText(injection);
    const telling = claims
      .filter((claim) => claim.all.includes(injection) || tellsAsSequel(claim, injection))
      .filter((claim) => !isUsedUp(claim, injection));
    const deciding = telling.find((claim) => decides(claim, injection));
    const part = claims.flatMap((claim) => decidingParts(claim, injection)).find((each) => !usedParts.has(each));
    const keepsOut = injection.untilMs === undefined && OUTAGES.includes(injection.action);
    if (keepsOut && !claims.some((claim) => tellsAsLasting(claim, injection)))
      wrong.push(`${text}: keeps the node out, and is not mentioned`);
    else if (deciding) told.push({ claim: deciding, injection });
    else if (part) usedParts.add(part);
    else open.push(`${text}: ${telling.length > 0 ? "cause left open" : "not told"}`);
  }
  if (wrong.length > 0) return { verdict: "wrong", wrong, open };
  return { verdict: open.length > 0 ? "open" : "right", wrong, open };
}

/** A cut or a pause that ends before corosync drops the node need not be told, nor a cut while the node does not run. */
function hadEffect(injection: Injection, truth: Truth): boolean {
  const { action } = injection;
  if (NETWORK.includes(action) && isWithinFreeze(injection, truth)) return false;
  if (NETWORK.includes(action) || FREEZES.includes(action)) return wasDropped(injection, truth);
  if (action === "cut link 1" || action === "stop qnetd") return lengthMs(spanOf(injection)) > truth.detectionMs;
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
      (EXITS.includes(action) || views.some((view) => view.nodeId === nodeId && view.members)),
  ).some((span) => lengthMs(span) > TRANSIENT_MS && overlap(span, spanOf(injection), -TRANSIENT_MS));
}

/** None counts beside a fault whose own cause is open. */
function decidingParts(claim: Claim, injection: Injection): readonly UndatedPart[] {
  const { cause, undated = [] } = claim.fault;
  if (meanings[cause].decides.length === 0) return [];
  return undated.filter(
    (part) => isUndatedPart(part, claim, injection) && meanings[part.cause].decides.includes(injection.action),
  );
}

function tellsAsLasting({ fault, nodeIds, untilMs }: Claim, { action, nodeId }: Injection): boolean {
  const isNamed = nodeIds.includes(nodeId) || fault.cause === "alone";
  // Nobody can see what else happens to a node that has left and does not answer.
  const isSeenFromOutside = fault.cause === "seems-stopped" && SILENCING.includes(action);
  return untilMs === Infinity && isNamed && (meanings[fault.cause].actions.includes(action) || isSeenFromOutside);
}

function decides(claim: Claim, injection: Injection): boolean {
  return meanings[claim.fault.cause].decides.includes(injection.action) || tellsAsSequel(claim, injection);
}
