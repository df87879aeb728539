// The content of the Debian package on three nodes with TLS, started by its launcher, under each Node.js that matters.
// Some libraries declare a newer Node.js than the package does, so the test uses each of them: mail needs nodemailer, the
// login bcryptjs, relabelling re2js, and the log pino, which loads thread-stream.
// OTHER_NODE adds the path of another Node.js, and PACKAGE names a .deb to test instead of this checkout.
// @needs lab
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { hashSync } from "bcryptjs";
import { type Authority, createAuthority } from "../../lab/certificates.ts";
import { type Cluster, type ClusterNode, startCluster } from "../../lab/cluster.ts";
import { startExporters } from "../../lab/exporter.ts";
import { launchCommand } from "../../lab/launcher.ts";
import type { Machine } from "../../lab/machine.ts";
import { startAlertmanager, startWebhook } from "../../lab/monitoring.ts";
import { outcomeOf, run } from "../../lab/process.ts";
import { type MailServer, startMailServer } from "../../lab/smtp.ts";
import { until } from "../../lab/until.ts";
import { printsWith } from "../helpers/prints.ts";
import { buildPackages } from "./packages.ts";

const ETC = "/etc/votequorum-exporter";
const LOGIN = { username: "monitor", password: "s3cret" };
const RELABELLING = { source_labels: ["node_name"], regex: "node(.+)", target_label: "rack", replacement: "rack$1" };

const root = mkdtempSync(join(tmpdir(), "votequorum-package-"));
after(() => rmSync(root, { recursive: true }));
const { PACKAGE, OTHER_NODE } = process.env;
if (PACKAGE === undefined) await buildPackages();
await run(`dpkg-deb --extract ${PACKAGE ?? "build/packages/*.deb"} ${root}`);
const launcher = `${root}/usr/bin/votequorum-exporter`;
const prints = printsWith({ launcher });

const oldest = (await run("sh scripts/oldest-node.sh")).trim();
for (const binary of new Set([oldest, process.execPath, OTHER_NODE ?? oldest])) {
  const version = String(execFileSync(binary, ["--version"])).trim();
  test(`under Node.js ${version}, the package serves metrics, counts a quorum loss, sends alerts and runs every command`, async () => {
    await using cluster = await startCluster({ nodes: 3, qdevice: true, resolveNames: true });
    for (const machine of [cluster.hub, ...cluster.nodes]) await installNode(machine, binary);
    await prints(cluster.node(1), "--version", 0, new RegExp(version));
    await tryNodes(cluster);
    await tryQnetd(cluster);
  });

  test(`under Node.js ${version}, no signal opens a port or cuts the stop of a service short`, async () => {
    await using cluster = await startCluster({ nodes: 1 });
    const node = cluster.node(1);
    await installNode(node, binary);
    await trySignals(node, ["--journal.path=/run/node.jsonl"]);
    assert.match(await node.run("tail -n 1 /run/node.jsonl"), /"isStopping":true/);
    await trySignals(node, ["qnetd", "--journal.path=/run/qnetd.jsonl"]);
  });
}

async function tryNodes(cluster: Cluster): Promise<void> {
  const [asked, victim] = [cluster.node(1), cluster.node(3)];
  const authority = await createAuthority();
  for (const node of cluster.nodes) {
    await secure(node, authority);
    await node.writeFile(`${ETC}/config.yml`, JSON.stringify({ alerting: { alert_relabel_configs: [RELABELLING] } }));
  }
  const pager = await startWebhook(cluster.hostAddress);
  const alertmanager = await startAlertmanager(
    cluster,
    JSON.stringify({
      route: { receiver: "pager", group_by: ["..."], group_wait: "1s" },
      receivers: [{ name: "pager", webhook_configs: [{ url: pager.url }] }],
    }),
  );
  const notified = (name: string) =>
    until(`a notification about ${name}`, () =>
      pager.notifications.flatMap(({ alerts }) => alerts).find(({ labels }) => labels["alertname"] === name),
    );
  await using askedMailbox = await startMailServer({ port: 25 }, asked);
  await using victimMailbox = await startMailServer({ port: 25 }, victim);
  const flags = [
    `--config.file=${ETC}/config.yml`,
    `--web.config.file=${ETC}/web.yml`,
    "--notify.url=smtp://localhost?to=root",
    `--alertmanager.url=${alertmanager.url}`,
  ];
  await prints(asked, `--config.check ${flags.join(" ")}`, 0, /is valid/);
  const exporters = await startExporters(cluster, flags, { launcher, login: LOGIN, tls: { ca: authority.ca } });
  const counted = (losses: readonly number[]) =>
    Promise.all(
      exporters.map((exporter, index) =>
        exporter.shows(
          `quorum after ${String(losses[index])} losses`,
          (scrape) =>
            scrape.value("votequorum_quorate") === 1 &&
            scrape.value("votequorum_quorum_changes_total", { to: "inquorate" }) === losses[index],
        ),
      ),
    );
  await counted([0, 0, 0]);

  await prints(asked, "status", 0, /^VOTEQUORUM OK/);
  await prints(asked, "status --url=https://node2:10064", 0, /Seen from +node2/);
  await prints(asked, "status --cluster", 0, /^VOTEQUORUM OK: 3 nodes/);
  await prints(asked, "ok-to-stop", 0, /^YES:/);
  await prints(asked, "doctor", 0, /^ok /);
  await prints(asked, "why --help", 0, /--since/);
  await prints(asked, "test-alert", 0, /^ok /);
  await notified("CorosyncTestAlert");
  await mailed(askedMailbox, "lab: test from node1");

  await victim.cut();
  const page = await notified("CorosyncQuorumLost");
  assert.equal(page.labels["node_name"], victim.name);
  assert.equal(page.labels["rack"], "rack3");
  await mailed(victimMailbox, "lab: node3 has lost quorum");
  await prints(asked, "status --cluster", 2, /no quorum on node3/);
  await prints(asked, "ok-to-stop", 1, /^NO:/);

  await victim.heal();
  await counted([0, 0, 1]);
  await prints(asked, "why --json", 0, /"quorumLost":\["node3"\]/);
  await prints(asked, "why", 0, /node3/);
  for (const exporter of exporters) {
    for (const path of ["/", "/runbooks/CorosyncQuorumLost"]) {
      assert.equal((await exporter.get(path)).status, 200, path);
    }
    assert.equal(await exporter.service.stop(), 0);
    assert.doesNotMatch(exporter.service.stderr, /Warning:|unrecognized flag|illegal value|\n +at /);
  }
}

async function trySignals(node: ClusterNode, args: readonly string[]): Promise<void> {
  // This signal arrives before the program has loaded, and so before it can have a listener.
  await node.writeFile("/run/early.cjs", 'process.kill(process.pid, "SIGUSR1");');
  const command = launchCommand({ launcher, env: { NODE_OPTIONS: "--require=/run/early.cjs" } });
  const child = node.spawn([...command, ...args], { stdio: ["ignore", "pipe", "pipe"] });
  const outcome = outcomeOf(child);
  let log = "";
  child.stderr?.on("data", (chunk) => (log += String(chunk)));
  await until("it listens", () => log.includes("Listening"));
  for (const signal of ["SIGUSR1", "SIGUSR2", "SIGHUP"] as const) child.kill(signal);
  await until("it has handled the signals", () => /Configuration reloaded|Ignoring SIGHUP/.test(log));
  assert.match(await node.run("ss -Hltn"), /^.*:1006[45] .*\n$/);
  const repeating = setInterval(() => child.kill("SIGTERM"), 1);
  const { exitCode } = await outcome.finally(() => clearInterval(repeating));
  assert.equal(exitCode, 0, log);
  assert.doesNotMatch(log, /Debugger listening/);
}

async function mailed({ mails }: MailServer, subject: string): Promise<void> {
  await until(`the mail "${subject}"`, () => mails().some(({ headers }) => headers["subject"] === subject));
}

async function tryQnetd({ hub, hubAddress }: Cluster): Promise<void> {
  const command = [...launchCommand({ launcher }), "qnetd", "--journal.path=/run/qnetd.jsonl"];
  hub.spawn(command, { stdio: "ignore" });
  await until("the exporter of qnetd shows three nodes", async () => {
    const response = await fetch(`http://${hubAddress}:10065/metrics`);
    return /^corosync_qnetd_cluster_connected_nodes.* 3$/m.test(await response.text());
  });
}

/** The launcher of the packages runs /usr/bin/node. The overlay is private to the machine. */
async function installNode(machine: Machine, binary: string): Promise<void> {
  const path = realpathSync(binary);
  if (path === "/usr/bin/node") return;
  await machine.run(`mkdir /run/bin
    ln -s ${path} /run/bin/node
    mount -t overlay overlay -o lowerdir=/run/bin:/usr/bin /usr/bin`);
}

async function secure(node: ClusterNode, authority: Authority): Promise<void> {
  const { cert, key } = await authority.issue(node.name, [`DNS:${node.name}`, `IP:${node.address}`]);
  const files = {
    "ca.pem": authority.ca,
    "cert.pem": cert,
    "key.pem": key,
    "web.yml": JSON.stringify({
      tls_server_config: { cert_file: "cert.pem", key_file: "key.pem" },
      basic_auth_users: { [LOGIN.username]: hashSync(LOGIN.password, 4) },
    }),
    "client.yml": JSON.stringify({ tls_config: { ca_file: "ca.pem" }, basic_auth: LOGIN }),
  };
  for (const [name, content] of Object.entries(files)) {
    await node.writeFile(`${ETC}/${name}`, content);
  }
}
