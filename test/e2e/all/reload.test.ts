// Reloads of the configuration file during one open incident. The tests build on each other.
// @needs lab prometheus
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { type Cluster, startCluster } from "../../../lab/cluster.ts";
import { type Exporter, startExporter, untilConfigured } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { until } from "../../../lab/until.ts";
import { type Recorder, startRecorder } from "../../helpers/recorder.ts";

const FOLDER = "/etc/votequorum-exporter";
const IS_LOADED = "votequorum_exporter_config_last_reload_successful";
const LOST = "lab: node1 has lost quorum";

let cluster: Cluster;
let exporter: Exporter;
let recorder: Recorder;

before(async () => {
  cluster = await startCluster({ nodes: 3 });
  recorder = await startRecorder(cluster.hostAddress);
});
after(async () => {
  recorder.stop();
  await cluster.end();
});

/** Each name is a path of the recorder, once as a phone and once as a webhook. */
function configure(...names: readonly string[]): Promise<void> {
  const entries = (prefix: string, kind: string) =>
    names.map((name) => ({ url: `${prefix}${recorder.url}/${kind}/${name}` }));
  const file = { notify: entries("gotify+", "phone"), webhooks: entries("", "hook") };
  return write(JSON.stringify(file));
}

function write(text: string): Promise<void> {
  return cluster.node(1).writeFile(`${FOLDER}/config.yml`, text);
}

function reload() {
  return runCommand(cluster.node(1), ["reload"]);
}

/** The titles of the phone's messages, then the status of the webhook's. */
function received(name: string): readonly string[] {
  const fieldOf = (kind: string, field: string) =>
    recorder.requests
      .filter(({ path }) => path?.startsWith(`/${kind}/${name}`))
      .map(({ body }) => (JSON.parse(body) as Record<string, string>)[field]);
  return [...fieldOf("phone", "title"), ...fieldOf("hook", "status")].map(String);
}

async function sentCounts(): Promise<readonly number[]> {
  const scrape = await exporter.scrape();
  return scrape.all("votequorum_receiver_sent_total").map(({ value }) => value);
}

test("the exporter starts despite an invalid default config.yml, and a reload applies the corrected file", async () => {
  await write("notify:\n  - url: http://ntfy:8080/s3cret\n");
  const env = { CONFIGURATION_DIRECTORY: FOLDER };
  exporter = await startExporter(cluster.node(1), [], { env });
  await untilConfigured(exporter);
  assert.equal((await exporter.scrape()).value(IS_LOADED), 0);
  assert.match(exporter.service.stderr, /not notified: .*config.yml:2: url: /);

  await configure("kept", "removed");
  assert.equal((await reload()).exitCode, 0);
  assert.equal((await exporter.scrape()).value(IS_LOADED), 1);
  await cluster.node(1).cut();
  await until("all four have accepted the incident", async () => {
    return (await sentCounts()).join() === "1,1,1,1";
  });
});

test("reloading an invalid file fails with the reason, and keeps the current receivers", async () => {
  await write("notify:\n  - url: http://ntfy:8080/s3cret\n");
  const { exitCode, stdout } = await reload();
  assert.equal(exitCode, 1);
  assert.match(stdout, /config.yml:2: url: expected .* ntfy\+http:/);
  assert.equal((await exporter.scrape()).value(IS_LOADED), 0);
  assert.deepEqual(await sentCounts(), [1, 1, 1, 1]);
  const doctor = await runCommand(cluster.node(1), ["doctor"]);
  assert.match(
    doctor.stdout.replace(/\s+/g, " "),
    /FAIL The configuration is invalid(?:(?!FAIL|doctor).)*config.yml:2/,
  );
  assert.equal(doctor.stdout.match(/config.yml:2/g)?.length, 1);
  assert.doesNotMatch(stdout + exporter.service.stderr, /s3cret/);
});

test("a receiver that is added by SIGHUP is notified of the ongoing quorum loss", async () => {
  await configure("added", "kept", "removed");
  process.kill(Number(exporter.service.pid), "SIGHUP");
  await until("both have it", () => received("added").length === 2);
  assert.deepEqual(received("added"), [LOST, "firing"]);
  assert.equal((await exporter.scrape()).value(IS_LOADED), 1);
});

test("after a reload, a removed receiver gets nothing more, the others get the resolved message, and none gets a duplicate", async () => {
  await configure("added", "kept");
  assert.equal((await reload()).exitCode, 0);
  await cluster.node(1).heal();
  await until(
    "the end is accepted",
    async () => {
      return (await sentCounts()).join() === "2,2,2,2";
    },
    300_000,
  );
  for (const name of ["added", "kept"]) {
    assert.match(received(name).join(), new RegExp(`^${LOST},[^,]* back,firing,resolved$`));
  }
  assert.deepEqual(received("removed"), [LOST, "firing"]);
  const scrape = await exporter.scrape();
  const to = { to: "inquorate" };
  assert.equal(scrape.value("votequorum_quorum_changes_total", to), 1);
});

test("doctor warns that a node is reached only over the ring, and following its advice ends the warning", async () => {
  const [node, peer] = [cluster.node(1), cluster.node(2)];
  await startExporter(peer);
  const doctor = async () => (await runCommand(node, ["doctor"])).stdout.replace(/\s+/g, " ");
  const warning = /WARN This node reaches node2 only over the cluster network/;
  assert.match(await doctor(), warning);
  await node.run(`echo ${peer.ringAddresses[0]} node2 >>/etc/hosts`);
  assert.match(await doctor(), warning);
  await node.writeFile(`${FOLDER}/client.yml`, `peers: { node2: ${peer.address} }`);
  assert.doesNotMatch(await doctor(), warning);
});
