// Where VictoriaMetrics differs from Prometheus: it takes the first value of a new series for an increase, and looks
// back a whole step for a sample.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import * as v from "valibot";
import { startNetwork } from "../../../lab/network.ts";
import { createService } from "../../../lab/service.ts";
import { until } from "../../../lab/until.ts";
import { rules } from "../../alerts/shipped.ts";
import { cluster as dashboard, fleet, interpolate, queriesOf, queryOf, statesOf } from "../../dashboards/shipped.ts";

const counterOfRule = {
  CorosyncQuorumLostUnnoticed: "votequorum_alerts_missed_total",
  CorosyncNotScheduled: "corosync_scheduling_pauses_total",
  "link:corosync_knet_flapping_peers:count": "corosync_knet_link_down_total",
};

/** One value per minute, until now. */
const valuesOfCluster = { unchanged: [7, 7, 7, 7, 7], rising: [0, 0, 7, 7, 7] };

const answerSchema = v.object({
  data: v.object({ result: v.array(v.object({ metric: v.record(v.string(), v.string()) })) }),
});

const pointsSchema = v.object({
  data: v.object({
    result: v.array(
      v.object({ metric: v.object({ node_name: v.string() }), values: v.array(v.tuple([v.number(), v.string()])) }),
    ),
  }),
});

/** Resolves with its URL. */
async function startVictoriaMetrics(t: TestContext): Promise<string> {
  const { hub, hubAddress } = await startNetwork();
  t.after(() => hub.end());
  const url = `http://${hubAddress}:8428`;
  await createService(
    hub,
    ["victoria-metrics", "-storageDataPath=/run/victoria-metrics", "-httpListenAddr=:8428"],
    async () => (await fetch(`${url}/health`)).ok,
  ).start();
  return url;
}

test("VictoriaMetrics accepts all rules, and raises no ticket for a new series that starts above 0", async (t) => {
  const url = await startVictoriaMetrics(t);

  async function clustersIn(query: string): Promise<readonly unknown[]> {
    const body = new URLSearchParams({ query, nocache: "1" });
    const response = await fetch(`${url}/api/v1/query`, { method: "POST", body });
    assert.equal(response.status, 200, query);
    const { data } = v.parse(answerSchema, await response.json());
    return data.result.map(({ metric }) => metric["cluster_name"]);
  }

  const body = Object.values(counterOfRule).flatMap(samplesOf).join("");
  await fetch(`${url}/api/v1/import/prometheus`, { method: "POST", body });
  for (const [name, counter] of Object.entries(counterOfRule)) {
    await until(`both series of ${counter} seem to increase`, async () => {
      await fetch(`${url}/internal/force_flush`);
      return (await clustersIn(`increase(${counter}[15m]) == 7`)).length === 2;
    });
    const rule = rules.find(({ alert, record }) => (alert ?? record) === name);
    assert.ok(rule, name);
    assert.deepEqual(await clustersIn(rule.expr), ["rising"], name);
  }
  for (const { expr } of rules) await clustersIn(expr);
});

test("VictoriaMetrics accepts all panels, and draws silence for most of a step, but not for the future", async (t) => {
  const url = await startVictoriaMetrics(t);
  const title = "Quorum on each node";
  const step = 1200;
  const start = (Math.floor(Date.now() / 1000 / step) - 4) * step;

  async function pointsOf(query: string): Promise<v.InferOutput<typeof pointsSchema>["data"]["result"]> {
    const range = { start: String(start), end: String(start + 2 * step), step: String(step) };
    const body = new URLSearchParams({ query, ...range, nocache: "1" });
    const response = await fetch(`${url}/api/v1/query_range`, { method: "POST", body });
    return v.parse(pointsSchema, await response.json()).data.result;
  }

  function scrapeOf(node: string, minute: number): readonly string[] {
    const isSilent = (minute >= 3 && minute < 17) || (node === "n2" && minute >= 23 && minute < 37);
    const labels = `{cluster_name="shop",node_name="${node}",instance="${node}"}`;
    const reported = isSilent ? [] : [`votequorum_up${labels} 1`, `votequorum_quorate${labels} 1`];
    return [`up{instance="${node}"} ${Number(!isSilent)}`, ...reported].map(
      (sample) => `${sample} ${(start + 60 * minute) * 1000}\n`,
    );
  }

  // The scrapes end at minute 50, in the middle of the third step.
  const minutes = Array.from({ length: 4 * 50 + 1 }, (_, index) => index / 4);
  const body = minutes.flatMap((minute) => [...scrapeOf("n1", minute), ...scrapeOf("n2", minute)]).join("");
  await fetch(`${url}/api/v1/import/prometheus`, { method: "POST", body });
  await until("the samples can be queried", async () => {
    await fetch(`${url}/internal/force_flush`);
    return (await pointsOf("votequorum_quorate and votequorum_up and on () up")).length === 2;
  });

  for (const expr of [dashboard, fleet].flatMap(queriesOf)) {
    const body = new URLSearchParams({ query: interpolate(expr, step) });
    assert.equal((await fetch(`${url}/api/v1/query`, { method: "POST", body })).status, 200, expr);
  }
  const rows = await pointsOf(interpolate(queryOf(dashboard, title), step));
  const textOf = (value: string) => statesOf(title).find((state) => state.value === Number(value))?.text;
  assert.deepEqual(
    Object.fromEntries(rows.map(({ metric, values }) => [metric.node_name, values.map(([, value]) => textOf(value))])),
    { n1: ["No data", "Quorum", "Quorum"], n2: ["No data", "No data", "Quorum"] },
  );
});

function samplesOf(counter: string): readonly string[] {
  return Object.entries(valuesOfCluster).flatMap(([cluster, values]) =>
    values.map((value, minute) => {
      const atMs = Date.now() - (values.length - minute) * 60_000;
      return `${counter}{cluster_name="${cluster}"} ${value} ${atMs}\n`;
    }),
  );
}
