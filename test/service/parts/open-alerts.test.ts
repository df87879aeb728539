// Prometheus knows which alerts a node has open, so that no dashboard has to derive them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { RESOLVE_AFTER_MS } from "../../../src/alerting/rules/alert.ts";
import { at, cmap, connected, membership, poll } from "../../helpers/events.ts";
import { type InProcessService, startInProcess } from "../in-process.ts";

async function firing(service: InProcessService): Promise<readonly string[]> {
  const samples = (await service.scrape()).all("votequorum_alerts_firing");
  return samples.map(({ labels, value }) => `${labels["alertname"]} ${labels["severity"]} ${value}`);
}

function pollUntil(service: InProcessService, fromMs: number, toMs: number, members: readonly number[]): void {
  for (let ms = fromMs; ms <= toMs; ms += 1_000) service.apply(at(ms), [poll(ms, members)]);
}

test("votequorum_alerts_firing shows a page from the loss of quorum until it resolves, without any receiver", async (t) => {
  const service = await startInProcess(t);
  service.apply(at(1_000), [connected(1_000), ...membership(1_000, [1, 2, 3]), cmap(1_000)]);
  assert.deepEqual(await firing(service), []);

  service.apply(at(2_000), [...membership(2_000, [1]), cmap(2_000)]);
  assert.deepEqual(await firing(service), ["CorosyncQuorumLost critical 1"]);

  service.apply(at(10_000), membership(10_000, [1, 2, 3]));
  pollUntil(service, 11_000, RESOLVE_AFTER_MS, [1, 2, 3]);
  assert.deepEqual(await firing(service), ["CorosyncQuorumLost critical 1"]);

  pollUntil(service, RESOLVE_AFTER_MS + 1_000, 2 * RESOLVE_AFTER_MS, [1, 2, 3]);
  assert.deepEqual(await firing(service), []);
});

test("votequorum_alerts_firing leaves out an alert that still waits for its 10 minutes", async (t) => {
  const service = await startInProcess(t);
  service.apply(at(1_000), [connected(1_000), ...membership(1_000, [1, 2]), cmap(1_000)]);
  pollUntil(service, 2_000, 590_000, [1, 2]);
  assert.deepEqual(await firing(service), []);

  pollUntil(service, 591_000, 610_000, [1, 2]);
  assert.deepEqual(await firing(service), ["CorosyncNodeLost warning 1"]);
});
