// A large cluster is read with few requests, and no change of a link or setting waits for that.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type Ask,
  checkQuickly,
  readCompletely,
  type Reading,
} from "../../src/corosync/cmap-reading.ts";
import { at } from "../quorum/events.ts";

interface Cmap {
  readonly values: Record<string, string | number>;
  readonly ask: Ask;
  readonly first: Reading;
}

/** Nodes with two links each. Link 1 is down. */
async function cmapOf(nodes: number): Promise<Cmap> {
  const values: Cmap["values"] = { "runtime.votequorum.this_node_id": 1 };
  for (let nodeId = 1; nodeId <= nodes; nodeId += 1) {
    values[`nodelist.node.${nodeId - 1}.nodeid`] = nodeId;
    for (const link of [0, 1]) {
      const prefix = `stats.knet.node${nodeId}.link${link}`;
      values[`nodelist.node.${nodeId - 1}.ring${link}_addr`] =
        `10.0.${link}.${nodeId}`;
      values[`${prefix}.connected`] = 1 - link;
      values[`${prefix}.up_count`] = 1 - link;
      values[`${prefix}.down_count`] = 1;
    }
  }
  const ask: Ask = (_, names) => {
    const found = Object.entries(values).filter(([key]) =>
      names.some((name) =>
        name.endsWith(".") ? key.startsWith(name) : key === name,
      ),
    );
    return Promise.resolve({
      kind: "read",
      at: at(0),
      values: Object.fromEntries(found),
    });
  };
  const first = await readCompletely(ask, true);
  assert.ok(first !== undefined);
  return { values, ask, first };
}

test("up to 16 links every read is complete, and with more at least every fourth", async () => {
  async function checksInARow(nodes: number): Promise<number> {
    const { ask, first } = await cmapOf(nodes);
    let checks = 0;
    for (
      let last = await checkQuickly(ask, first);
      last;
      last = await checkQuickly(ask, last)
    )
      checks += 1;
    return checks;
  }
  assert.deepEqual(
    await Promise.all([3, 9, 12, 32, 64].map(checksInARow)),
    [0, 0, 1, 3, 3],
  );
});

test("a quick check renews the counters of totem", async () => {
  const { values, ask, first } = await cmapOf(32);
  values["stats.srp.gather_entered"] = 7;
  const stats = (await checkQuickly(ask, first))?.stats;
  assert.equal(stats?.totem.gathers, 7);
  assert.equal(stats.links, first.stats?.links);
});

test("a link that goes down or up, or a new configuration version, makes the read complete", async () => {
  for (const key of [
    "stats.knet.node32.link0.down_count",
    "stats.knet.node32.link1.up_count",
    "totem.config_version",
  ]) {
    const { values, ask, first } = await cmapOf(32);
    values[key] = 2;
    assert.equal(await checkQuickly(ask, first), undefined, key);
  }
});
