// Token headroom and link quality, on both dashboards.
import { clusterLink } from "./dashboard.ts";
import { colours } from "./fields.ts";
import { chart } from "./panels.ts";
import { ALL_CLUSTERS, THIS_CLUSTER } from "./queries.ts";
import { table } from "./tables.ts";

/** The exporter does not measure gaps under a quarter of the timeout, which are normal in an idle ring. */
const FULL_HEADROOM = 0.75;

const HEADROOM_EXPLAINED =
  "How much of the token timeout was left after the longest stall that the cluster survived. 75% is the most that can be measured. At 0%, the token was lost. Needs exporter 0.2.0 and corosync 3.";

function headroom(gapRatio: string): string {
  return `clamp(1 - ${gapRatio}, 0, ${FULL_HEADROOM})`;
}

/** The peak of a gauge since the previous point of a chart, so that a view of a week misses nothing. */
function peak(metric: string): string {
  return `max_over_time(${metric}{${THIS_CLUSTER}}[$__rate_interval])`;
}

export const tokenHeadroom = chart({
  title: "Token headroom",
  description: `${HEADROOM_EXPLAINED} Each stall is shown for 5 minutes.`,
  unit: "percentunit",
  softMax: 1,
  expr: headroom(`max(
  ${peak("corosync_totem_token_longest_gap_seconds")}
  / ${peak("corosync_totem_token_timeout_seconds")}
)`),
  legend: "Timeout left after the longest stall (75% is healthy)",
});

function pings(metric: string): string {
  return `sum by (peer_name, link) (rate(${metric}{${THIS_CLUSTER}}[$__rate_interval]))`;
}

export const packetLoss = chart({
  title: "Packet loss to each node",
  description:
    "The share of the other members' pings that went unanswered. The highest line is the likely culprit. A link that is down does not count. Needs exporter 0.2.0 and knet.",
  unit: "percentunit",
  softMax: 0.1,
  expr: `
clamp_min(
  1 - ${pings("corosync_knet_link_pings_answered_total")}
  / (${pings("corosync_knet_link_pings_sent_total")} > 0),
  0
)`,
  legend: "{{peer_name}} link {{link}}",
});

export const latency = chart({
  title: "Latency to each node",
  description:
    "The round-trip time over the last minute, averaged over the other nodes and accurate to 2 ms. Exporters before 0.2.0 report only knet's long-term average, which lags by half an hour or more.",
  unit: "s",
  softMax: 0.01,
  expr: `
avg by (peer_name, link) (
  ${peak("corosync_knet_link_recent_latency_seconds")}
  or corosync_knet_link_latency_seconds{${THIS_CLUSTER}}
)`,
  legend: "{{peer_name}} link {{link}}",
});

/** Of a recorded series, per cluster, in the selected time range. */
function worst(recorded: string): string {
  return `max by (cluster_name) (max_over_time(${recorded}{${ALL_CLUSTERS}}[$__range]))`;
}

export const clustersByHeadroom = table({
  title: "Token headroom, lowest first",
  description: `In the selected time range. ${HEADROOM_EXPLAINED}`,
  columns: [
    { heading: "Cluster", label: "cluster_name", link: clusterLink },
    {
      heading: "Headroom",
      expr: headroom(worst("cluster:corosync_totem_token_gap:max_ratio")),
      unit: "percentunit",
      decimals: 0,
      states: [
        { value: 0, text: "Token lost", colour: colours.bad },
        { value: FULL_HEADROOM, text: "75% or more", colour: colours.text },
      ],
      thresholds: {
        base: colours.bad,
        steps: [{ from: 0.5, colour: colours.text }],
      },
    },
  ],
  sortBy: "Headroom",
});

const worstLoss = worst("path:corosync_knet_lossy:ratio");
const worstLatency = worst("path:corosync_knet_slow:seconds");
const worstRetransmits = worst("cluster:corosync_totem_retransmitting:ratio");

export const clustersByLinkQuality = table({
  title: "Degraded links, worst first",
  description:
    "Peaks in the selected time range, for clusters that lost or retransmitted at least 1% of their packets, or had a link much slower than usual. Needs exporter 0.2.0.",
  by: "cluster_name",
  columns: [
    { heading: "Cluster", label: "cluster_name", link: clusterLink },
    {
      heading: "Packet loss",
      expr: `${worstLoss}\nor ${worstLatency} * 0\nor ${worstRetransmits} * 0`,
      unit: "percentunit",
      decimals: 0,
      states: [
        { value: 0, text: "None reported", colour: colours.transparent },
      ],
    },
    { heading: "Unusual latency", expr: worstLatency, unit: "s", decimals: 0 },
    {
      heading: "Retransmits",
      expr: worstRetransmits,
      unit: "percentunit",
      decimals: 0,
    },
  ],
  sortBy: "Packet loss",
  isDescending: true,
  noValue: "None reported",
});
