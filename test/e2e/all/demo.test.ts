// @needs lab prometheus
import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { connect } from "node:tls";
import { listen, portOf } from "../../../demo/ports.ts";
import { createAuthority } from "../../../lab/certificates.ts";
import { startCluster } from "../../../lab/cluster.ts";
import { startExporter } from "../../../lab/exporter.ts";
import { until } from "../../../lab/until.ts";
import { startDemo, untilQuorate } from "../../demo/demo.ts";
import { folderOf } from "../../helpers/folder.ts";

const ANY_PORT = "--web.listen-address=127.0.0.1:0";

test("without root, the demo starts three real nodes whose notifications reach receivers on the host", async (t) => {
  let received = "";
  const ntfy = createServer((request, response) => {
    void text(request).then((body) => {
      received += body;
      response.end("{}");
    });
  });
  await once(ntfy.listen(0, "127.0.0.1"), "listening");
  // In SMTP the server speaks first.
  const smtp = await listen({ host: "127.0.0.1", port: 0 });
  smtp.on("connection", (socket) => {
    socket.write("220 ready\r\n");
    socket.once("data", (line) => {
      received += String(line);
      socket.destroy();
    });
  });
  t.after(() => [ntfy.close(), smtp.close()]);
  const demo = await startDemo(
    t,
    [
      "--mode=cluster",
      ANY_PORT,
      `--notify.url=ntfy+http://localhost:${portOf(ntfy)}/topic`,
      `--notify.url=smtp://127.0.0.1:${portOf(smtp)}?to=root`,
    ],
    // Without any capability, but still able to read a checkout in /root.
    ["env", `TMPDIR=${folderOf(t)}`, "unshare", "--map-user=1000", "--map-group=1000"],
  );
  assert.equal(demo.urls.length, 3);
  for (const url of demo.urls) await untilQuorate(url, 1);
  await demo.type("cut node1");
  await demo.prints(/urgent\n│ demo: node1 .*quorum/);
  await until("both receivers were reached", () => received.includes("votes") && received.includes("EHLO"));
});

test("with TLS, a demo node serves /metrics again after it is powered off and booted", async (t) => {
  const { ca, issue } = await createAuthority();
  const folder = folderOf(t, { ...(await issue("demo", ["IP:127.0.0.1"])) });
  const file = join(folder, "web.yml");
  writeFileSync(file, "tls_server_config: { cert_file: cert, key_file: key }");
  const demo = await startDemo(t, ["--mode=cluster", "--nodes=1", ANY_PORT, `--web.config.file=${file}`]);
  assert.equal(await demo.type("off node1"), "");
  assert.equal(await demo.type("boot node1"), "");
  const socket = connect(Number(new URL(demo.urls[0]).port), "127.0.0.1", { ca });
  socket.write("GET /metrics HTTP/1.0\r\n\r\n");
  assert.match(await text(socket), /^votequorum_up/m);
});

test("on a cluster node, the demo monitors that corosync beside the installed exporter", async (t) => {
  await using cluster = await startCluster({ nodes: 1 });
  const node = cluster.node(1);
  await startExporter(node);
  const socket = () => node.run("stat /run/votequorum-exporter/control.sock");
  const before = await until("it has its socket", socket);
  const enter = ["nsenter", `--target=${node.pid}`, "--net", "--mount", `--wdns=${process.cwd()}`];
  const demo = await startDemo(t, ["--journal.path=/run/journal.jsonl"], enter);
  assert.match(demo.printed(), /^==> monitoring this host\nPort 10064 is in use/);
  await untilQuorate(demo.urls[0].replace("localhost", node.address), 1);
  assert.equal(await socket(), before);
});
