// What a message does when the name of its receiver gets another address, with real servers on two loopback addresses.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { test, type TestContext } from "node:test";
import { createAuthority } from "../../../lab/certificates.ts";
import { createNotifyTransport } from "../../../src/alerting/delivery/notify-transport.ts";
import { defaultClient } from "../../../src/config/client/http-client.ts";
import { notifyUrlFormat } from "../../../src/config/receivers/notify-config.ts";
import { createDnsCache } from "../../../src/net/names.ts";
import { createNetwork } from "../../../src/net/network.ts";
import { needs } from "../../needs.ts";
import { realDeps } from "./receivers.ts";

const OLD = "127.0.0.1";
const NEW = "127.0.0.2";

interface Server {
  readonly status: number;
  readonly certifiedName?: string;
}

/** The name has had the old address, and has the new one now. Returns the outcome and the requests of each attempt. */
async function attempts(t: TestContext, count: number, old: Server, next?: Server): Promise<readonly string[]> {
  const { ca, issue } = await createAuthority();
  const requests: string[] = [];

  async function listen(address: string, port: number, { status, certifiedName = "phone.test" }: Server) {
    const server = createServer(await issue(address, [`DNS:${certifiedName}`, `IP:${address}`]), (_, response) => {
      requests.push(address);
      response.writeHead(status).end();
    });
    await once(server.listen(port, address), "listening");
    t.after(() => server.close());
    return (server.address() as AddressInfo).port;
  }

  const port = await listen(OLD, 0, old);
  if (next !== undefined) await listen(NEW, port, next);
  let answer = OLD;
  const names = createDnsCache({ ...realDeps, lookup: () => Promise.resolve([answer]) });
  await names.resolve("phone.test");
  answer = NEW;
  const target = notifyUrlFormat.parse(`ntfy+https://phone.test:${port}/topic`) ?? assert.fail();
  const client = { ...defaultClient, tls: { ca } };
  const { send } = createNotifyTransport({ ...target, client }, { ...realDeps, network: createNetwork(names) });
  const results = [];
  while (results.length < count) {
    const { kind } = await send({ title: "shop", body: "text", priority: "urgent" });
    results.push([kind, ...requests.splice(0)].join(" "));
  }
  return results;
}

const works = { status: 200 };
const stranger = { status: 200, certifiedName: "other.test" };

test(
  "a receiver that has moved gets the next message, although its old server still answers",
  needs("openssl"),
  async (t) => {
    assert.deepEqual(await attempts(t, 1, works, works), [`accepted ${NEW}`]);
  },
);

test("if nothing listens at the new address, the same attempt reaches the old one", needs("openssl"), async (t) => {
  assert.deepEqual(await attempts(t, 1, works), [`accepted ${OLD}`]);
});

test(
  "a refusal at the new address is retried like a temporary failure, at the old one",
  needs("openssl"),
  async (t) => {
    assert.deepEqual(await attempts(t, 2, works, { status: 404 }), [`failed ${NEW}`, `accepted ${OLD}`]);
  },
);

test("a login that both addresses refuse counts as refused", needs("openssl"), async (t) => {
  assert.deepEqual(await attempts(t, 2, { status: 401 }, { status: 401 }), [`failed ${NEW}`, `rejected ${OLD}`]);
});

test("neither address gets a message without a certificate for the name", needs("openssl"), async (t) => {
  assert.deepEqual(await attempts(t, 2, works, stranger), ["failed", `accepted ${OLD}`]);
  assert.deepEqual(await attempts(t, 3, stranger, { status: 503 }), [`failed ${NEW}`, "failed", `failed ${NEW}`]);
});
