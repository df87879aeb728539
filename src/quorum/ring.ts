// Applies an event to what is known about the token, and reports the signs that led up to an incident.
import { totemTimers } from "./cluster-config.ts";
import type { CorosyncEvent } from "./corosync-event.ts";
import { isAnswering } from "./current.ts";
import { degradationBefore } from "./degradation.ts";
import type { State, Transition } from "./state.ts";
import { addGap, reportNearMisses } from "./token-gaps.ts";
import {
  tokenAfterMembership,
  tokenAfterPoll,
  tokenAfterSample,
  type TokenStep,
} from "./token.ts";

/** @param after the state with everything else of the event applied */
export function followRing(
  before: State,
  after: State,
  event: CorosyncEvent,
): Transition {
  const { token, changes, gap } = followToken(before, after, event);
  // A lone node loses its token with each failed attempt to join the others, which would flood the journal.
  if (before.known.members?.length === 1) {
    return { state: { ...after, token }, changes: [] };
  }
  // A node that fails to receive messages leaves without a token loss.
  const isIncident =
    changes.some(({ kind }) => kind === "token-lost") ||
    (before.token.loss === undefined && hasExtraMember(before, after));
  const gaps =
    gap === undefined ? after.tokenGaps : addGap(after.tokenGaps, gap);
  const nearMisses = reportNearMisses(gaps, event.at, isIncident);
  const signs = isIncident ? degradationBefore(after, event.at) : [];
  return {
    state: { ...after, token, tokenGaps: nearMisses.gaps },
    changes: [...nearMisses.changes, ...signs, ...changes],
  };
}

function followToken(
  before: State,
  after: State,
  event: CorosyncEvent,
): TokenStep {
  const { token } = after;
  const timers = totemTimers(after.config);
  if (timers === undefined || after.connection.kind === "disconnected") {
    return { token, changes: [] };
  }
  const haveMembersChanged =
    hasExtraMember(before, after) || hasExtraMember(after, before);
  if (event.kind === "nodelist" || haveMembersChanged) {
    const wasWatched = isAnswering(before, event.at);
    return tokenAfterMembership(
      token,
      { haveMembersChanged, wasWatched },
      timers,
      event.at,
    );
  }
  if (event.kind === "token")
    return tokenAfterSample(token, event.sample, timers, event.at);
  if (event.kind === "poll") return tokenAfterPoll(token, timers, event.at);
  return { token, changes: [] };
}

/** Whether `state` has a member that `other` is known to lack. */
function hasExtraMember({ known }: State, other: State): boolean {
  const { members } = other.known;
  if (members === undefined || known.members === undefined) return false;
  if (members === known.members) return false;
  return known.members.some((nodeId) => !members.includes(nodeId));
}
