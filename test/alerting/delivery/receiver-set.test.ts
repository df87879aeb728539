// Reloads and broken files during an incident: no receiver misses a message, or gets one twice.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defaultClient } from "../../../src/config/client/http-client.ts";
import type { ReceiversConfig } from "../../../src/config/receivers/receivers-file.ts";
import { mergeReceivers, type EndpointConfig } from "../../../src/config/receivers/endpoint-config.ts";
import { webhookUrlFormat } from "../../../src/config/receivers/webhook-config.ts";
import { respond } from "../../robustness/histories/receivers.ts";
import { type Faults, onlyPhone, type PhoneCluster, startPhoneCluster } from "./phone-cluster.ts";

const SECOND = 1 / 60;
/** It leaves node1 without quorum. */
const outage: Faults = { "stop corosync": [2], "stop exporter": [2] };
const repaired: Faults = { "stop exporter": [2] };

/** A phone and a webhook for each token, all with the same two URLs. */
function configOf(...tokens: readonly string[]): ReceiversConfig {
  const entries = <Config extends EndpointConfig>(config: Config = assert.fail()) =>
    mergeReceivers([tokens.map((token) => ({ ...config, client: { ...defaultClient, headers: { Token: [token] } } }))]);
  return {
    ...onlyPhone,
    notifiers: entries(onlyPhone.notifiers[0]),
    webhooks: entries(webhookUrlFormat.parse("http://webhook/")),
  };
}

/** The receivers refuse the token "wrong". */
async function start(...tokens: readonly string[]): Promise<PhoneCluster> {
  const cluster = startPhoneCluster(2, configOf(...tokens), (_nodeId, deps) => ({
    createClient: (source, network) => (request) => {
      const [Token = ""] = source.client.headers["Token"] ?? [];
      if (Token === "wrong") return respond({ status: 401 });
      return deps.createClient(source, network)({ ...request, headers: { ...request.headers, Token } });
    },
  }));
  await cluster.pass(1, repaired);
  return cluster;
}

function received({ deliveries }: PhoneCluster, token: string): readonly string[] {
  return deliveries
    .filter(({ headers }) => headers["Token"] === token)
    .map(({ host, headers, body }) => {
      const isPage = headers["Priority"] === "5" || body.includes('"firing"');
      return `${host} ${isPage ? "page" : "end"}`;
    })
    .sort();
}

const PAGES = ["phone page", "webhook page"];
const WHOLE = ["phone end", "phone page", "webhook end", "webhook page"];

test("if a reload inserts a receiver before another with the same URL, each gets one page and one resolved message", async () => {
  using cluster = await start("old");
  await cluster.pass(1, outage);
  cluster.pager(1).reconfigure(configOf("new", "old"));
  await cluster.pass(1, outage);
  await cluster.pass(5, repaired);
  assert.deepEqual([received(cluster, "old"), received(cluster, "new")], [WHOLE, WHOLE]);
});

test("webhooks that share a URL restore their delivery state from the numbered IDs of version 0.4.0", async () => {
  using cluster = await start("ann", "bob");
  await cluster.pass(1, outage);
  const saved = cluster.pager(1).saved();
  const numbered = (records: object) =>
    Object.fromEntries(
      Object.entries(records).map(([id, record], index) => [id.replace(/ \w+$/, index === 0 ? "" : " 2"), record]),
    );
  await cluster.pass(5, repaired);
  cluster.pager(1).restore({ ...saved, webhooks: numbered(saved.webhooks), messages: {} }, { isStale: false });
  assert.deepEqual(cluster.pager(1).saved().webhooks, saved.webhooks);
});

test("after a reload corrects a receiver's rejected token, the page is sent at once", async () => {
  using cluster = await start("wrong");
  await cluster.pass(5 * SECOND, outage);
  cluster.pager(1).reconfigure(configOf("right"));
  await cluster.pass(SECOND, outage);
  assert.deepEqual(received(cluster, "right"), PAGES);
});

test("a removed receiver does not get the page that was waiting for it", async () => {
  using cluster = await start("old");
  await cluster.pass(5 * SECOND, { ...outage, "answers 401": [1, 2] });
  await cluster.pass(SECOND, outage);
  cluster.pager(1).reconfigure(configOf());
  await cluster.pass(5, outage);
  assert.deepEqual(cluster.deliveries, []);
});

test("a receiver that one reload removes and the next adds back is not paged a second time", async () => {
  using cluster = await start("old");
  await cluster.pass(1, outage);
  cluster.pager(1).reconfigure(configOf());
  await cluster.pass(1, outage);
  cluster.pager(1).reconfigure(configOf("old"));
  await cluster.pass(1, outage);
  assert.deepEqual(received(cluster, "old"), PAGES);
});

test("a receiver gets the resolved message of an incident that ended while its configuration was broken for two starts", async () => {
  using cluster = await start("old");
  await cluster.pass(1, outage);
  await cluster.pass(5, { ...repaired, "broken file": [1] });
  await cluster.pass(1, { "stop exporter": [1, 2], "broken file": [1] });
  await cluster.pass(5, { ...repaired, "broken file": [1] });
  await cluster.pass(5, repaired);
  assert.deepEqual(received(cluster, "old"), WHOLE);
});
