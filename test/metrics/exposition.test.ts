import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { Registry } from "prom-client";
import { createMetricsRenderer } from "../../src/metrics/exposition.ts";
import type { MetricDefinition, MetricSample, ScrapeSnapshot } from "../../src/metrics/section.ts";

const word = fc.constantFrom("a", "b");
const moment = fc.record({
  origin: fc.record({ cluster_name: word, node_name: word }),
  samples: fc.array(fc.record({ labels: fc.record({ link: word }), value: fc.constantFrom(0, 1, undefined) }), {
    maxLength: 2,
  }),
});

test("cached formatting gives the same text as a fresh renderer, even for concurrent scrapes", async () => {
  let current: readonly MetricSample[] = [];
  const metric: MetricDefinition = { help: "Help.", labelNames: ["link"], read: () => current };
  const create = () =>
    createMetricsRenderer(
      new Map([
        ["gauge", metric],
        ["counter_total", metric],
      ]),
    );
  const used = create();
  const scrape = {} as ScrapeSnapshot;
  const pairs = fc.sample(moment, { seed: 1, numRuns: 2000 }).map(({ origin, samples }) => {
    current = samples;
    return Promise.all([used(scrape, origin), create()(scrape, origin)]);
  });
  for (const [shown, fresh] of await Promise.all(pairs)) assert.equal(shown, fresh);
});

test("a metric is formatted again only when a value or any one of its labels has changed", async (t) => {
  const format = t.mock.method(Registry.prototype, "getSingleMetricAsString");
  let link = "0";
  const read = () => [{ labels: { peer: "a", link }, value: 1 }];
  const render = createMetricsRenderer(new Map([["gauge", { help: "Help.", labelNames: ["peer", "link"], read }]]));
  const scrape = () => render({} as ScrapeSnapshot, { cluster_name: "a", node_name: "b" });
  assert.equal(await scrape(), await scrape());
  assert.equal(format.mock.callCount(), 1);
  link = "1";
  assert.match(await scrape(), /link="1"/);
});
