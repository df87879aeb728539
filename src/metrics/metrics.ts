// Assembles all metrics of a node. Each section, such as quorum or receivers, is defined in a file of its own.
import { currentQuorumState, currentConfig, currentStats } from "../state/quorum/current.ts";
import { ownClusterAndNodeName } from "../state/quorum/names.ts";
import { cmapSection } from "./cmap.ts";
import { countersSection } from "./counters.ts";
import { earlyWarningsSection } from "./early-warnings.ts";
import { createMetricsRenderer } from "./exposition.ts";
import { findingsSection } from "./findings.ts";
import { nodesSection } from "./nodes.ts";
import { exporterSection } from "./process.ts";
import { quorumSection } from "./quorum.ts";
import { receiversSection } from "./receivers.ts";
import type { MetricsSources, ScrapeSnapshot, MetricSection } from "./section.ts";

export const metricSections: readonly MetricSection[] = [
  quorumSection,
  nodesSection,
  countersSection,
  cmapSection,
  earlyWarningsSection,
  findingsSection,
  exporterSection,
  receiversSection,
];

interface ExporterMetrics {
  readonly render: () => Promise<string>;
}

export function createMetrics(sources: MetricsSources): ExporterMetrics {
  const expose = createMetricsRenderer(new Map(metricSections.flatMap(({ metrics }) => Object.entries(metrics))));
  return {
    render() {
      const scrape = takeScrapeSnapshot(sources);
      const { clusterName, nodeName } = ownClusterAndNodeName(scrape.state);
      return expose(scrape, { cluster_name: clusterName, node_name: nodeName });
    },
  };
}

function takeScrapeSnapshot(sources: MetricsSources): ScrapeSnapshot {
  const state = sources.state();
  const at = sources.now();
  return {
    at,
    state,
    quorum: currentQuorumState(state, at),
    config: currentConfig(state, at),
    stats: currentStats(state, at),
    counters: sources.isRestored() ? state.counters : undefined,
    sources,
  };
}
