// Links that went down or up, and pauses of corosync, from the statistics in cmap.
import type { Change } from "./change.ts";
import { CMAP_INTERVAL_MS, type CmapStats, findLink, type KnetLink, type SchedulingPause } from "../cmap/cmap-stats.ts";
import { type Instant, instantAt } from "../../instant.ts";
import { updateTrafficHistory } from "../ring/degradation.ts";
import { updateLinkQuality, type LinkQuality } from "../ring/link-quality.ts";
import { isGathering } from "./member-change.ts";
import { nodeName } from "./names.ts";
import type { State } from "./state.ts";

export function applyStats(state: State, stats: CmapStats, at: Instant): State {
  const pauses = newSchedulingPauses(state, stats);
  return {
    ...(stats.areLinksReused && state.stats !== undefined ? state : applyLinks(state, stats.links, at)),
    stats,
    statsAt: at,
    traffic: updateTrafficHistory(state, stats, at),
    isGathering: isGathering(state, stats),
    pauseCount: state.pauseCount + pauses.length,
    newestPauseMs: Math.max(state.newestPauseMs, ...pauses.map(({ realtimeMs }) => realtimeMs)),
  };
}

function applyLinks(state: State, links: readonly KnetLink[], at: Instant): State {
  const isCleared = links.some((link) => wereLinkCountersCleared(findLink(state.stats?.links, link) ?? link, link));
  return {
    ...state,
    areLinksCleared: state.areLinksCleared || isCleared,
    linkQualities: links.map((link) => linkQuality(state, link, at)),
  };
}

export function statsChanges(before: State, { stats }: State, at: Instant): readonly Change[] {
  if (stats === undefined || stats === before.stats) return [];
  const links = stats.areLinksReused ? [] : stats.links;
  return [
    ...newSchedulingPauses(before, stats).map(({ realtimeMs, delaySeconds }): Change => {
      const end = instantAt(realtimeMs, at);
      return { kind: "corosync-paused", at: end, seconds: delaySeconds };
    }),
    ...links.flatMap((link) => linkChanges(before, link, at)),
  ];
}

function newSchedulingPauses({ stats, newestPauseMs }: State, { pauses = [] }: CmapStats): readonly SchedulingPause[] {
  const known = stats?.pauses?.map(({ realtimeMs }) => realtimeMs);
  // Find new pauses by comparing with the previous list, because the clock can be set back. Only the first read, which
  // has no such list, goes by time.
  return pauses.filter(({ realtimeMs }) =>
    known === undefined ? realtimeMs > newestPauseMs : !known.includes(realtimeMs),
  );
}

function wereLinkCountersCleared(before: KnetLink, link: KnetLink): boolean {
  return link.upCount + link.downCount < before.upCount + before.downCount;
}

function linkQuality(state: State, link: KnetLink, at: Instant): LinkQuality {
  const previous = findLink(state.stats?.links, link);
  // Compare ping counters only between consecutive reads. If reads were missed, the peer may have been down in between.
  const isContinued =
    previous !== undefined &&
    !wereLinkCountersCleared(previous, link) &&
    at.monotonicMs - (state.statsAt?.monotonicMs ?? 0) < 2 * CMAP_INTERVAL_MS;
  return updateLinkQuality(findLink(state.linkQualities, link), {
    previous: isContinued ? previous : undefined,
    link,
    isMember: state.known.members?.includes(link.nodeId) === true,
    at,
  });
}

function linkChanges(state: State, link: KnetLink, at: Instant): readonly Change[] {
  const before = findLink(state.stats?.links, link);
  if (before === undefined) return [];
  const change = (isUp: boolean): Change => ({
    kind: isUp ? "link-up" : "link-down",
    nodeId: link.nodeId,
    nodeName: nodeName(state.config, link.nodeId),
    link: link.link,
    at,
    // The link changed after the previous read. `why` needs that time to tell whether it failed before the node left.
    ...(state.statsAt && { since: state.statsAt }),
  });
  const shown = before.connected === link.connected ? [] : [change(link.connected)];
  // A link that went down and up again between two reads is reported once, however often that happened.
  const shownLosses = before.connected && !link.connected ? 1 : 0;
  if (link.downCount - before.downCount <= shownLosses) return shown;
  return [change(!before.connected), change(before.connected), ...shown];
}
