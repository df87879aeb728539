// A failed delivery names the hop that failed, and never shows the login of a proxy.
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { test, type TestContext } from "node:test";
import { createNotifyTransport } from "../../../src/alerting/delivery/notify-transport.ts";
import { readReceiversFile } from "../../../src/config/receivers/receivers-file.ts";
import { uncachedNames } from "../../../src/net/lookup.ts";
import { createNetwork } from "../../../src/net/network.ts";
import { folderOf } from "../../helpers/folder.ts";
import { realDeps } from "../../helpers/receivers.ts";

const LOGIN = "bob:s3cret";

/** No name resolves. */
const network = createNetwork({
  ...uncachedNames(),
  lookup: () => Promise.reject(Object.assign(new Error("no such name"), { code: "ENOTFOUND" })),
});

async function readEntry(t: TestContext, entry: object) {
  const folder = folderOf(t, { "config.yml": JSON.stringify({ notify: [entry] }) });
  const { notifiers } = await readReceiversFile(`${folder}/config.yml`, {});
  return notifiers[0] ?? assert.fail();
}

async function errorOf(t: TestContext, scheme: string, proxy?: string, timeout = "1m"): Promise<string> {
  const url = `ntfy+${scheme}://phone.test/topic`;
  const target = await readEntry(t, { url, timeout, ...(proxy && { proxy_url: `http://${LOGIN}@${proxy}` }) });
  const message = { title: "shop", body: "text", priority: "urgent" } as const;
  const { reason = "" } = await createNotifyTransport(target, { ...realDeps, network }).send(message);
  assert.doesNotMatch(reason, /bob|s3cret/);
  return reason;
}

/** Resolves with its address. */
async function startProxy(t: TestContext, onRequest: (socket: Socket) => void): Promise<string> {
  const server = createServer((socket) => {
    t.after(() => socket.destroy());
    socket.on("error", () => undefined).once("data", () => onRequest(socket));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function answering(status: number): (socket: Socket) => void {
  return (socket) => socket.end(`HTTP/1.1 ${status} No\r\nContent-Length: 0\r\n\r\n`);
}

test("a name that does not resolve is that of the receiver or of the proxy, and without a proxy, proxy_url is offered", async (t) => {
  assert.match(await errorOf(t, "https"), /^cannot resolve phone\.test .*name servers; .*set proxy_url.*is ignored$/);
  assert.match(
    await errorOf(t, "https", "proxy.test:3128"),
    /^cannot use the proxy .*resolve proxy\.test.*host in proxy_url/,
  );
});

test("a proxy that is down, or is no proxy, is named instead of the receiver", async (t) => {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const closed = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await once(server.close(), "close");
  const errors = [
    await errorOf(t, "http", closed),
    await errorOf(t, "https", closed),
    await errorOf(t, "https", await startProxy(t, (socket) => socket.destroy())),
    await errorOf(t, "https", await startProxy(t, (socket) => socket.end("SSH-2.0\r\n"))),
  ];
  for (const error of errors) {
    assert.match(error, /^cannot use the proxy http:\/\/127\.0\.0\.1:\d+ \(.*the proxy is running/);
    assert.doesNotMatch(error, /receiver/);
  }
});

test("a proxy that refuses the tunnel is told apart from one that cannot reach the receiver", async (t) => {
  const behind = async (onRequest: (socket: Socket) => void, timeout?: string) =>
    errorOf(t, "https", await startProxy(t, onRequest), timeout);
  assert.match(await behind(answering(407)), /^the proxy \S+ answered 407: check the login in proxy_url/);
  assert.match(await behind(answering(503)), /^the proxy \S+ answered 503: .*the proxy can reach the receiver$/);
  assert.match(await behind(() => undefined, "2s"), /^the proxy \S+ opened no tunnel .*can reach the receiver$/);
});

test("without TLS, an error that the proxy may have sent itself says so", async (t) => {
  const answered = async (status: number) => errorOf(t, "http", await startProxy(t, answering(status)));
  assert.match(await answered(503), /can also come from the proxy http:/);
  assert.doesNotMatch(await answered(404), /proxy/);
});

test("a proxy_url whose password would be taken for its port is refused without being quoted", async (t) => {
  const entry = { url: "https://ntfy.sh/topic", proxy_url: "http://bob:1234/s3cret@proxy.test:3128" };
  await assert.rejects(readEntry(t, entry), /proxy_url: expected %2F, %3F and %23 for \/, \? and # in the login$/);
});
