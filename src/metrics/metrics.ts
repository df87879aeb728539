// Assembles all metrics of a node. Each section, such as quorum or receivers, is defined in a file of its own.
import {
  current,
  currentConfig,
  currentStats,
} from "../state/quorum/current.ts";
import { identity } from "../state/quorum/names.ts";
import { context } from "./context.ts";
import { counters } from "./counters.ts";
import { createExposition } from "./exposition.ts";
import { nodes } from "./nodes.ts";
import { exporter } from "./process.ts";
import { quorum } from "./quorum.ts";
import { receivers } from "./receivers.ts";
import { ring } from "./ring.ts";
import type { MetricsSources, Scrape, Section } from "./section.ts";

export const sections: readonly Section[] = [
  quorum,
  nodes,
  counters,
  context,
  ring,
  exporter,
  receivers,
];

interface ExporterMetrics {
  readonly render: () => Promise<string>;
}

export function createMetrics(sources: MetricsSources): ExporterMetrics {
  const expose = createExposition(
    new Map(sections.flatMap(({ metrics }) => Object.entries(metrics))),
  );
  return {
    render() {
      const scrape = takeScrape(sources);
      const { clusterName, nodeName } = identity(scrape.state);
      return expose(scrape, { cluster_name: clusterName, node_name: nodeName });
    },
  };
}

function takeScrape(sources: MetricsSources): Scrape {
  const state = sources.state();
  const at = sources.now();
  return {
    at,
    state,
    quorum: current(state, at),
    config: currentConfig(state, at),
    stats: currentStats(state, at),
    counters: sources.isRestored() ? state.counters : undefined,
    sources,
  };
}
