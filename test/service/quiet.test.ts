// No reader of the service takes a corosync for silent because its polls wait in the queue.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test, type TestContext } from "node:test";
import { until } from "../../lab/until.ts";
import { at, connected, membership, poll } from "../state/quorum/events.ts";
import { startInProcess } from "./in-process.ts";

const ALL = [1, 2, 3];

/** The last poll that the service has applied is too old to be shown. */
async function startWithQueuedPolls(t: TestContext) {
  const service = await startInProcess(t);
  service.apply(at(0), [connected(0), ...membership(0, ALL)]);
  service.queue(
    at(4_500),
    [1_000, 2_000, 3_000, 4_000].map((ms) => poll(ms, ALL)),
  );
  return service;
}

test("a scrape shows the polls that wait in the queue", async (t) => {
  const service = await startWithQueuedPolls(t);
  assert.equal((await service.scrape()).value("votequorum_quorate"), 1);
});

test("the status shows the polls that wait in the queue", async (t) => {
  const service = await startWithQueuedPolls(t);
  assert.equal((await service.status()).quorum?.quorate, true);
});

test("a heartbeat that becomes due is not held back while polls wait in the queue", async (t) => {
  let pings = 0;
  const server = createServer((_request, response) => response.end(String((pings += 1)))).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const service = await startWithQueuedPolls(t);
  const { port } = server.address() as AddressInfo;
  assert.equal(await service.reload([`--heartbeat.url=http://127.0.0.1:${port}/ping`]), undefined);
  await until("the heartbeat", () => pings > 0);
});
