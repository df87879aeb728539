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
import { needs } from "../../helpers/needs.ts";
import { realDeps } from "../../helpers/receivers.ts";

const OLD = "127.0.0.1";
const NEW = "127.0.0.2";

interface Server {
  /** The statuses of its responses, of which the last repeats. "hang up" closes the connection instead. */
  readonly answers: readonly (number | "hang up")[];
  readonly headers?: Readonly<Record<string, string>>;
  readonly certifiedName?: string;
}

interface Servers {
  readonly old?: Server;
  readonly next?: Server;
}

/** The name has had the old address, and has the new one now. */
async function startMovedReceiver(t: TestContext, { old, next }: Servers) {
  const { ca, issue } = await createAuthority();
  const requests: string[] = [];

  async function listen(address: string, port: number, { answers, headers, certifiedName = "phone.test" }: Server) {
    const remaining = [...answers];
    const server = createServer(await issue(address, [`DNS:${certifiedName}`, `IP:${address}`]), (_, response) => {
      requests.push(address);
      const answer = remaining.length > 1 ? remaining.shift() : remaining[0];
      if (typeof answer === "number") response.writeHead(answer, headers).end();
      else response.destroy();
    });
    await once(server.listen(port, address), "listening");
    t.after(() => server.close());
    return (server.address() as AddressInfo).port;
  }

  const oldPort = old === undefined ? 0 : await listen(OLD, 0, old);
  const port = next === undefined ? oldPort : await listen(NEW, oldPort, next);
  let answer = OLD;
  const names = createDnsCache({ ...realDeps, lookup: () => Promise.resolve([answer]) });
  await names.resolve("phone.test");
  answer = NEW;
  const target = notifyUrlFormat.parse(`ntfy+https://phone.test:${port}/topic`) ?? assert.fail();
  const client = { ...defaultClient, tls: { ca } };
  const deps = { ...realDeps, network: createNetwork(names) };
  const { send, endpoint } = createNotifyTransport({ ...target, client }, deps);

  /** Returns the outcome, and the addresses that got a request. */
  async function attempt(): Promise<string> {
    const { kind } = await send({ title: "shop", body: "text", priority: "urgent" });
    return [kind, ...requests.splice(0)].join(" ");
  }
  return { attempt, endpoint };
}

const answering = (...answers: Server["answers"]): Server => ({ answers });
const works = answering(200);
const stranger = { ...works, certifiedName: "other.test" };

const cases: Readonly<Record<string, Servers & { readonly attempts: readonly string[] }>> = {
  "a receiver that has moved gets the next message, although its old server still answers": {
    old: works,
    next: works,
    attempts: [`accepted ${NEW}`],
  },
  "if nothing listens at the new address, the same attempt reaches the old one": {
    old: works,
    attempts: [`accepted ${OLD}`],
  },
  "if a stranger at the new address refuses, the same attempt reaches the old one": {
    old: works,
    next: answering(404),
    attempts: [`accepted ${NEW} ${OLD}`, `accepted ${NEW} ${OLD}`],
  },
  "a refusal at the old address does not make a temporary failure final": {
    old: answering(404),
    next: answering(503, 200),
    attempts: [`failed ${NEW} ${OLD}`, `accepted ${NEW}`],
  },
  "a refusal at the old address is not final either while nothing listens at the new one": {
    old: answering(404),
    attempts: [`failed ${OLD}`],
  },
  "a refusal at the new address is final if the old one does not deliver": {
    next: answering(401),
    attempts: [`rejected ${NEW}`],
  },
  "a message that the old address may have stored counts as unconfirmed": {
    old: answering("hang up"),
    next: answering(404),
    attempts: [`unconfirmed ${NEW} ${OLD}`],
  },
  "once the new address has delivered, the old one gets nothing more": {
    old: works,
    next: answering(200, 503),
    attempts: [`accepted ${NEW}`, `failed ${NEW}`],
  },
  "the new address gets no message without a certificate for the name": {
    old: works,
    next: stranger,
    attempts: [`accepted ${OLD}`],
  },
  "the old address gets no message without a certificate for the name": {
    old: stranger,
    next: answering(503),
    attempts: [`failed ${NEW}`],
  },
};

for (const [title, { attempts, ...servers }] of Object.entries(cases)) {
  test(title, needs("openssl"), async (t) => {
    const { attempt } = await startMovedReceiver(t, servers);
    for (const expected of attempts) assert.equal(await attempt(), expected);
  });
}

test("the old address can neither delay the retry nor word the error", needs("openssl"), async (t) => {
  const old = { answers: [429], headers: { "Retry-After": "3600" } };
  const { attempt, endpoint } = await startMovedReceiver(t, { old, next: answering(503) });
  assert.equal(await attempt(), `failed ${NEW} ${OLD}`);
  assert.equal(endpoint.waitMs(), 0);
  assert.match(endpoint.status().error ?? "", /503/);
});
