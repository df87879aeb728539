// The prompt of `npm start`.
// @needs lab
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { startCluster } from "../../lab/cluster.ts";
import { COMMANDS, perform } from "../../lab/commands.ts";
import { startExporters } from "../../lab/exporter.ts";

const cluster = await startCluster({ nodes: 2, resolveNames: true });
after(cluster.end);
const exporters = await startExporters(cluster);
const type = (line: string) => perform({ cluster, exporters, monitoring: undefined }, line);

test("the demo prompt lists its commands for an unknown one, and says what is expected for invalid arguments", async () => {
  for (const command of ["stauts", "constructor"]) {
    await assert.rejects(type(`${command} 1`), { message: `Unknown command "${command}".\n\n${COMMANDS}` });
  }
  await assert.rejects(type("cut node9"), /expected node1 to node2/);
  await assert.rejects(type("cut"), /for example: cut node1/);
  await assert.rejects(type("loss 200% node1"), /expected 0% to 100%/);
  await assert.rejects(type("expected node1"), /for example: expected 1 node1/);
  await assert.rejects(type("expected 1"), /for example: expected 1 node1/);
});

test("the demo prompt changes the expected votes, and says why corosync refuses a number", async () => {
  assert.match(await type("expected 1 node1"), /refuses fewer votes than are present/);
  for (const votes of [3, 2]) {
    assert.equal(await type(`expected ${votes} node1`), "");
    assert.equal((await cluster.node(1).quorumtool()).expectedVotes, votes);
  }
});

test("the demo prompt runs exporter commands on the named node, or else on the first node that is up", async () => {
  assert.match(await type("sudo votequorum-exporter status"), /^VOTEQUORUM /);
  assert.match(await type("on node2 status ; hostname"), /^VOTEQUORUM .*\nnode2\n$/s);
  await type("off node1");
  assert.match(await type("status ; hostname"), /^VOTEQUORUM .*\nnode2\n$/s);
});
