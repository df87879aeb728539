// Applies an event to what is known about the token, and reports the signs that led up to an incident.
import { totemTimeouts } from "../cmap/cluster-config.ts";
import type { CorosyncEvent } from "./corosync-event.ts";
import { isCorosyncAnswering } from "./current.ts";
import { abnormalRetransmitCount, assessLinks } from "../ring/degradation.ts";
import { subtractMs, type Instant } from "../../instant.ts";
import { lossRatio, RECENT_WINDOW_MS } from "../ring/link-quality.ts";
import type { Change } from "./change.ts";
import { membershipStuckSince } from "./member-change.ts";
import { nodeName } from "./names.ts";
import type { State, StateTransition } from "./state.ts";
import { addGap, reportLateTokens } from "../ring/token-gaps.ts";
import { tokenAfterMembership, tokenAfterPoll, tokenAfterSample, type TokenUpdate } from "../ring/token.ts";

const MAX_REPORTED_LINKS = 4;
const RING_SEQUENCE_STEP = 4;

/**
 * Updates the token state for an event, and returns the resulting changes.
 * @param after the state with the event already applied to all other fields
 */
export function applyEventToRing(before: State, after: State, event: CorosyncEvent): StateTransition {
  const { token, changes, gap } = applyEventToToken(before, after, event);
  // Record nothing while this node is alone: each failed attempt to join loses the token, which would flood the journal.
  if (before.known.members?.length === 1) {
    return { state: { ...after, token }, changes: [] };
  }
  // A member that leaves without a token loss is an incident too, because a node that fails to receive messages does so.
  const isIncident =
    changes.some(({ kind }) => kind === "token-lost") ||
    (before.token.loss === undefined && hasMemberMissingFrom(before, after));
  const gaps =
    gap === undefined ? after.tokenGaps : addGap(after.tokenGaps, gap, membershipStuckSince(before) !== undefined);
  const nearMisses = reportLateTokens(gaps, event.at, isIncident);
  const signs = isIncident ? ringDegradedChanges(after, event.at) : [];
  return {
    state: { ...after, token, tokenGaps: nearMisses.gaps },
    changes: [...nearMisses.changes, ...signs, ...changes],
  };
}

function applyEventToToken(before: State, after: State, event: CorosyncEvent): TokenUpdate {
  const { token } = after;
  const timers = totemTimeouts(after.config);
  if (timers === undefined || after.connection.kind === "disconnected") {
    return { token, changes: [] };
  }
  const haveMembersChanged =
    hasMemberMissingFrom(before, after) || hasMemberMissingFrom(after, before) || hasMemberRestarted(before, event);
  if (event.kind === "nodelist" || haveMembersChanged) {
    const wasWatched = isCorosyncAnswering(before, event.at);
    return tokenAfterMembership(token, { haveMembersChanged, wasWatched }, timers, event.at);
  }
  if (event.kind === "token") return tokenAfterSample(token, event.sample, timers, event.at);
  if (event.kind === "poll") return tokenAfterPoll(token, timers, event.at);
  return { token, changes: [] };
}

/**
 * Whether corosync was started anew on a member, as after a boot that was quicker than the timeouts. The member list does
 * not show that, but the ring ID does: a new ring adds 4 to its sequence, and a start of corosync 3 adds 1.
 */
function hasMemberRestarted({ ringSequence }: State, event: CorosyncEvent): boolean {
  if (event.kind !== "nodelist" || event.ringSequence === undefined || ringSequence === undefined) return false;
  return (event.ringSequence - ringSequence) % RING_SEQUENCE_STEP !== 0;
}

/** Whether `state` has a member that `other` is known to lack. */
function hasMemberMissingFrom({ known }: State, other: State): boolean {
  const { members } = other.known;
  if (members === undefined || known.members === undefined) return false;
  if (members === known.members) return false;
  return known.members.some((nodeId) => !members.includes(nodeId));
}

/** Returns a `ring-degraded` change if the network showed warning signs in the last minute. A cut cable shows none. */
function ringDegradedChanges(state: State, at: Instant): readonly Change[] {
  const abnormalRetransmits = abnormalRetransmitCount(state, at);
  const degraded = assessLinks(state, RECENT_WINDOW_MS, at).filter(({ signs }) => signs.length > 0);
  const signs = new Set(degraded.flatMap((each) => each.signs));
  if (abnormalRetransmits > 0) signs.add("retransmits");
  if (signs.size === 0) return [];
  const links = degraded
    .sort((a, b) => b.loss.lost - a.loss.lost)
    .slice(0, MAX_REPORTED_LINKS)
    .map(({ link, loss, recentLatencySeconds: latency }) => ({
      nodeId: link.nodeId,
      nodeName: nodeName(state.config, link.nodeId),
      link: link.link,
      lossRatio: lossRatio(loss) ?? null,
      recentLatencySeconds: latency ?? null,
      mtuBytes: link.mtuBytes ?? null,
    }));
  const since = subtractMs(at, RECENT_WINDOW_MS);
  return [{ kind: "ring-degraded", at, since, signs: [...signs], retransmits: abnormalRetransmits, links }];
}
