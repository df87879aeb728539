// What is not used is not loaded. This file has one test, because a module cannot be unloaded.
import assert from "node:assert/strict";
import { test } from "node:test";
import { until } from "../../../lab/until.ts";
import { at, cmap, connected, membership } from "../../state/quorum/events.ts";
import { startInProcess } from "../in-process.ts";
import { loadedFolders } from "./loaded.ts";

test("why, the pages and delivery are each loaded with their first use, and not for a scrape or an outage", async (t) => {
  const service = await startInProcess(t);
  service.apply(at(1_000), [connected(1_000), ...membership(1_000, [1, 2, 3]), cmap(1_000)]);
  await service.status();
  service.apply(at(2_000), [...membership(2_000, [1]), cmap(2_001)]);
  assert.equal((await service.scrape()).value("votequorum_quorate"), 0);
  assert.deepEqual(loadedFolders(), []);

  // The status names why nodes are missing. It does not wait long for that, so a busy machine needs to ask again.
  await until("why is loaded", () => service.status().then(() => loadedFolders().includes("why")));
  assert.deepEqual(loadedFolders(), ["why"]);
  assert.equal((await service.ask("/")).status, 200);
  assert.deepEqual(loadedFolders(), ["service/pages", "why"]);
  await service.reload(["--heartbeat.url=http://127.0.0.1:1/"]);
  assert.deepEqual(loadedFolders(), ["alerting/delivery", "net", "service/pages", "why"]);
});
