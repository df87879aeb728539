// A page needs neither the name server nor the disk, with the system's own resolver.
// @needs lab prometheus
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { test, type TestContext } from "node:test";
import { createAuthority } from "../../../lab/certificates.ts";
import { startCluster } from "../../../lab/cluster.ts";
import { startExporter, untilConfigured, untilJournalIsRead } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { startNameServer } from "../../../lab/name-server.ts";
import { until } from "../../../lab/until.ts";

const NAME = "phone.test";

/** Node 1 of two notifies an HTTPS receiver by name, with a token from a file. It has sent nothing yet. */
async function setUp(t: TestContext) {
  const cluster = await startCluster({ nodes: 2 });
  t.after(cluster.end);
  const nameServer = await startNameServer(cluster);
  t.after(nameServer[Symbol.dispose]);
  nameServer.records.set(NAME, cluster.hostAddress);

  const { ca, issue } = await createAuthority();
  const titles: unknown[] = [];
  const keyPair = await issue(NAME, [`DNS:${NAME}`]);
  const receiver = createServer(keyPair, ({ headers }, response) => {
    if (headers.authorization === "Bearer t0ken") titles.push(headers["title"]);
    response.end();
  });
  await once(receiver.listen(0, cluster.hostAddress), "listening");
  t.after(() => receiver.close());
  const { port } = receiver.address() as AddressInfo;

  const node = cluster.node(1);
  const url = `ntfy+https://${NAME}:${port}/topic`;
  const config = { notify: [{ url, bearer_token_file: "token" }] };
  await node.writeFile("/etc/lab/config.yml", JSON.stringify(config));
  await node.writeFile("/etc/lab/token", "t0ken");
  await node.writeFile("/etc/lab/ca.pem", ca);
  const exporter = await startExporter(node, ["--config.file=/etc/lab/config.yml"], {
    env: { SSL_CERT_FILE: "/etc/lab/ca.pem" },
  });
  await untilConfigured(exporter);
  const journal = node.path("/var/lib/corosync/journal.jsonl");
  await until("the address is in the journal", () =>
    readFileSync(journal, "utf8").includes(`"${cluster.hostAddress}"`),
  );
  // The command wraps its lines, and where depends on the length of the addresses.
  const testAlert = async () => (await runCommand(node, ["test-alert"])).stdout.replace(/\s+/g, " ");
  return { cluster, node, nameServer, exporter, titles, testAlert };
}

test("the first notification is delivered although DNS is down and reading the token and CA files hangs", async (t) => {
  const { cluster, node, nameServer, titles } = await setUp(t);
  nameServer.setSilent(true);
  // Opening a FIFO blocks, like a read from a stuck disk.
  await node.run(`cd /etc/lab
    rm token ca.pem
    mkdir /etc/votequorum-exporter
    mkfifo token ca.pem /etc/votequorum-exporter/client.yml`);

  await cluster.node(2).powerOff();
  const title = await until("the page arrives", () => titles[0]);
  assert.equal(title, "lab: node1 has lost quorum");
});

test('a node that boots without a name server reaches its receiver at the saved address, also after a wrong answer or "no such name"', async (t) => {
  const { cluster, node, nameServer, exporter, titles, testAlert } = await setUp(t);
  nameServer.setSilent(true);
  await node.powerOff();
  await node.boot();
  await exporter.service.start();
  await untilConfigured(exporter);
  await untilJournalIsRead(exporter);
  await testAlert();
  assert.ok(titles.includes("lab: test from node1"));

  nameServer.records.set(NAME, cluster.hubAddress);
  nameServer.setSilent(false);
  await until("the new address is saved", async () => {
    assert.match(await testAlert(), /^ok /);
    return readFileSync(node.path("/var/lib/corosync/journal.jsonl"), "utf8").includes(`["${cluster.hubAddress}"]`);
  });
  assert.match(await testAlert(), /^ok /);

  nameServer.records.delete(NAME);
  assert.match(await testAlert(), /^ok /);
});
