// VictoriaMetrics takes the first value of a new series for an increase. Prometheus does not.
// @needs lab prometheus
import assert from "node:assert/strict";
import { test } from "node:test";
import * as v from "valibot";
import { startNetwork } from "../../../lab/network.ts";
import { createService } from "../../../lab/service.ts";
import { until } from "../../../lab/until.ts";
import { rules } from "../../alerts/shipped.ts";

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

test("VictoriaMetrics accepts all rules, and raises no ticket for a new series that starts above 0", async (t) => {
  const { hub, hubAddress } = await startNetwork();
  t.after(() => hub.end());
  const url = `http://${hubAddress}:8428`;
  await createService(
    hub,
    ["victoria-metrics", "-storageDataPath=/run/victoria-metrics", "-httpListenAddr=:8428"],
    async () => (await fetch(`${url}/health`)).ok,
  ).start();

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

function samplesOf(counter: string): readonly string[] {
  return Object.entries(valuesOfCluster).flatMap(([cluster, values]) =>
    values.map((value, minute) => {
      const atMs = Date.now() - (values.length - minute) * 60_000;
      return `${counter}{cluster_name="${cluster}"} ${value} ${atMs}\n`;
    }),
  );
}
