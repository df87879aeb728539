// What is loaded ahead of a request, and what a request does without it.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { test, type TestContext } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { createAuthority } from "../../lab/certificates.ts";
import { defaultClient } from "../../src/config/client/http-client.ts";
import { createHttpClient, type HttpRequest } from "../../src/net/client.ts";
import { uncachedNames } from "../../src/net/lookup.ts";
import { prepareConnection } from "../../src/net/network.ts";
import { createSecureContextCache } from "../../src/net/secure-context.ts";
import { needs } from "../helpers/needs.ts";

type Read = () => Promise<Buffer[] | undefined>;

const hangs: Read = () => new Promise(() => undefined);
const finds =
  (pem?: string): Read =>
  () =>
    Promise.resolve(pem === undefined ? undefined : [Buffer.from(pem)]);

/** Every name resolves to this host. */
function networkOf(t: TestContext, firstRead: Read) {
  const read = t.mock.fn(firstRead);
  const resolved: string[] = [];
  const network = {
    names: uncachedNames((hostname) => {
      resolved.push(hostname);
      return Promise.resolve(["127.0.0.1"]);
    }),
    secureContexts: createSecureContextCache(read),
  };
  const get = (url: string, options: Partial<HttpRequest> = {}) =>
    createHttpClient({ client: defaultClient }, network)({ method: "GET", url, ...options });
  return { network, read, resolved, get };
}

async function startReceiver(t: TestContext) {
  const { ca, issue } = await createAuthority();
  const keyPair = await issue("phone", ["DNS:phone.test", "IP:127.0.0.1"]);
  const server = createServer(keyPair, (_, response) => response.end());
  const serverNames: unknown[] = [];
  server.on("secureConnection", ({ servername }) => serverNames.push(servername));
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  return { ca, serverNames, url: `https://phone.test:${port}` };
}

test("the system's CA certificates are read once, and clients with equal TLS settings share one context", async (t) => {
  const { network, read } = networkOf(t, finds());
  const { get } = network.secureContexts;
  const [first, second, other] = await Promise.all([get({}), get({}), get({ minVersion: "TLSv1.3" })]);
  assert.equal(first, second);
  assert.notEqual(first, other);
  assert.equal(read.mock.callCount(), 1);
});

test(
  "once the CA certificates are loaded, HTTPS requests succeed even if reading them again fails or hangs",
  needs("openssl"),
  async (t) => {
    const { ca, url } = await startReceiver(t);
    const { network, read, get } = networkOf(t, finds(ca));
    await prepareConnection(network, new URL(url), defaultClient);
    for (const broken of [finds(), hangs]) {
      read.mock.mockImplementation(broken);
      network.secureContexts.refresh();
      await settled();
      assert.equal((await get(url)).status, 200);
    }
  },
);

test("a CA that is installed later is trusted from the second attempt on", needs("openssl"), async (t) => {
  const { ca, url } = await startReceiver(t);
  const { network, read, get } = networkOf(t, finds());
  await prepareConnection(network, new URL(url), defaultClient);
  read.mock.mockImplementation(finds(ca));
  await assert.rejects(get(url), { code: "unknown-ca" });
  await settled();
  assert.equal((await get(url)).status, 200);
});

test(
  "a certificate for the address but not the name is refused, before anything is sent",
  needs("openssl"),
  async (t) => {
    const { ca, url } = await startReceiver(t);
    const { get } = networkOf(t, finds(ca));
    const onSent = t.mock.fn();
    await assert.rejects(get(url.replace("phone", "other"), { onSent }), { code: "wrong-name" });
    assert.equal(onSent.mock.callCount(), 0);
  },
);

test(
  "an IP address as server_name is checked against the certificate, but not sent as SNI",
  needs("openssl"),
  async (t) => {
    const { ca, url, serverNames } = await startReceiver(t);
    const { network } = networkOf(t, finds(ca));
    const get = (servername: string, to: string) =>
      createHttpClient({ client: { ...defaultClient, tls: { servername } } }, network)({ method: "GET", url: to });
    assert.equal((await get("127.0.0.1", url.replace("phone", "other"))).status, 200);
    assert.deepEqual(serverNames, ["other.test"]);
    await assert.rejects(get("192.0.2.1", url), { code: "wrong-name" });
  },
);

test("if the first read of the CA certificates hangs, the request times out with the advice to check the disk", async (t) => {
  const { get } = networkOf(t, hangs);
  await assert.rejects(get("https://phone.test", { timeoutMs: 1 }), /check this node's disk/);
});

test("preparing a connection resolves the proxy's name instead of the receiver's, and reads CA certificates only for TLS", async (t) => {
  const { network, read, resolved } = networkOf(t, finds());
  const proxy = { origin: "http://proxy.test:3128", headers: {} };
  await prepareConnection(network, new URL("http://phone.test"), { ...defaultClient, proxy });
  await prepareConnection(network, new URL("http://[::1]"), defaultClient);
  assert.equal(read.mock.callCount(), 0);
  await prepareConnection(network, new URL("smtp://mail.test"), defaultClient);
  assert.equal(read.mock.callCount(), 1);
  assert.deepEqual(resolved, ["proxy.test", "mail.test"]);
});
