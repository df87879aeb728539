// Prometheus' text format, by prom-client. Every scrape reads every value, but formatting costs several times as much as
// reading, so a metric is only formatted again when its samples have changed.
import { Counter, Gauge, Registry } from "prom-client";
import type { MetricDefinition, MetricSample, ScrapeSnapshot } from "./section.ts";

/** The labels that all metrics have. */
type CommonLabels = Readonly<Record<"cluster_name" | "node_name", string>>;

/** Reads all values before it returns, so that they belong to one moment. */
type MetricsRenderer = (scrape: ScrapeSnapshot, origin: CommonLabels) => Promise<string>;

interface FormattedMetric {
  readonly origin: CommonLabels;
  readonly samples: readonly MetricSample[];
  readonly text: Promise<string>;
}

const NO_LABELS = {};

export function createMetricsRenderer(metrics: ReadonlyMap<string, MetricDefinition>): MetricsRenderer {
  const registry = new Registry();
  const parts = [...metrics].map(([name, metric]) => createCachedMetricRenderer(registry, name, metric));
  return async (scrape, origin) => {
    const texts = await Promise.all(parts.map((part) => part(scrape, origin)));
    return `${texts.join("\n\n")}\n`;
  };
}

function createCachedMetricRenderer(
  registry: Registry,
  name: string,
  { help, read, labelNames = [] }: MetricDefinition,
): MetricsRenderer {
  const Type = name.endsWith("_total") ? Counter : Gauge;
  const metric = new Type({
    name,
    help,
    labelNames: [...labelNames, "cluster_name", "node_name"],
    registers: [registry],
  });

  function format(samples: readonly MetricSample[], origin: CommonLabels): Promise<string> {
    metric.reset();
    for (const { labels, value } of samples) {
      // prom-client fails the whole scrape for one NaN.
      if (value !== undefined && Number.isFinite(Number(value))) {
        metric.inc({ ...labels, ...origin }, Number(value));
      }
    }
    return registry.getSingleMetricAsString(name);
  }

  let last: FormattedMetric | undefined;
  return (scrape, origin) => {
    try {
      const value = read(scrape);
      const samples = typeof value === "object" ? value : [{ labels: NO_LABELS, value }];
      if (last === undefined || !hasSameSamples(last, { origin, samples }, labelNames)) {
        last = { origin, samples, text: format(samples, origin) };
      }
      return last.text;
    } catch (error) {
      scrape.sources.onError(error);
      return format([], origin);
    }
  };
}

function hasSameSamples(
  last: FormattedMetric,
  { origin, samples }: Omit<FormattedMetric, "text">,
  labelNames: readonly string[],
): boolean {
  return (
    origin.cluster_name === last.origin.cluster_name &&
    origin.node_name === last.origin.node_name &&
    samples.length === last.samples.length &&
    samples.every(({ labels, value }, index) => {
      const before = last.samples[index];
      return value === before?.value && labelNames.every((name) => labels[name] === before?.labels[name]);
    })
  );
}
