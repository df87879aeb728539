// Applies an event to what is known about the token, and reports the signs that led up to an incident.
import { totemTimers } from "../cmap/cluster-config.ts";
import type { CorosyncEvent } from "./corosync-event.ts";
import { isAnswering } from "./current.ts";
import { constantRetransmits, judgeLinks } from "../ring/degradation.ts";
import { earlier, type Instant } from "../../instant.ts";
import { lossRatio, RECENT_MS } from "../ring/link-quality.ts";
import type { Change } from "./change.ts";
import { nodeName } from "./names.ts";
import type { State, Transition } from "./state.ts";
import { addGap, reportNearMisses } from "../ring/token-gaps.ts";
import {
  tokenAfterMembership,
  tokenAfterPoll,
  tokenAfterSample,
  type TokenStep,
} from "../ring/token.ts";

const MAX_REPORTED_LINKS = 4;

/**
 * Updates the token state for an event, and returns the resulting changes.
 * @param after the state with the event already applied to all other fields
 */
export function followRing(
  before: State,
  after: State,
  event: CorosyncEvent,
): Transition {
  const { token, changes, gap } = followToken(before, after, event);
  // Record nothing while this node is alone: each failed attempt to join loses the token, which would flood the journal.
  if (before.known.members?.length === 1) {
    return { state: { ...after, token }, changes: [] };
  }
  // A member that leaves without a token loss is an incident too, because a node that fails to receive messages does so.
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

/** Returns a `ring-degraded` change if the network showed warning signs in the last minute. A cut cable shows none. */
function degradationBefore(state: State, at: Instant): readonly Change[] {
  const retransmits = constantRetransmits(state, at);
  const degraded = judgeLinks(state, RECENT_MS, at).filter(
    ({ signs }) => signs.length > 0,
  );
  const signs = new Set(degraded.flatMap((each) => each.signs));
  if (retransmits > 0) signs.add("retransmits");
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
  const since = earlier(at, RECENT_MS);
  return [
    { kind: "ring-degraded", at, since, signs: [...signs], retransmits, links },
  ];
}
