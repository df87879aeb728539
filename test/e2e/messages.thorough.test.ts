// @needs lab openssl
import assert from "node:assert/strict";
import { test } from "node:test";
import * as v from "valibot";
import { startCluster } from "../../lab/cluster.ts";
import { type Exporter, startExporters } from "../../lab/exporter.ts";
import { until } from "../../lab/until.ts";
import { receiverReportsSchema } from "../../src/api/messages.ts";
import { secure, SECURED_FLAG } from "../helpers/secure.ts";
import { startRecorder } from "../helpers/recorder.ts";

const TOKEN = "t0ken";

function untilAnnounced({ url, get }: Exporter): Promise<unknown> {
  return until(`${url} knows that the failure was announced`, async () => {
    const text = await (await get("/api/v1/status")).text();
    assert.ok(!text.includes(TOKEN));
    const { messages } = v.parse(v.object({ messages: receiverReportsSchema }), JSON.parse(text));
    return messages[0]?.problems[0]?.wasAnnounced;
  });
}

test("with TLS and a password between exporters, a node learns that its peer has already sent the notification", async () => {
  await using cluster = await startCluster({ nodes: 3, timers: "default", resolveNames: true });
  using receiver = await startRecorder(cluster.hostAddress);
  const flags = [`--notify.url=gotify+${receiver.url}?token=${TOKEN}`, SECURED_FLAG];
  const exporters = await startExporters(cluster, flags, await secure(cluster));
  // A node that vanishes is told from a stopped one by the token.
  for (const { get } of exporters) {
    await until("the token is observed", async () =>
      (await (await get("/api/v1/status")).text()).includes('"token":{'),
    );
  }

  // On a busy host node1 can answer so late that node2 rightly sends a duplicate. Without a way to the receiver, node2
  // has to ask until it gets the answer.
  await cluster.node(2).run(`nft add table inet receiver
    nft add chain inet receiver out '{ type filter hook output priority 0; }'
    nft add rule inet receiver out tcp dport ${new URL(receiver.url).port} reject with tcp reset`);

  await cluster.node(3).powerOff();
  await Promise.all(exporters.slice(0, 2).map(untilAnnounced));

  assert.deepEqual(
    receiver.requests.map(({ body }) => (JSON.parse(body) as { title: string }).title),
    ["lab: node3 is down or cut off"],
  );
});
