// Links, token, scheduling and configuration from cmap, which explain a quorum loss.
import { createHash } from "node:crypto";
import type { ClusterConfig } from "../state/cmap/cluster-config.ts";
import type { KnetLink } from "../state/cmap/cmap-stats.ts";
import { qdeviceAlgorithm, qdeviceTieBreaker } from "../state/cmap/qdevice.ts";
import type { CurrentQuorum } from "../state/quorum/current.ts";
import { adaptsExpectedVotes } from "../state/quorum/flags.ts";
import { configuredExpectedVotes } from "../state/quorum/margin.ts";
import { nodeName } from "../state/quorum/names.ts";
import { peerLabelNames, peerLabels } from "./nodes.ts";
import type {
  MetricDefinition,
  MetricsByName,
  ScrapeSnapshot,
  MetricSample,
  MetricSection,
  MetricValue,
} from "./section.ts";

const linkMetrics: MetricsByName = {
  corosync_knet_link_connected: linkMetric(
    "Whether a link to another node is connected (stats.knet.nodeN.linkM.connected).",
    ({ connected }) => connected,
  ),
  corosync_knet_link_latency_seconds: linkMetric(
    "Long-term average latency of a connected link (stats.knet.nodeN.linkM.latency_ave).",
    ({ latencySeconds }) => latencySeconds,
  ),
  corosync_knet_link_down_total: linkMetric(
    "How often a link went down since corosync started (stats.knet.nodeN.linkM.down_count).",
    ({ downCount }, { state }) => Math.max(0, downCount - (state.areLinksCleared ? 0 : 1)),
  ),
  corosync_knet_link_up_total: linkMetric(
    "How often a link came up since corosync started (stats.knet.nodeN.linkM.up_count).",
    ({ upCount }) => upCount,
  ),
  corosync_knet_link_received_bytes_total: linkMetric(
    "Bytes received over a link (stats.knet.nodeN.linkM.rx_total_bytes).",
    ({ rxBytes }) => rxBytes,
  ),
  corosync_knet_link_transmitted_bytes_total: linkMetric(
    "Bytes sent over a link (stats.knet.nodeN.linkM.tx_total_bytes).",
    ({ txBytes }) => txBytes,
  ),
  corosync_knet_link_transmit_errors_total: linkMetric(
    "Packets that could not be sent over a link (stats.knet.nodeN.linkM.tx_total_errors).",
    ({ txErrors }) => txErrors,
  ),
  corosync_knet_link_mtu_bytes: linkMetric(
    "Largest payload of a connected link, without headers and encryption (stats.knet.nodeN.linkM.mtu).",
    ({ mtuBytes }) => mtuBytes,
  ),
  corosync_rrp_ring_faulty: {
    help: "Whether a redundant ring of corosync 2 is marked as faulty (runtime.totem.pg.mrp.rrp.N.faulty).",
    read: ({ stats }) =>
      stats?.rings.map(({ ring, isFaulty }) => ({ labels: { ring: String(ring) }, value: isFaulty })),
    labelNames: ["ring"],
  },
};

const totemMetrics: MetricsByName = {
  corosync_totem_token_losses_total: {
    help: "How often the token was lost in operation (stats.srp.operational_token_lost).",
    read: ({ stats }) => stats?.totem.tokenLost,
  },
  corosync_totem_consensus_timeouts_total: {
    help: "How often the nodes did not agree on a membership in time (stats.srp.consensus_timeouts).",
    read: ({ stats }) => stats?.totem.consensusTimeouts,
  },
  corosync_totem_retransmits_total: {
    help: "Retransmitted messages (stats.srp.mcast_retx).",
    read: ({ stats }) => stats?.totem.retransmits,
  },
  corosync_totem_messages_received_total: {
    help: "Messages received, including retransmitted ones (stats.srp.mcast_rx).",
    read: ({ stats }) => stats?.totem.messagesReceived,
  },
  corosync_totem_firewall_enabled_or_nic_failure: {
    help: "Whether corosync could not agree with other nodes on a membership for a long time, usually because of a firewall or a failed connection (stats.srp.firewall_enabled_or_nic_failure).",
    read: ({ stats }) => stats?.totem.firewallEnabledOrNicFailure,
  },
  corosync_totem_token_timeout_seconds: {
    help: "Token timeout (runtime.config.totem.token).",
    read: ({ config }) => config?.tokenTimeoutSeconds,
  },
  corosync_totem_consensus_timeout_seconds: {
    help: "Consensus timeout; a failed node is dropped after the token timeout plus this one (runtime.config.totem.consensus).",
    read: ({ config }) => config?.consensusTimeoutSeconds,
  },
};

const schedulingMetrics: MetricsByName = {
  corosync_scheduling_pauses_total: {
    help: "How often corosync got no CPU time for most of a token timeout, since the exporter started (stats.schedmiss).",
    read: ({ stats, state }) => stats?.pauses && state.pauseCount,
  },
};

const configMetrics: MetricsByName = {
  corosync_config_version: {
    help: "Version of the running configuration (totem.config_version).",
    read: ({ config }) => config?.configVersion,
  },
  corosync_config_hash: {
    help: "Hash of config_version, node list and expected votes; equal on all nodes with the same configuration (totem.config_version, nodelist, votequorum_info.node_expected_votes).",
    read: configHash,
  },
  corosync_reload_failed: {
    help: "Whether the last reload of the configuration failed (config.reload_status, config.totemconfig_reload_in_progress).",
    read: ({ config }) => config?.isReloadFailed,
  },
  corosync_wait_for_all_status: {
    help: "Whether corosync waits for all nodes before it grants quorum (runtime.votequorum.wait_for_all_status).",
    read: ({ config }) => config?.isWaitingForAll,
  },
  corosync_qdevice_configured: {
    help: "Whether a quorum device is configured (quorum.device.model).",
    read: ({ config }) => config?.hasQdevice,
  },
  corosync_qdevice_info: {
    help: "1 with the configured settings of the quorum device, or their defaults; absent without one (quorum.device.model, quorum.device.net).",
    read: qdeviceInfo,
    labelNames: ["model", "algorithm", "host", "tie_breaker"],
  },
};

export const cmapSection: MetricSection = {
  title: "Links, token, scheduling and configuration",
  absent:
    "Absent while cmap cannot be read. With `--no-collector.cmap` only the configuration is available. Link metrics need the knet transport. corosync 2 reports no scheduling pauses or failed reloads, and has `stats.srp` under `runtime.totem.pg.mrp.srp`. Counters are reset when corosync restarts.",
  metrics: { ...linkMetrics, ...totemMetrics, ...schedulingMetrics, ...configMetrics },
};

/** The label `link` is the link number of `corosync-cfgtool -s`. */
export function linkMetric(
  help: string,
  value: (link: KnetLink, scrape: ScrapeSnapshot) => MetricValue,
): MetricDefinition {
  return {
    help,
    read: (scrape) =>
      scrape.stats?.links.map((each) => {
        const { nodeId, link } = each;
        const peer = peerLabels(nodeName(scrape.state.config, nodeId), nodeId);
        return { labels: { ...peer, link: String(link) }, value: value(each, scrape) };
      }),
    labelNames: [...peerLabelNames, "link"],
  };
}

function qdeviceInfo({ config }: ScrapeSnapshot): readonly MetricSample[] {
  if (config?.hasQdevice !== true) return [];
  const { quorum } = config;
  const labels = {
    model: String(quorum["quorum.device.model"] ?? ""),
    algorithm: qdeviceAlgorithm(quorum),
    host: String(quorum["quorum.device.net.host"] ?? ""),
    tie_breaker: qdeviceTieBreaker(quorum),
  };
  return [{ labels, value: 1 }];
}

/** The hash must not change between versions, because nodes can run different ones. */
function configHash({ config, quorum }: ScrapeSnapshot): number | undefined {
  if (config === undefined || quorum === undefined) return undefined;
  const { configVersion, nodes } = config;
  const text = [
    `${configVersion ?? 0} ${expectedVotesForHash(config, quorum)}`,
    ...nodes.map(({ nodeId, name, votes, addresses }) => [nodeId, name, votes, ...addresses].join(" ")),
  ].join("\n");
  // The hash has 48 bits, because samples are floats with 53 exact bits.
  return createHash("sha256").update(text).digest().readUIntBE(0, 6);
}

/**
 * The expected votes for the hash, which must be equal on all nodes. If corosync lowers them as nodes leave, those of
 * corosync.conf are used.
 */
function expectedVotesForHash(config: ClusterConfig, quorum: CurrentQuorum): number {
  const { flags, expectedVotes } = quorum;
  return adaptsExpectedVotes(flags) ? configuredExpectedVotes(config) : expectedVotes;
}
