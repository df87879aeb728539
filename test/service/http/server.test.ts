import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import dns from "node:dns/promises";
import { statSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { explainConnectionFailure } from "../../../src/corosync/errors.ts";
import { ListenError } from "../../../src/service/http/listen.ts";
import { folderOf } from "../../helpers/folder.ts";
import { ask, sendRaw, serve, until } from "../../helpers/serve.ts";
import { noCorosync } from "../../helpers/statuses.ts";

test("a scrape has the content type that Prometheus 3 requires, also for HEAD", async (t) => {
  const { get } = await serve(t);
  const { status, headers, body } = await get("/metrics");
  assert.equal(status, 200);
  assert.equal(headers["content-type"], "text/plain; version=0.0.4; charset=utf-8");
  assert.equal(body, "votequorum_up 1\n");

  const head = await get("/metrics", { method: "HEAD" });
  assert.equal(head.headers["content-type"], headers["content-type"]);
  assert.equal(head.body, "");
});

test("a large scrape is compressed if the client accepts gzip, and a small one never is", async (t) => {
  const large = "votequorum_up 1\n".repeat(10_000);
  let metrics = large;
  const { port, get } = await serve(t, {}, { metrics: () => Promise.resolve(metrics) });
  const compressed = await fetch(`http://127.0.0.1:${port}/metrics`, { headers: { "Accept-Encoding": "gzip" } });
  assert.equal(compressed.headers.get("Content-Encoding"), "gzip");
  assert.equal(await compressed.text(), large);
  for (const headers of [{}, { "Accept-Encoding": "gzip;q=0" }, { "Accept-Encoding": "zstd" }]) {
    assert.equal((await get("/metrics", { headers })).body, large);
  }
  metrics = "votequorum_up 1\n";
  assert.equal((await get("/metrics", { headers: { "Accept-Encoding": "gzip" } })).body, metrics);
});

test("/-/healthy always returns 200, and /-/ready only once corosync has answered", async (t) => {
  let isReady = false;
  const { get } = await serve(t, {}, { isReady: () => isReady });
  assert.equal((await get("/-/healthy")).status, 200);
  assert.equal((await get("/-/ready")).status, 503);
  isReady = true;
  assert.equal((await get("/-/ready")).status, 200);
});

test("the status page is served for any Host header", async (t) => {
  const { get } = await serve(t);
  const headers = { host: "pve1.example.com:10064" };
  assert.equal((await get("/", { headers })).status, 200);
});

test("after CS_ERR_LIBRARY, the status page says that corosync is not reachable, rather than stopped", async (t) => {
  const summary = explainConnectionFailure({ call: "votequorum_initialize", code: "CS_ERR_LIBRARY" });
  const status = () => ({ ...noCorosync, summary, downReason: "unreachable" as const });
  const { get } = await serve(t, {}, { status });
  const { body } = await get("/");
  assert.match(body, /<title>\? No answer from corosync/);
  assert.match(body, /<\/h1>\s*<p>corosync is not reachable/);
});

test("errors do not reveal internals to clients or write raw lines to standard error", async (t) => {
  const printed = t.mock.method(console, "error", () => undefined);
  const metrics = () => Promise.reject(new Error("secret"));
  const { get, log, port } = await serve(t, {}, { metrics });
  const failed = await get("/metrics");
  assert.equal(failed.status, 500);
  assert.doesNotMatch(failed.body, /secret/);
  assert.ok(log.some((line) => line.startsWith("HTTP request failed")));

  const request = "GET http://[::1/metrics HTTP/1.1\r\nHost: a\r\n";
  assert.match(await sendRaw(port, `${request}Connection: close\r\n\r\n`), /^HTTP\/1.1 4/);
  assert.equal((await get("/nothing")).status, 404);
  assert.equal(printed.mock.callCount(), 0);
});

test("only one of 2,000 pipelined requests is handled", async (t) => {
  let handled = 0;
  const { get, port } = await serve(
    t,
    {},
    {
      isReady() {
        handled += 1;
        return true;
      },
    },
  );
  await sendRaw(port, "GET /-/ready HTTP/1.1\r\nHost: a\r\n\r\n".repeat(2_000));
  assert.ok(handled <= 1, `${handled} were handled`);
  // Without Host, and with an unknown expectation, Node.js answers without the app.
  await sendRaw(port, "GET / HTTP/1.1\r\n\r\n".repeat(2_000));
  await sendRaw(port, "GET / HTTP/1.1\r\nHost: a\r\nExpect: b\r\n\r\n".repeat(2_000));
  assert.equal((await get("/metrics")).status, 200);
});

test("many open connections neither lock out Prometheus nor exhaust memory", async (t) => {
  const { get, port } = await serve(t);
  let closed = 0;
  const sockets = Array.from({ length: 600 }, () => {
    const socket = connect(port, "127.0.0.1").resume();
    socket.on("error", () => undefined).on("close", () => (closed += 1));
    // Idle connections are closed after 10 s.
    socket.write("GET /-/healthy HTTP/1.1\r\nHost: a\r\n\r\n");
    return socket;
  });
  t.after(() => {
    for (const socket of sockets) socket.destroy();
  });
  await until(() => closed >= 600 - 256);
  assert.equal((await get("/metrics")).status, 200);
});

test("the control socket needs no login, is only for this user, and can send a test alert", async (t) => {
  const folder = folderOf(t, { "web.yml": `basic_auth_users: { carol: ${"$2y$10$" + "a".repeat(53)} }` });
  const socketPath = join(folder, "control.sock");
  const results = [{ url: "http://10.0.0.9:9093", error: "refused", kind: "alertmanager" }];
  const { get } = await serve(
    t,
    { webConfigFile: join(folder, "web.yml"), controlSocket: socketPath },
    { testAlert: () => Promise.resolve(results) },
  );
  assert.equal(statSync(socketPath).mode & 0o777, 0o600);
  assert.equal((await get("/api/v1/status")).status, 401);
  assert.equal((await ask({ socketPath, path: "/api/v1/status" })).status, 200);

  const path = "/-/test-alert";
  const sent = await ask({ socketPath, path, method: "POST" });
  assert.deepEqual(JSON.parse(sent.body), results);
});

test("a Content-Security-Policy in the web config replaces the default", async (t) => {
  const folder = folderOf(t, { "web.yml": "http_server_config: { headers: { Content-Security-Policy: sandbox } }" });
  const { get } = await serve(t, { webConfigFile: join(folder, "web.yml") });
  assert.equal((await get("/")).headers["content-security-policy"], "sandbox");
});

test("a test alert cannot be sent over the network", async (t) => {
  const { get } = await serve(t);
  assert.equal((await get("/-/test-alert", { method: "POST" })).status, 404);
});

test("a stale Unix socket is replaced, one in use is refused", async (t) => {
  const path = join(folderOf(t), "web.sock");
  const listen = [{ kind: "unix", path }] as const;
  const crash = `require("net").createServer().listen(${JSON.stringify(path)}, () => process.kill(process.pid, "SIGKILL"))`;
  spawnSync(process.execPath, ["-e", crash]);
  assert.ok(statSync(path).isSocket());

  await serve(t, { listen });
  assert.equal((await ask({ socketPath: path, path: "/metrics" })).status, 200);
  await assert.rejects(serve(t, { listen }), ListenError);
  assert.equal((await ask({ socketPath: path, path: "/metrics" })).status, 200);
});

test("a host name is served on all of its addresses", async (t) => {
  const lookup = () =>
    Promise.resolve([
      { address: "127.0.0.1", family: 4 },
      { address: "::1", family: 6 },
      { address: "127.0.0.1", family: 4 },
    ]);
  t.mock.method(dns, "lookup", lookup);
  const listen = [{ kind: "tcp", host: "localhost", port: 0 }] as const;
  const { server } = await serve(t, { listen });
  const hosts = server.listeners().map(({ host }) => host);
  assert.deepEqual(hosts, ["127.0.0.1", "::1"]);
});

test("listeners() returns only TCP ports, with a null host for a wildcard address", async (t) => {
  const listen = [
    { kind: "tcp", host: "", port: 0 },
    { kind: "unix", path: join(folderOf(t), "web.sock") },
  ] as const;
  const { server, port } = await serve(t, { listen });
  assert.deepEqual(server.listeners(), [{ scheme: "http", host: null, port }]);
});

test("an address in use is refused with a clear error", async (t) => {
  const { port } = await serve(t);
  const listen = [{ kind: "tcp", host: "127.0.0.1", port }] as const;
  await assert.rejects(
    serve(t, { listen }),
    new ListenError(`Cannot listen on 127.0.0.1:${port}: another process uses this address`),
  );
});
