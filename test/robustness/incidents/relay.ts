// A queue between agents and their server, which accepts samples at once and passes them on later.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "../../../lab/until.ts";

const REMOTE_WRITE = { "Content-Type": "application/x-protobuf", "Content-Encoding": "snappy" };

/** Longer than any row keeps the server down. */
const PATIENCE_MS = 900_000;

/** Resolves with the URL that takes the place of `url`. */
export async function startRelay(host: string, url: string, delayMs: number): Promise<string> {
  // One request at a time, because Prometheus rejects samples that are out of order.
  let queue: Promise<unknown> = Promise.resolve();
  async function pass(body: Buffer, dueMs: number): Promise<void> {
    await sleep(Math.max(0, dueMs - performance.now()), undefined, { ref: false });
    await until(
      `${url} answers`,
      async () => (await fetch(url, { method: "POST", headers: REMOTE_WRITE, body })).status < 500,
      PATIENCE_MS,
    );
  }
  const server = createServer((request, response) => {
    const dueMs = performance.now() + delayMs;
    void buffer(request).then(
      (body) => {
        // The server is gone for good once its incident has been played.
        queue = queue.then(() => pass(body, dueMs)).catch(() => undefined);
        response.end();
      },
      // The node lost power in the middle of the request.
      () => response.destroy(),
    );
  }).listen(0, host);
  await once(server, "listening");
  server.unref();
  return `http://${host}:${(server.address() as AddressInfo).port}/`;
}
