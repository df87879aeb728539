// Secures three real nodes step by step, with the files of docs/web-config.md. At each step, every command first names
// what is missing, and then works without flags.
// @needs lab prometheus
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { hashSync } from "bcryptjs";
import { createAuthority } from "../../../lab/certificates.ts";
import { type ClusterNode, startCluster } from "../../../lab/cluster.ts";
import { type Exporter, startExporter } from "../../../lab/exporter.ts";
import { type LaunchOptions, runCommand } from "../../../lab/launcher.ts";
import { until } from "../../../lab/until.ts";
import { IN_TERMINAL, installMollyGuard } from "../molly-guard.ts";

const FOLDER = "/etc/votequorum-exporter";
const PORT = 9443;
const PASSWORD = "s3cret";
const COMMANDS = ["status --cluster", "why", "ok-to-stop", "doctor"];

/** The YAML block of the manual that starts with these words. */
function block(start: string): string {
  const parts = readFileSync("docs/web-config.md", "utf8").split(/```(?:yaml)?\n/);
  return parts.find((part) => part.startsWith(start)) ?? assert.fail(start);
}

function addTo(yaml: string, key: string, lines: string): string {
  return yaml.replace(`${key}:\n`, `$&${lines.replace(/^(?=.)/gm, "  ")}`);
}

/** Resolves with the exit code and the output in one line, once that matches. */
function says(node: ClusterNode, command: string, pattern: RegExp, options: LaunchOptions = {}) {
  return until(`${command} says ${pattern}`, async () => {
    const { exitCode, stdout, stderr } = await runCommand(node, command.split(" "), options);
    const text = `${exitCode} ${stdout}${stderr}`.replace(/\s+/g, " ");
    assert.match(text, pattern);
    return text;
  });
}

test("commands and molly-guard work on a secured cluster", async (t) => {
  await using cluster = await startCluster({ nodes: 3 });
  const first = cluster.node(1);
  const shell = installMollyGuard(t, first);
  const { ca, issue } = await createAuthority();
  const identity = await issue("commands", ["DNS:commands"]);
  const fqdn = ({ name }: ClusterNode) => `${name}.example.com`;
  const write = (name: string, text: string, node = first) => node.writeFile(`${FOLDER}/${name}`, text);
  for (const node of cluster.nodes) {
    await first.run(`echo ${node.address} ${fqdn(node)} >>/etc/hosts`);
    await write("ca.pem", ca, node);
  }

  let exporters: readonly Exporter[] = [];
  async function serve(webConfig: string, { certifiesRing = false, isManagementOnly = false } = {}) {
    await Promise.all(exporters.map(({ service }) => service.stop()));
    const started = cluster.nodes.map(async (node) => {
      const ring = certifiesRing ? [`IP:${node.ringAddresses[0]}`] : [];
      const { cert, key } = await issue(node.name, [`DNS:${fqdn(node)}`, ...ring]);
      await write("server.pem", cert, node);
      await write("server.key", key, node);
      await write("web.yml", webConfig, node);
      const flags = [
        `--web.config.file=${FOLDER}/web.yml`,
        `--web.listen-address=${isManagementOnly ? node.address : ""}:${PORT}`,
      ];
      return startExporter(node, flags, { port: PORT, tls: { ca, ...identity, servername: fqdn(node) } });
    });
    exporters = await Promise.all(started);
  }
  async function guardSays(pattern: RegExp): Promise<void> {
    await until(`molly-guard says ${pattern}`, async () => {
      const output = await shell(`echo n | ${IN_TERMINAL}`);
      assert.match(output.replace(/\s+/g, " "), pattern);
      return true;
    });
  }
  async function allName(problem: RegExp): Promise<void> {
    for (const command of COMMANDS) {
      assert.ok(!(await says(first, command, problem)).includes(PASSWORD));
    }
    await guardSays(new RegExp(`UNKNOWN: .*${problem.source}.*exit code 1`));
  }
  async function allWork(): Promise<void> {
    await says(first, "status --cluster", /^0 VOTEQUORUM OK: 3 nodes agree/);
    await says(first, "ok-to-stop", /^0 YES: without node1, 2 of 3 votes/);
    await says(first, "why", /^0 (?!.*Cannot query)/);
    await says(first, "doctor", /^0 (?!.*Cannot query)/);
    await guardSays(/The host reboots/);
  }

  const web = block(`# ${FOLDER}/web.yml`).replace("HASH", () => hashSync(PASSWORD, 4));
  const client = block(`# ${FOLDER}/client.yml`);
  const peers = block("peers:");
  const certified = addTo(client, "tls_config", block("cert_file:"));

  await t.test("commands work with a private CA, a password and another port", async () => {
    await serve(web, { certifiesRing: true });
    await allName(/Cannot query node2 and node3: unknown certificate authority.*ca_file.*whole chain/);
    await write("client.yml", client.slice(client.indexOf("tls_config")));
    await allName(/a login is required.*basic_auth/);
    await write("client.yml", client);
    await write("password", `${PASSWORD}\n`);
    await allWork();
  });

  await t.test("commands work with certificates for the FQDN only", async () => {
    await serve(web);
    await allName(/the certificate is for node2.example.com, not for \S+ .*"peers".* name or address/);
    await write("client.yml", client + peers);
    await allWork();
  });

  await t.test("commands work over the management network only, with client certificates", async () => {
    await serve(addTo(web, "tls_server_config", block("client_auth_type:")), { isManagementOnly: true });
    await allName(/client certificate.*cert_file/);
    await write("client.pem", identity.cert);
    await write("client.key", identity.key);
    await write("client.yml", certified);
    await allName(/connection refused on port 9443.*"peers"/);
    await write("client.yml", certified + peers);
    await allWork();
  });

  await t.test("commands work without the control socket, as for users other than root", async () => {
    await write("client.yml", certified + peers.replace("node1.example.com", `$&:${PORT}`));
    await says(first, "ok-to-stop", /^0 YES/, { env: { RUNTIME_DIRECTORY: "/run/none" } });
  });

  await t.test("molly-guard stops a reboot that would lose quorum", async () => {
    await cluster.node(3).corosync.stop();
    await guardSays(/NO: without node1, 1 of 3 votes.*exit code 1/);
  });

  await t.test("an invalid client file gives a one-line error and exit code 3", async () => {
    await write("client.yml", client.replace(": password", `: ${PASSWORD}`));
    for (const command of COMMANDS) {
      const { exitCode, stdout, stderr } = await runCommand(first, command.split(" "));
      assert.equal(exitCode, 3, command);
      assert.match(stdout + stderr, /^.*client.yml:4: password_file: .*\n$/);
      assert.ok(!(stdout + stderr).includes(PASSWORD));
    }
  });
});
