// The node and Prometheus' rules judge the same trace of a link alike. The rules get the node's real scrapes.
// @needs prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSamples } from "../../lab/samples.ts";
import { groupBy } from "../../src/groups.ts";
import { detectAllFindings } from "../../src/state/health/explain.ts";
import type { FindingCode } from "../../src/state/health/table.ts";
import { applyCorosyncEvent } from "../../src/state/quorum/apply.ts";
import { currentQuorumState } from "../../src/state/quorum/current.ts";
import type { State } from "../../src/state/quorum/state.ts";
import { metricsOf } from "../helpers/metrics-of.ts";
import { healthy } from "../helpers/events.ts";
import { type Phase, traceOf } from "../state/ring/trace.ts";
import { assertRuleTests, type InputSeries } from "./promtool.ts";

interface Case {
  /** Repeated for at least `FAULT_MINUTES`. */
  readonly cycle: readonly Phase[];
  readonly expected?: { readonly code: FindingCode; readonly alert: string };
}

/** Until knet's average has settled. */
const HEALTHY_MINUTES = 35;
const FAULT_MINUTES = 20;
const SCRAPE_SECONDS = 30;

const loss = { code: "link-loss", alert: "CorosyncLinkDegraded" } as const;
const slow = { code: "link-slow", alert: "CorosyncLinkDegraded" } as const;
const flapping = { code: "link-flapping", alert: "CorosyncLinkFlapping" } as const;
const resent = { code: "retransmits", alert: "CorosyncRetransmitting" } as const;

const steady = (fault: Omit<Phase, "seconds">) => [{ seconds: 60, ...fault }];
const resending = (perMinute: number, messagesPerSecond: number) =>
  steady({ retransmitsPerSecond: perMinute / 60, messagesPerSecond });

const cases: Readonly<Record<string, Case>> = {
  "0.6% loss": { cycle: steady({ losesEvery: 166 }) },
  "1.5% loss": { cycle: steady({ losesEvery: 66 }), expected: loss },
  "a flap every 5 minutes": { cycle: [{ seconds: 300, flaps: 1 }] },
  "a flap every 2 minutes": { cycle: [{ seconds: 120, flaps: 1 }], expected: flapping },
  "a round trip of 5 ms": { cycle: steady({ roundTripMs: 5 }) },
  "a round trip of 8 ms": { cycle: steady({ roundTripMs: 8 }), expected: slow },
  "2 retransmits a minute in a quiet cluster": { cycle: resending(2, 1) },
  "8 retransmits a minute in a quiet cluster": { cycle: resending(8, 1) },
  "12 retransmits a minute in a quiet cluster": { cycle: resending(12, 1), expected: resent },
  "0.8% retransmits in a busy cluster": { cycle: resending(48, 100) },
  "1.2% retransmits in a busy cluster": { cycle: resending(72, 100), expected: resent },
  "a burst of retransmits each minute": {
    cycle: [{ seconds: 5, retransmitsPerSecond: 5 }, { seconds: 55 }],
    expected: resent,
  },
};

for (const [name, { cycle, expected }] of Object.entries(cases)) {
  test(`${name}: ${expected ? "a warning and a ticket" : "neither a warning nor a ticket"}`, async () => {
    const states = statesAtScrapes([
      { seconds: 60 * HEALTHY_MINUTES },
      ...Array.from({ length: FAULT_MINUTES }, () => cycle).flat(),
    ]);
    assert.deepEqual([...new Set(states.flatMap(codesIn))], expected ? [expected.code] : []);
    const tickets = {
      expr: 'group by (alertname) (ALERTS{alertstate="firing"})',
      eval_time: `${HEALTHY_MINUTES + FAULT_MINUTES - 1}m`,
      exp_samples: expected ? [{ labels: `{alertname="${expected.alert}"}`, value: 1 }] : [],
    };
    assertRuleTests([
      { interval: `${SCRAPE_SECONDS}s`, input_series: await seriesOf(states), promql_expr_test: [tickets] },
    ]);
  });
}

function statesAtScrapes(phases: readonly Phase[]): readonly State[] {
  let state = healthy;
  return traceOf(phases).flatMap((event) => {
    ({ state } = applyCorosyncEvent(state, event));
    const isScraped = event.kind === "cmap" && event.at.monotonicMs % (1e3 * SCRAPE_SECONDS) === 0;
    return isScraped ? [state] : [];
  });
}

function codesIn(state: State): readonly FindingCode[] {
  const quorum = currentQuorumState(state, state.countedUntil);
  assert.ok(quorum);
  return detectAllFindings(state, quorum, state.countedUntil).map(({ code }) => code);
}

async function seriesOf(states: readonly State[]): Promise<readonly InputSeries[]> {
  const scrapes = await Promise.all(
    states.map((state) => metricsOf(() => state, state.countedUntil.monotonicMs).render()),
  );
  const samples = scrapes
    .flatMap((text) => parseSamples(text).samples)
    .filter(({ name }) => /^corosync_(knet|totem)_/.test(name));
  const bySeries = groupBy(samples, ({ name, labels }) => {
    const pairs = Object.entries(labels).map(([key, value]) => `${key}="${value}"`);
    return `${name}{${pairs.join()}}`;
  });
  return [...bySeries].map(([series, values]) => {
    assert.equal(values.length, states.length, series);
    return { series, values: values.map(({ value }) => value).join(" ") };
  });
}
