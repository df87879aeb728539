// A node with several addresses costs one request, and no address that fails keeps its answer away.
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { test, type TestContext } from "node:test";
import { until } from "../../lab/until.ts";
import { type AddressAttempt, raceAddresses } from "../../src/peers/address-race.ts";
import type { QueryResult } from "../../src/peers/ask.ts";
import { createQueryFailure } from "../../src/peers/failure.ts";
import { errorCodeOf } from "../../src/text.ts";

/** Longer than any test, so that a test that depends on the end of the head start fails. */
const HOUR_MS = 3_600_000;

const answer = { value: "the answer" };
const refusal = { failure: createQueryFailure("tls", "node2", {}) };
const never = () => new Promise<never>(() => undefined);

/** @param outcomes of the first request, the second and so on, at whichever address they are sent */
async function startNode(t: TestContext, ...outcomes: readonly (() => Promise<QueryResult<string>>)[]) {
  const seen = { connections: 0, requests: 0, errors: [] as unknown[] };
  const server = createServer((socket) => {
    seen.connections += 1;
    socket.on("error", (error) => seen.errors.push(errorCodeOf(error)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  const address = (): AddressAttempt<string> => async (connect) => {
    const socket = await connect({ host: "127.0.0.1", port }, t.signal).catch(() => undefined);
    if (socket === undefined) return refusal;
    socket.end();
    seen.requests += 1;
    return (outcomes[seen.requests - 1] ?? never)();
  };
  return { seen, address };
}

test("a node with three addresses gets one request, and the other connections are reset", async (t) => {
  const { seen, address } = await startNode(t, async (): Promise<QueryResult<string>> => {
    await until("all connections", () => seen.connections === 3);
    return answer;
  });
  assert.deepEqual(await raceAddresses([address(), address(), address()], HOUR_MS), answer);
  await until("two resets", () => seen.errors.length === 2);
  assert.deepEqual(seen, { connections: 3, requests: 1, errors: ["ECONNRESET", "ECONNRESET"] });
});

test("an address on a dead ring does not delay the answer", async (t) => {
  const { address } = await startNode(t, () => Promise.resolve(answer));
  assert.deepEqual(await raceAddresses([never, address()], HOUR_MS), answer);
});

test("if the first request fails, as with a certificate for another address, the next follows at once", async (t) => {
  const { address } = await startNode(
    t,
    () => Promise.resolve(refusal),
    () => Promise.resolve(answer),
  );
  assert.deepEqual(await raceAddresses([address(), address()], HOUR_MS), answer);
});

test("if the first request hangs, as on a path that drops large packets, the next follows after the head start", async (t) => {
  const { address } = await startNode(t, never, () => Promise.resolve(answer));
  assert.deepEqual(await raceAddresses([address(), address()], 20), answer);
});
