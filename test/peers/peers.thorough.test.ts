// Commands reach their peers, keep passwords safe, and survive any answer.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import http, { type RequestListener } from "node:http";
import https from "node:https";
import net, { type AddressInfo, type Server } from "node:net";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { findNodesByName } from "../../src/api/node-names.ts";
import { explainFailures } from "../../src/peers/failure.ts";
import { findExporter } from "../../src/peers/find-exporter.ts";
import { fetchAllNodeStatuses, type NodeStatusResult } from "../../src/peers/peers.ts";
import { readCommandLine } from "../../src/config/flags/command-line.ts";
import { flagTable } from "../../src/config/flags/flag-table.ts";
import { folderOf } from "../helpers/folder.ts";
import { makeCertificate } from "../helpers/serve.ts";
import { needs } from "../helpers/needs.ts";
import { type Seen, statusOf } from "../helpers/cluster-statuses.ts";

const LOGIN = `Basic ${btoa("bob:s3cret")}`;
const basic_auth = { username: "bob", password: "s3cret" };
const second = statusOf(2, { size: 2 });

const answers =
  (json: unknown): RequestListener =>
  (_, response) =>
    response.end(JSON.stringify(json));

async function listen(t: TestContext, server: Server, host = "127.0.0.2", port = 0): Promise<number> {
  await once(server.listen(port, host), "listening");
  t.after(() => server.close());
  return (server.address() as AddressInfo).port;
}

/** Requires the login, and notes the headers of each request. */
function guarded(received: string[] = []): RequestListener {
  return (request, response) => {
    received.push(...request.rawHeaders);
    if (request.headers.authorization === LOGIN) answers(second)(request, response);
    else response.writeHead(401).end();
  };
}

interface Host extends Seen {
  readonly scheme?: "http" | "https";
  /** The client file. */
  readonly client?: object;
  readonly netrc?: string;
  readonly url?: string;
}

/** Runs on node 1 of two, whose exporter has a control socket. */
async function find(t: TestContext, host: Host) {
  const { scheme = "http", client, netrc = "", url } = host;
  const folder = folderOf(t, { ".netrc": netrc });
  const file = join(folder, "client.yml");
  writeFileSync(file, JSON.stringify({ timeout: "9s", ...client }));
  const listeners = [{ scheme, host: null, port: 10064 }];
  const own = http.createServer(answers({ ...statusOf(1, { size: 2, ...host }), listeners }));
  await once(own.listen(join(folder, "control.sock")), "listening");
  t.after(() => own.close());
  const argv = [`--http.config.file=${file}`, ...(url ? [`--url=${url}`] : [])];
  return findExporter(readCommandLine(argv, flagTable.status), { RUNTIME_DIRECTORY: folder, HOME: folder });
}

async function askAll(t: TestContext, host: Host): Promise<readonly NodeStatusResult[]> {
  const { exporter } = await find(t, host);
  return fetchAllNodeStatuses(exporter ?? assert.fail("no exporter answers"));
}

/** The answer of node 2, which is `server`. */
async function askPeer(t: TestContext, server: Server, host: Host = {}): Promise<NodeStatusResult> {
  const peers = { 2: `127.0.0.2:${await listen(t, server)}` };
  const [, peer] = await askAll(t, { ...host, client: { peers, ...host.client } });
  return peer ?? assert.fail();
}

function certify(t: TestContext, altName: string) {
  const folder = folderOf(t);
  makeCertificate(folder, "peer", altName);
  const read = (name: string) => readFileSync(join(folder, name), "utf8");
  return { cert: read("peer.pem"), key: read("peer.key") };
}

test("a damaged, foreign or oversized answer makes that peer unknown, with the reason and a fix", async (t) => {
  const text =
    (body: string): RequestListener =>
    (_, response) =>
      response.end(body);
  const nested = `{"new":${"[".repeat(50_000)}${"]".repeat(50_000)},${JSON.stringify(second).slice(1)}`;
  const cases: readonly { peer: RequestListener; reason: RegExp }[] = [
    { peer: answers({ ...second, quorum: { ...second.quorum, nodes: undefined } }), reason: /quorum.nodes is missing/ },
    { peer: answers({ ...second, time: "soon" }), reason: /time is invalid/ },
    { peer: answers(null), reason: /not from votequorum-exporter/ },
    { peer: answers({ status: "success" }), reason: /not from votequorum-exporter/ },
    { peer: text("<html>"), reason: /not from votequorum-exporter/ },
    { peer: text(nested), reason: /not from votequorum-exporter/ },
    { peer: text(" ".repeat(4 * 2 ** 20) + JSON.stringify(second)), reason: /larger than 4 MiB/ },
    { peer: answers({ ...second, clusterName: "mail" }), reason: /another cluster \(mail\)/ },
    { peer: answers(statusOf(1)), reason: /is #1, which runs with ID 1/ },
    { peer: (_, response) => response.writeHead(500).end(), reason: /HTTP status 500/ },
    { peer: (_, response) => response.writeHead(429).end(), reason: /too many requests/ },
    { peer: ({ socket }) => socket.end("SSH-2.0\r\n"), reason: /not HTTP/ },
    { peer: ({ socket }) => socket.destroy(), reason: /^connection closed/ },
  ];
  for (const { peer, reason } of cases) {
    const { failure } = await askPeer(t, http.createServer(peer));
    assert.match(failure?.reason ?? "answered", reason);
    assert.notEqual(failure?.fix, "");
  }
});

test("a port that closes each connection at once is not said to require a client certificate", async (t) => {
  const { failure } = await askPeer(
    t,
    net.createServer((socket) => socket.destroy()),
  );
  assert.equal(failure?.reason, "connection closed");
  assert.match(failure.fix, /^Check "journalctl .* If the exporter requires a client certificate, set /);
});

test("a peer with the same cluster name but other ring addresses is rejected as belonging to another cluster", async (t) => {
  const nodes = [1, 2].map((nodeId) => ({ nodeId, name: `#${nodeId}`, addresses: [`127.0.1.${nodeId}`] }));
  const { failure } = await askPeer(t, http.createServer(answers(second)), { config: { nodes } });
  assert.equal(failure?.code, "other-cluster");
});

test("a peer that never answers is reported with its port", async (t) => {
  const peer = await askPeer(
    t,
    net.createServer((socket) => socket.resume()),
    { client: { timeout: "50ms" } },
  );
  assert.match(
    explainFailures([peer, { ...peer, name: "#3" }]).join("\n"),
    /^Cannot query #2 and #3: no answer in time on port \d+\. .*firewall.*$/,
  );
});

test("a peer's status keeps the unknown fields of a newer version, and its clock offset is measured", async (t) => {
  const server = http.createServer((request, response) => {
    answers({ ...second, time: new Date(Date.now() + 90_000), colour: "red" })(request, response);
  });
  const { json, clock } = (await askPeer(t, server)).exporter ?? assert.fail();
  assert.match(JSON.stringify(json), /"colour":"red"/);
  // Both times are whole milliseconds.
  assert.ok(Math.abs(clock.offsetMs - 90_000) <= clock.uncertaintyMs + 2);
});

test("the login comes from the client file, or else from ~/.netrc", async (t) => {
  const failureWith = async (host: Host) => (await askPeer(t, http.createServer(guarded()), host)).failure;
  const wrong = "machine example.com login eve password wrong\n";
  const required = await failureWith({ netrc: wrong });
  assert.equal(required?.reason, "a login is required");
  assert.match(required.fix, /^Set basic_auth in \S+client.yml\.$/);
  assert.equal(await failureWith({ netrc: `${wrong}default login bob password s3cret` }), null);
  const netrc = "machine 127.0.0.2 login bob password old";
  assert.equal((await failureWith({ netrc }))?.code, "login-refused");
  assert.equal(await failureWith({ netrc, client: { basic_auth } }), null);
});

test("when the local exporter uses TLS, no password or secret header is sent without it", async (t) => {
  const received: string[] = [];
  const url = `http://127.0.0.2:${await listen(t, http.createServer(guarded(received)))}`;
  for (const secrets of [
    { client: { basic_auth } },
    { client: { http_headers: { "X-Key": { secrets: ["s3cret"] } } } },
    { netrc: "default login bob password s3cret" },
  ]) {
    const host = { ...secrets, scheme: "https" } as const;
    const { failure } = await askPeer(t, http.createServer(guarded(received)), host);
    assert.equal(failure?.code, "login-needs-tls");
    const { failures } = await find(t, { ...host, url });
    assert.equal(failures?.[0]?.code, "login-needs-tls");
  }
  assert.doesNotMatch(received.join(), /authorization|s3cret/i);
});

test("a peer without TLS is accepted on a cluster with TLS only as long as the client file has no tls_config", async (t) => {
  const ask = (client: object) => askPeer(t, http.createServer(answers(second)), { scheme: "https", client });
  assert.equal((await ask({})).failure, null);
  assert.equal((await ask({ tls_config: { min_version: "TLS12" } })).failure?.code, "not-tls");
});

test("with a tls_config, a peer without TLS is reached by an http:// URL under peers", async (t) => {
  const peers = { 2: `http://127.0.0.2:${await listen(t, http.createServer(answers(second)))}` };
  const [, peer] = await askAll(t, { scheme: "https", client: { peers, tls_config: { min_version: "TLS12" } } });
  assert.equal(peer?.failure, null);
});

test("a login in --url comes before that of the client file", async (t) => {
  const url = `http://bob:s3cret@127.0.0.2:${await listen(t, http.createServer(guarded()))}`;
  const { failures } = await find(t, { url, client: { basic_auth: { username: "eve", password: "wrong" } } });
  assert.equal(failures, undefined);
});

test("--url keeps its login and path, and switches to TLS if the port requires it", needs("openssl"), async (t) => {
  const tls = certify(t, "IP:127.0.0.2");
  const paths: unknown[] = [];
  const server = https.createServer(tls, guarded()).on("request", ({ url }) => paths.push(url));
  const port = await listen(t, server);
  const url = `http://bob:s3cret@127.0.0.2:${port}/quorum/`;
  const { exporter } = await find(t, { url, client: { tls_config: { ca: tls.cert } } });
  assert.equal(exporter?.target.name, `https://127.0.0.2:${port}`);
  assert.deepEqual(paths, ["/quorum/api/v1/status"]);
});

test(
  "if all addresses of a peer fail, the error of the request that got furthest is reported",
  needs("openssl"),
  async (t) => {
    const tls = certify(t, "IP:127.0.0.3");
    const nodes = [
      { nodeId: 1, name: "#1", addresses: [] },
      // Nothing listens at the first, and the certificate is not for the second.
      { nodeId: 2, name: "#2", addresses: ["127.0.0.4", "127.0.0.2", "127.0.0.3"] },
    ];
    const port = await listen(t, http.createServer(answers(statusOf(1, { config: { nodes } }))), "127.0.0.1");
    for (const host of ["127.0.0.2", "127.0.0.3"]) await listen(t, https.createServer(tls, guarded()), host, port);
    const codeWith = async (client: object) =>
      (await askAll(t, { url: `http://127.0.0.1:${port}`, client }))[1]?.failure?.code;
    assert.equal(await codeWith({}), "unknown-ca");
    assert.equal(await codeWith({ tls_config: { ca: tls.cert } }), "login-required");
  },
);

test("the status of an exporter that does not know its node ID is not used for the other nodes", async (t) => {
  const status = statusOf(1, { size: 2, status: { nodeId: null, nodeName: null, quorum: null } });
  const port = await listen(t, http.createServer(answers(status)), "127.0.0.1");
  const nodes = await askAll(t, { url: `http://127.0.0.1:${port}` });
  assert.deepEqual(
    nodes.map(({ failure }) => failure?.reason),
    [undefined, "connection refused"],
  );
});

test("nodes of the same name are told apart by ID", async (t) => {
  const nodes = [1, 2].map((nodeId) => ({ nodeId, name: "pve", addresses: [`127.0.0.${nodeId}`] }));
  const seen = { config: { nodes }, status: { nodeName: "pve" } };
  const { name, status } = await askPeer(t, http.createServer(answers(statusOf(2, seen))), seen);
  assert.deepEqual([name, status?.nodeId], ["pve (ID 2)", 2]);
});

test("a node without a name is shown and can be selected by its host name, while its label stays the node ID", async (t) => {
  for (const { address, hostname } of [
    { address: "lb2.example", hostname: "other" },
    { address: "127.0.0.2", hostname: "lb2.example" },
  ]) {
    const nodes = [
      { nodeId: 1, name: "1", addresses: [] },
      { nodeId: 2, name: "2", addresses: [address] },
    ];
    const status = statusOf(2, { config: { nodes }, status: { hostname } });
    const peer = await askPeer(t, http.createServer(answers(status)), { config: { nodes } });
    assert.deepEqual([peer.name, peer.label], ["lb2.example", "2"]);
    const words = ["2", "lb2.example", "LB2", address];
    const accepted = [...words, "lb", "127", ""].filter((word) => findNodesByName([peer], word).length > 0);
    assert.deepEqual(accepted, words);
  }
});

test("a node's name that cannot be the host of a URL is not tried as an address", async (t) => {
  const nodes = [1, 2].map((nodeId) => ({ nodeId, name: `db.${nodeId}`, addresses: [] }));
  const [, peer] = await askAll(t, { config: { nodes } });
  assert.equal(peer?.failure?.code, "no-address");
});
