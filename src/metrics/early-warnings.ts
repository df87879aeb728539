// Early signs of a quorum loss, which the exporter measures itself. docs/alerting/alerts.md has the method.
import { findLink, type KnetLink } from "../state/cmap/cmap-stats.ts";
import { type LinkQuality, recentLatencySeconds } from "../state/ring/link-quality.ts";
import { longestGapMs, type TokenGaps } from "../state/ring/token-gaps.ts";
import { linkMetric } from "./cmap.ts";
import type { ScrapeSnapshot, MetricSection } from "./section.ts";

export const earlyWarningsSection: MetricSection = {
  title: "Early warnings",
  absent:
    "Absent while cmap cannot be read, with `--no-collector.cmap`, and with corosync 2. Link metrics need the knet transport. Counters start at 0 with the exporter. A gap counts for every `over` that it exceeds, so select one and do not sum them. [Early warnings](../alerting/alerts.md#early-warnings) explains how they are measured.",
  metrics: {
    corosync_totem_token_gaps_total: {
      help: "How often the token was away for more than this share of its timeout, and no node left (stats.srp.orf_token_rx).",
      read: (scrape) =>
        measuredTokenGaps(scrape)?.counts.map(({ share, count }) => ({
          labels: { over: String(share) },
          value: count,
        })),
      labelNames: ["over"],
    },
    corosync_totem_token_longest_gap_seconds: {
      help: "Longest time without the token in the last 5 minutes after which no node left; 0 up to a quarter of the timeout (stats.srp.orf_token_rx).",
      read(scrape) {
        const gaps = measuredTokenGaps(scrape);
        return gaps && Math.round(longestGapMs(gaps, scrape.at)) / 1e3;
      },
    },
    corosync_knet_link_pings_sent_total: linkMetric(
      "Pings sent to a member, without those during outages of the link (stats.knet.nodeN.linkM.tx_ping_packets).",
      (link, scrape) => measuredLinkQuality(link, scrape)?.pings.sent,
    ),
    corosync_knet_link_pings_answered_total: linkMetric(
      "Pings that a member answered (stats.knet.nodeN.linkM.rx_pong_packets).",
      (link, scrape) => measuredLinkQuality(link, scrape)?.pings.answered,
    ),
    corosync_knet_link_recent_latency_seconds: linkMetric(
      "Mean round trip of a connected link in the last minute, to within 2 ms (computed from stats.knet.nodeN.linkM.latency_ave).",
      (link, scrape) => {
        const quality = measuredLinkQuality(link, scrape);
        if (quality === undefined || !link.connected) return undefined;
        return recentLatencySeconds(quality, link, scrape.at);
      },
    ),
  },
};

/** Token gaps are exported only if corosync's counters do not lag behind, because that would hide short ones. */
function measuredTokenGaps({ state, stats }: ScrapeSnapshot): TokenGaps | undefined {
  const isMeasured = stats !== undefined && state.token.sample?.lagMs === 0;
  return isMeasured ? state.tokenGaps : undefined;
}

function measuredLinkQuality(link: KnetLink, { state }: ScrapeSnapshot): LinkQuality | undefined {
  return link.pings && findLink(state.linkQualities, link);
}
