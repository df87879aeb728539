// Registers all metrics on one prom-client registry. Each subject has a file with its metrics.
import { Counter, Gauge, Registry } from "prom-client";
import { current, currentConfig, currentStats } from "../quorum/current.ts";
import { identity } from "../quorum/names.ts";
import { context } from "./context.ts";
import { counters } from "./counters.ts";
import { nodes } from "./nodes.ts";
import { exporter } from "./process.ts";
import { quorum } from "./quorum.ts";
import type {
  Metric,
  MetricsSources,
  Sample,
  Scrape,
  Section,
  Value,
} from "./section.ts";

export const sections: readonly Section[] = [
  quorum,
  nodes,
  counters,
  context,
  exporter,
];

export function createMetrics(sources: MetricsSources) {
  const registry = new Registry();
  let scrape = takeScrape(sources);
  for (const { metrics } of sections) {
    for (const [name, metric] of Object.entries(metrics)) {
      register(registry, name, metric, () => scrape);
    }
  }
  return {
    render(): Promise<string> {
      scrape = takeScrape(sources);
      const { clusterName, nodeName } = identity(scrape.state);
      registry.setDefaultLabels({
        cluster_name: clusterName,
        node_name: nodeName,
      });
      return registry.metrics();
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

function register(
  registry: Registry,
  name: string,
  { help, read, labelNames = [] }: Metric,
  scrape: () => Scrape,
): void {
  const Type = name.endsWith("_total") ? Counter : Gauge;
  new Type({
    name,
    help,
    labelNames,
    registers: [registry],
    collect() {
      this.reset();
      // reset() sets a metric without labels to 0, which is wrong if the value is unknown.
      this.remove({});
      for (const { labels, value } of samples(read(scrape()))) {
        // prom-client fails the whole scrape for one NaN.
        if (value !== undefined && Number.isFinite(Number(value))) {
          this.inc(labels, Number(value));
        }
      }
    },
  });
}

function samples(read: Value | readonly Sample[]): readonly Sample[] {
  return typeof read === "object" ? read : [{ labels: {}, value: read }];
}
