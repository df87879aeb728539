// An accident does not lower the protection of a service, and a check passes only for the files that will be used.
// @needs lab
import assert from "node:assert/strict";
import { after, before, test, type TestContext } from "node:test";
import { hashSync } from "bcryptjs";
import { type Cluster, startCluster } from "../../../lab/cluster.ts";
import { launchCommand, runCommand } from "../../../lab/launcher.ts";
import { startWebhook } from "../../../lab/monitoring.ts";
import { outcomeOf } from "../../../lab/process.ts";
import { until } from "../../../lab/until.ts";
import { ask } from "../../helpers/serve.ts";

const ETC = "/etc/votequorum-exporter";
const WEB_FLAG = `--web.config.file=${ETC}/web.yml`;
const USERS = `basic_auth_users:\n  ann: ${hashSync("a", 4)}`;
const PORT = 10064;
const env = { RUNTIME_DIRECTORY: "/run/service", STATE_DIRECTORY: "/run/service" };

let cluster: Cluster;
before(async () => {
  cluster = await startCluster({ nodes: 1 });
});
after(() => cluster[Symbol.asyncDispose]());

const write = (name: string, text: string) => cluster.node(1).writeFile(`${ETC}/${name}`, text);
const scrape = async (auth?: string) =>
  (await ask({ host: cluster.node(1).address, port: PORT, path: "/metrics", auth })).status;

/** Starts a service with these arguments for bash. Returns a function that reads its log. */
async function start(t: TestContext, args: string): Promise<() => string> {
  const node = cluster.node(1);
  await node.run("rm -rf /run/service; mkdir /run/service");
  const script = `exec "$@" ${args} --web.listen-address=:${PORT}`;
  const child = node.spawn(["bash", "-c", script, "-", ...launchCommand({ env })], {
    stdio: ["ignore", "pipe", "pipe"],
  });
  const outcome = outcomeOf(child);
  let log = "";
  child.stderr?.on("data", (chunk) => (log += String(chunk)));
  t.after(async () => {
    child.kill();
    await outcome;
  });
  await until("it listens", () => log.includes("Listening"));
  return () => log;
}

/** Returns the exit code and the output in one line. */
async function said(args: string): Promise<string> {
  const { exitCode, stdout, stderr } = await runCommand(cluster.node(1), args.trim().split(" "), { env });
  return `${exitCode} ${stdout}${stderr}`.replace(/\s+/g, " ");
}

for (const [service, command] of Object.entries({ node: "", "quorum device": "qnetd" })) {
  test(`the exporter of a ${service} warns of an empty web config, and keeps a login that the file loses`, async (t) => {
    await write("web.yml", "");
    const log = await start(t, `${command} ${WEB_FLAG}`);
    assert.match(log(), /level=WARN .*web\.yml has neither TLS nor users/);
    assert.match(await said(`${command} --config.check ${WEB_FLAG}`), /^0 .*Warning: \S+web\.yml has neither/);
    await write("web.yml", USERS);
    await until("it needs a login", async () => (await scrape()) === 401);
    assert.match(await said(`${command} --config.check ${WEB_FLAG}`), /^0 .*Clients need a password $/);
    await write("web.yml", "basic_auth_users:");
    await until("it refuses the file", () => log().includes("has no authentication any more"));
    assert.deepEqual([await scrape(), await scrape("ann:a")], [401, 200]);
    const socketPath = cluster.node(1).path("/run/service/control.sock");
    const { body } = await ask({ socketPath, path: command === "qnetd" ? "/-/status" : "/-/config" });
    assert.match(body, /web\.yml has no authentication any more/);
  });

  test(`a web config from a pipe protects the exporter of a ${service}`, async (t) => {
    await write("web.yml", USERS);
    await start(t, `${command} --web.config.file=<(cat ${ETC}/web.yml)`);
    assert.deepEqual([await scrape(), await scrape("ann:a")], [401, 200]);
    if (command === "") assert.doesNotMatch(await said("reload"), /Web config/);
  });
}

test("doctor and reload warn of a web config that protects nothing, and the checks of a client file that is invalid", async (t) => {
  await write("web.yml", "");
  await start(t, WEB_FLAG);
  assert.match(await said("doctor"), /WARN \S+web\.yml has neither/);
  await write("client.yml", "basic_auth: { password_file: missing }");
  t.after(() => write("client.yml", ""));
  assert.match(await said("reload"), /^0 .*Warning: \S+web\.yml has neither.* Warning: .*client\.yml:1/);
  assert.match(await said("--config.check"), /^0 .*Warning: .*client\.yml:1/);
});

test("reload warns of a client file that hangs, and any number of requests leaves threads for other files", async (t) => {
  await write("config.yml", "");
  await start(t, `--config.file=${ETC}/config.yml`);
  await cluster.node(1).run(`rm -f ${ETC}/client.yml; mkfifo ${ETC}/client.yml`);
  t.after(() => cluster.node(1).run(`rm ${ETC}/client.yml`));
  const socketPath = cluster.node(1).path("/run/service/control.sock");
  // The service has 16 threads for files.
  for (let count = 0; count < 20; count += 1) {
    assert.match((await ask({ socketPath, path: "/-/config" })).body, /client\.yml .*check their disk/);
  }
  assert.match(await said("reload"), /^0 .*Warning: Cannot read \S+client\.yml/);
});

test("test-alert fails while the service uses an older secret than that in its file", async (t) => {
  const { url } = await startWebhook(cluster.hostAddress);
  await write("url", url);
  await write("config.yml", "webhooks: [url_file: url]");
  await start(t, `--config.file=${ETC}/config.yml`);
  await write("url", "");
  assert.match(await said("test-alert"), /^1 .*FAIL .*url_file: .* ok webhook/);
  await write("url", url);
  assert.match(await said("test-alert"), /^0 /);
  // Opening a FIFO blocks, like a read from a stuck disk.
  await cluster.node(1).run(`rm ${ETC}/url; mkfifo ${ETC}/url`);
  assert.match(await said("test-alert"), /^1 .*FAIL .*check their disk ok webhook/);
});

test("--config.check fails for a file that a flag names and that does not exist", async () => {
  for (const flag of ["config.file", "web.config.file", "alertmanager.config.file"]) {
    assert.match(await said(`--config.check --${flag}=/run/missing.yml`), /^2 .*missing\.yml/);
  }
});
