// What is false about the impact of an incident: who had quorum, and for how long not.
import type { IncidentDocument } from "../../../src/api/incidents.ts";
import { claimOf, idOf, spanOf, TOLERANCE_MS, TRANSIENT_MS } from "./claims.ts";
import { secondsText, spanText, type Truth } from "./recording.ts";
import { lengthMs, overlap, type Span, spansOf, spansWhere } from "./views.ts";

export function* impactErrors(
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
    spans.filter((span) => span.untilMs > 0 && overlap(span, whole, TOLERANCE_MS));

  const losers = incident.quorumLost.map(idOf);
  const inquorate = (id: number) => during(spansOf(truth, id, ({ quorate }) => quorate === false));
  for (const id of losers) {
    if (inquorate(id).length === 0) yield `node ${id} did not lose quorum`;
  }
  if (losers.length > 0) {
    const lostMs = incident.lostMs ?? Infinity;
    const inquorateOrDown = losers.flatMap((id) => during(spansOf(truth, id, ({ quorate }) => quorate !== true)));
    const unobservedMs = during(
      truth.injections
        .filter(({ action, nodeId }) => action === "stop exporter" && losers.includes(nodeId))
        .map(spanOf),
    ).reduce((sum, span) => sum + lengthMs(span), 0);
    const longestMs = Math.max(0, ...inquorateOrDown.map(lengthMs));
    const shortestMs = Math.min(...losers.flatMap(inquorate).map(lengthMs));
    const marginMs = TOLERANCE_MS + unobservedMs;
    const { maxLostMs = lostMs } = incident;
    if (lostMs > longestMs + marginMs || maxLostMs < shortestMs - marginMs)
      yield `no loss of quorum lasted ${secondsText(lostMs)}`;
  }

  const happened = (holds: Parameters<typeof spansWhere>[1]) => during(spansWhere(truth, holds)).length > 0;
  if (incident.impact === "all-down" && !happened((views) => views.every(({ members }) => !members)))
    yield "corosync ran somewhere all the time";
  const isSplit = happened((views) => {
    const quorate = views.filter((view) => view.quorate);
    return quorate.some((a) => quorate.some((b) => !a.members?.includes(b.nodeId) && !b.members?.includes(a.nodeId)));
  });
  if (incident.impact === "split-brain" && !isSplit) yield "no two sides had quorum";

  // A later incident that reports the loss answers for it.
  const next = later.find(({ isKept }) => !isKept);
  const nextMs = (next?.faults[0]?.startMs ?? Infinity) - truth.startMs;
  const withoutAny = spansWhere(truth, (views) => views.every(({ quorate }) => quorate !== true)).find(
    (span) =>
      span.fromMs > 0 &&
      span.fromMs < nextMs - TRANSIENT_MS &&
      lengthMs(span) > TOLERANCE_MS &&
      overlap(span, whole, -TRANSIENT_MS),
  );
  if (incident.isKept && withoutAny) yield `no node had quorum ${spanText(withoutAny.fromMs, withoutAny.untilMs)}`;
}

/** Each time in which the listeners saw no quorum belongs to one incident, so the sums have to agree. */
export function* outageErrors(incidents: readonly IncidentDocument[], truth: Truth): Generator<string> {
  // The time before the cluster first had quorum is no outage.
  const outages = spansWhere(truth, (views) => views.every(({ quorate }) => quorate !== true)).filter(
    ({ untilMs }) => untilMs > 0,
  );
  const trueMs = outages.reduce((sum, span) => sum + lengthMs(span), 0);
  const saidMs = incidents.reduce((sum, { outageMs }) => sum + (outageMs ?? 0), 0);
  const marginMs = TOLERANCE_MS * Math.max(1, outages.length);
  const isComplete = incidents.every(({ outageMs }) => outageMs !== null);
  if (saidMs > trueMs + marginMs || (isComplete && saidMs < trueMs - marginMs))
    yield `no node had quorum for ${secondsText(trueMs)}, and not for ${secondsText(saidMs)}`;
}
