import assert from "node:assert/strict";
import { createMetrics } from "../../src/metrics/metrics.ts";
import type { MetricsSources } from "../../src/metrics/section.ts";
import type { State } from "../../src/state/quorum/state.ts";
import { at } from "./events.ts";

/** The metrics of an exporter with this state at `ms`. */
export function metricsOf(state: () => State, ms: number, sources: Partial<MetricsSources> = {}) {
  return createMetrics({
    state,
    isRestored: () => true,
    now: () => at(ms),
    journalErrors: () => 0,
    partErrors: () => ({ alerting: 0, why: 0, pages: 0 }),
    onError: assert.ifError,
    alertmanagers: () => [],
    receivers: () => [],
    openAlerts: () => [],
    missed: () => 0,
    unnoticedLosses: () => undefined,
    isConfigLoaded: () => true,
    isWebConfigLoaded: () => undefined,
    certificates: () => [],
    exporterFindings: () => [],
    build: { version: "1.2.3", revision: "abc" },
    ...sources,
  });
}
