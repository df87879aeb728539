// A node with several addresses costs one request, and no address that fails keeps its answer away.
import assert from "node:assert/strict";
import { once } from "node:events";
import https from "node:https";
import { type AddressInfo, createServer } from "node:net";
import { test, type TestContext } from "node:test";
import { createAuthority } from "../../lab/certificates.ts";
import { until } from "../../lab/until.ts";
import { namedNodes } from "../../src/api/node-names.ts";
import { defaultClient } from "../../src/config/client/http-client.ts";
import { createHttpClient } from "../../src/net/client.ts";
import { type AddressAttempt, raceAddresses } from "../../src/peers/address-race.ts";
import type { QueryResult } from "../../src/peers/ask.ts";
import { createQueryFailure } from "../../src/peers/failure.ts";
import { fetchPeerStatus, type QueryingExporter } from "../../src/peers/peers.ts";
import { DEFAULT_LOCAL_ADDRESS, type PeerAccess, portTarget } from "../../src/peers/target.ts";
import { errorCodeOf } from "../../src/text.ts";
import { statusOf } from "../helpers/cluster-statuses.ts";
import { needs } from "../helpers/needs.ts";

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
  const ask: AddressAttempt<string>["ask"] = async (connect) => {
    const socket = await connect({ host: "127.0.0.1", port }, t.signal).catch(() => undefined);
    if (socket === undefined) return refusal;
    socket.end();
    seen.requests += 1;
    return (outcomes[seen.requests - 1] ?? never)();
  };
  return { seen, address: () => ({ ask, isLikelyToFail: false }) };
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
  assert.deepEqual(await raceAddresses([{ ...address(), ask: never }, address()], HOUR_MS), answer);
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

test("an address that is likely to fail is still asked if no other answers", async (t) => {
  const { address } = await startNode(t, () => Promise.resolve(answer));
  const attempts = [
    { ...address(), ask: never },
    { ...address(), isLikelyToFail: true },
  ];
  assert.deepEqual(await raceAddresses(attempts, 20), answer);
});

test("with certificates for names only, the second query costs one handshake", needs("openssl"), async (t) => {
  const { ca, issue } = await createAuthority();
  // So many nodes give the name a head start of seconds, which a busy host does not use up.
  const nodes = Array.from({ length: 384 }, (_, index) => ({
    nodeId: index + 1,
    name: index === 1 ? "localhost" : `node${index + 1}`,
    addresses: ["127.0.0.1"],
  }));
  const server = https.createServer(await issue("peer", ["DNS:localhost"]), (_, response) =>
    response.end(JSON.stringify(statusOf(2, { config: { nodes } }))),
  );
  const handshakes = new Set<unknown>();
  server.on("keylog", (_, socket) => handshakes.add(socket));
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  const client = { ...defaultClient, tls: { ca } };
  const access: PeerAccess = {
    file: { path: "client.yml", client, hasTlsConfig: true, peers: new Map() },
    env: {},
    send: createHttpClient({ client }),
    urlLogin: undefined,
    usesTls: () => Promise.resolve(true),
  };
  const asker: QueryingExporter = {
    status: statusOf(1, { config: { nodes } }),
    isLocal: false,
    target: portTarget({ ...DEFAULT_LOCAL_ADDRESS, scheme: "https", port }, access),
    access,
    experience: { certificatesLackAddresses: false },
  };
  const peer = namedNodes(asker.status)[1] ?? assert.fail();
  await fetchPeerStatus(asker, peer);
  handshakes.clear();
  assert.equal((await fetchPeerStatus(asker, peer)).value?.status.nodeId, 2);
  assert.equal(handshakes.size, 1);
});
