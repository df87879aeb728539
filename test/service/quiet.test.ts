// No reader of the service takes a corosync for silent because its polls wait in the queue.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { until } from "../../lab/until.ts";
import type { TestResult } from "../../src/api/test-alert.ts";
import { at, connected, membership, poll } from "../helpers/events.ts";
import { type InProcessService, startInProcess } from "./in-process.ts";

const ALL = [1, 2, 3];

/** Afterwards, the last poll that the service has applied is too old to be shown. */
function queuePolls({ queue }: InProcessService): void {
  const polls = [1_000, 2_000, 3_000, 4_000].map((ms) => poll(ms, ALL));
  queue(at(4_500), polls);
}

test("a scrape shows the polls that wait in the queue", async (t) => {
  const service = await startInProcess(t);
  service.apply(at(0), [connected(0), ...membership(0, ALL)]);
  queuePolls(service);
  assert.equal((await service.scrape()).value("votequorum_quorate"), 1);
});

test("the status shows the polls that wait in the queue", async (t) => {
  const service = await startInProcess(t);
  service.apply(at(0), [connected(0), ...membership(0, ALL)]);
  queuePolls(service);
  assert.equal((await service.status()).quorum?.quorate, true);
});

test("the heartbeat does not take corosync for silent while polls wait in the queue", async (t) => {
  const server = createServer((_request, response) => response.end("OK")).listen(0, "127.0.0.1");
  t.after(() => server.close().closeAllConnections());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const service = await startInProcess(t, { flags: [`--heartbeat.url=http://127.0.0.1:${port}/ping`] });
  service.apply(at(0), [connected(0), ...membership(0, ALL)]);
  await until("the first heartbeat", async () => (await service.status()).receivers[0]?.sent === 1);
  queuePolls(service);
  const results = JSON.parse((await service.ask("/-/test-alert", "POST")).body) as readonly TestResult[];
  assert.deepEqual(
    results.map(({ error }) => error),
    [undefined],
  );
});
