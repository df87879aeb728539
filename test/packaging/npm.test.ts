// Installs the project with npm, from an empty folder, and monitors a real corosync with it.
// @needs lab
// @group builds
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { type Cluster, startCluster } from "../../lab/cluster.ts";
import { run } from "../../lab/process.ts";
import { parseSamples } from "../../lab/samples.ts";
import { createService } from "../../lab/service.ts";
import { until } from "../../lab/until.ts";

// `npm run` passes on the settings of this checkout, which compiles nothing at an installation.
for (const name of Object.keys(process.env)) {
  if (name.startsWith("npm_")) Reflect.deleteProperty(process.env, name);
}
const folder = mkdtempSync(join(tmpdir(), "votequorum-npm-"));
let cluster: Cluster;
before(async () => {
  cluster = await startCluster({ nodes: 3 });
});
after(async () => {
  await cluster.end();
  rmSync(folder, { recursive: true });
});

/** Returns the folder of the installed package. */
async function install(name: string, source: string): Promise<string> {
  const empty = join(folder, `${name}-from`);
  mkdirSync(empty);
  const prefix = join(folder, name);
  await run(`cd ${empty} && npm install --global --prefix ${prefix} ${source}`);
  assert.deepEqual(readdirSync(empty), []);
  return prefix;
}

async function monitors(prefix: string, number: number): Promise<void> {
  const node = cluster.node(number);
  const url = `http://${node.address}:10064`;
  const exporter = createService(
    node,
    [`${prefix}/bin/votequorum-exporter`, "--journal.path=/run/journal.jsonl"],
    async () => (await fetch(`${url}/-/healthy`)).ok,
  );
  await exporter.start();
  await until("a scrape shows quorum", async () => {
    const scrape = parseSamples(await (await fetch(`${url}/metrics`)).text());
    return scrape.value("votequorum_quorate") === 1;
  });
  const runbook = await fetch(`${url}/runbooks/CorosyncQuorumLost`);
  assert.match(await runbook.text(), /<h1[^>]*>CorosyncQuorumLost/);
  const section = await node.run(`${prefix}/bin/votequorum-exporter runbook CorosyncNodeLost.md#start-a-node`);
  assert.match(section, /^## Start a node\n/);
  const command = `${prefix}/bin/votequorum-exporter status --url=${url}`;
  assert.match(await node.run(command), /^VOTEQUORUM OK/);
}

test("the tarball from `npm pack` installs an exporter that monitors corosync", async () => {
  const name = await run(`npm pack --silent --pack-destination ${folder}`);
  const prefix = await install("file", join(folder, name.trim()));
  const installed = `${prefix}/lib/node_modules/votequorum-exporter`;
  for (const left of ["test", "lab", ".github"]) {
    assert.ok(!readdirSync(installed).includes(left), left);
  }
  await monitors(prefix, 1);
});

test("npm install --global from the Git repository installs an exporter that monitors corosync", async () => {
  // The last commit.
  await monitors(await install("git", `git+file://${process.cwd()}`), 2);
});

test("without the headers of corosync, the error names the packages to install", async () => {
  const source = `git+file://${process.cwd()}`;
  const prefix = join(folder, "without");
  const hidden = `mount -t tmpfs tmpfs /usr/include/corosync
    npm install --global --prefix ${prefix} ${source}`;
  await assert.rejects(run(hidden, ["unshare", "--mount"]), (error: Error) => {
    for (const name of ["libvotequorum-dev", "corosynclib-devel", " corosync-devel", "libcorosync-devel"]) {
      assert.ok(error.message.includes(name), error.message);
    }
    return true;
  });
});
