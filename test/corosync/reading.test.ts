// cmap is read with few requests, and no change of a link or setting waits for that.
import assert from "node:assert/strict";
import { test } from "node:test";
import { changeIndicatorKeys, type ClusterConfig, parseClusterConfig } from "../../src/state/cmap/cluster-config.ts";
import { type CmapKeyReader, type ConfigReading, readCmapConfig } from "../../src/corosync/config-reading.ts";
import { readCmapStats, type StatsReading } from "../../src/corosync/stats-reading.ts";
import { type SyncState, syncStateAfterMembershipCount } from "../../src/corosync/sync.ts";
import { at } from "../helpers/events.ts";

type Values = Record<string, string | number>;

const RELOADS = "runtime.services.cfg.3.rx";

/** Nodes with two links each. Link 1 is down. */
function cmapOf(nodes: number, firstNodeId = 1): Values {
  const values: Values = { "runtime.votequorum.this_node_id": 1, [RELOADS]: 0 };
  for (let position = 0; position < nodes; position += 1) {
    const nodeId = firstNodeId + position;
    values[`nodelist.node.${position}.nodeid`] = nodeId;
    for (const link of [0, 1]) {
      const prefix = `stats.knet.node${nodeId}.link${link}`;
      values[`nodelist.node.${position}.ring${link}_addr`] = `10.0.${link}.${nodeId}`;
      values[`${prefix}.connected`] = 1 - link;
      values[`${prefix}.up_count`] = 1 - link;
      values[`${prefix}.down_count`] = 1;
    }
  }
  return values;
}

/** @param cmap called for each request */
function asking(cmap: () => Values, ms = 0): CmapKeyReader {
  return (_, names) => {
    const values: Values = {};
    for (const name of names) {
      const value = cmap()[name];
      if (value !== undefined) values[name] = value;
    }
    return Promise.resolve({ at: at(ms), values });
  };
}

async function configOf(cmap: () => Values, last?: ConfigReading, ms = 0): Promise<ConfigReading & ClusterConfig> {
  const reading = await readCmapConfig(asking(cmap, ms), last, true);
  assert.ok(reading);
  return { ...reading, ...parseClusterConfig(reading.values) };
}

async function statsOf(values: Values, last?: StatsReading): Promise<StatsReading> {
  const reading = await readCmapStats(
    asking(() => values),
    values,
    last,
  );
  assert.ok(reading);
  return reading;
}

test("a reload at any point during a read of cmap gives the old or the new node list, never a mix", async () => {
  const before = cmapOf(3);
  const after = { ...cmapOf(2, 2), [RELOADS]: 1 };
  const seen = new Set<string>();
  for (let reloadAt = 0; reloadAt < 200; reloadAt += 1) {
    let requests = 0;
    const { nodes } = await configOf(() => (requests++ < reloadAt ? before : after));
    seen.add(nodes.map(({ nodeId, addresses }) => [nodeId, ...addresses].join(" ")).join());
  }
  const kept = "2 10.0.0.2 10.0.1.2,3 10.0.0.3 10.0.1.3";
  assert.deepEqual([...seen], [kept, `1 10.0.0.1 10.0.1.1,${kept}`]);
});

test("the configuration is not read again when votequorum first reports nodes that the node list has", async () => {
  const values = cmapOf(3);
  const requestsFor = async (last: ConfigReading, seenNodeIds: readonly number[]) => {
    let requests = 0;
    const counting = asking(() => {
      requests += 1;
      return values;
    });
    await readCmapConfig(counting, last, true, seenNodeIds);
    return requests;
  };
  const beforeFirstPoll = await configOf(() => values);
  assert.equal(await requestsFor(beforeFirstPoll, [1, 2, 3]), changeIndicatorKeys.length);
  assert.ok((await requestsFor(beforeFirstPoll, [1, 2, 3, 4])) > changeIndicatorKeys.length);
});

test("a configuration that changes during every read is not reported", async () => {
  let reloads = 0;
  const ask = asking(() => ({ [RELOADS]: reloads++ }));
  assert.equal(await readCmapConfig(ask, undefined, true), undefined);
});

test("the configuration is read again only after a reload, or after ten minutes", async () => {
  const values = cmapOf(3);
  const first = await configOf(() => values);
  values["nodelist.node.3.nodeid"] = 4;
  const nodesAt = async (ms: number) => (await configOf(() => values, first, ms)).nodes.length;
  assert.equal(await nodesAt(5_000), 3);
  assert.equal(await nodesAt(600_000), 4);
  values[RELOADS] = 1;
  assert.equal(await nodesAt(5_000), 4);
});

test("all nodes and addresses are found, also after a gap in their numbers", async () => {
  const values = cmapOf(384);
  delete values["nodelist.node.8.nodeid"];
  values["nodelist.node.383.ring7_addr"] = "last";
  const { nodes } = await configOf(() => values);
  assert.equal(nodes.length, 383);
  assert.equal(nodes.at(-1)?.addresses.at(-1), "last");
});

test("corosync 2 without node IDs in its file: the nodes are those that votequorum knows, also one that joins later", async () => {
  const totem = "runtime.totem.pg.mrp.srp";
  const ask = asking(() => ({
    [`${totem}.mtt_rx_token`]: 0,
    "runtime.votequorum.this_node_id": 167772161,
    "nodelist.node.0.ring0_addr": "a",
    "nodelist.node.1.ring0_addr": "b",
    [`${totem}.members.167772161.ip`]: "r(0) ip(10.0.0.1) ",
    [`${totem}.members.167772162.ip`]: "r(0) ip(10.0.0.2) r(1) ip(10.0.1.2) ",
  }));
  const alone = await readCmapConfig(ask, undefined, true, [167772161]);
  const joined = await readCmapConfig(ask, alone, true, [167772161, 167772162]);
  assert.deepEqual(parseClusterConfig(joined?.values ?? {}).discoveredNodes, [
    { nodeId: 167772161, addresses: ["10.0.0.1"] },
    { nodeId: 167772162, addresses: ["10.0.0.2", "10.0.1.2"] },
  ]);
});

test("the cluster is reported as authenticated if knet has sent encrypted packets, even without crypto settings", async () => {
  for (const packets of [0, 7]) {
    const config = await configOf(() => ({ "stats.knet.handle.tx_crypt_packets": packets }));
    assert.equal(config.isAuthenticated, packets > 0);
  }
});

test("link statistics are read in full every time with up to 16 links, and at least every fourth time with more", async () => {
  async function checksInARow(nodes: number): Promise<number> {
    const values = cmapOf(nodes);
    let last = await statsOf(values);
    for (let checks = 0; ; checks += 1) {
      last = await statsOf(values, last);
      if (!last.stats.areLinksReused) return checks;
    }
  }
  assert.deepEqual(await Promise.all([3, 9, 12, 32, 64].map(checksInARow)), [0, 0, 1, 3, 3]);
});

test("a read that skips the link statistics still renews totem's counters and the pauses", async () => {
  const values = cmapOf(32);
  const first = await statsOf(values);
  Object.assign(values, {
    "stats.srp.gather_entered": 7,
    "stats.schedmiss.0.timestamp": 20_000,
    "stats.schedmiss.0.delay": 3_000,
    "stats.schedmiss.1.timestamp": 10_000,
    "stats.schedmiss.1.delay": 4_000,
  });
  const second = await statsOf(values, first);
  for (const { stats } of [second, await statsOf(values, second)]) {
    assert.equal(stats.areLinksReused, true);
    assert.equal(stats.totem.gathers, 7);
    assert.deepEqual(
      stats.pauses?.map(({ delaySeconds }) => delaySeconds),
      [3, 4],
    );
  }
});

test("a link that goes down or up causes a read of all statistics", async () => {
  for (const key of ["stats.knet.node32.link0.down_count", "stats.knet.node32.link1.up_count"]) {
    const values = cmapOf(32);
    const first = await statsOf(values);
    values[key] = 2;
    const { stats } = await statsOf(values, first);
    assert.equal(stats.areLinksReused, undefined, key);
  }
});

test("knet's retries are not counted as pings", async () => {
  const { stats } = await statsOf({
    ...cmapOf(2),
    "stats.knet.node2.link0.tx_ping_packets": 19,
    "stats.knet.node2.link0.tx_ping_retries": 9,
    "stats.knet.node2.link0.rx_pong_packets": 10,
  });
  assert.deepEqual(stats.links[0]?.pings, { sent: 10, answered: 10 });
});

test("a sync is detected only if totem's membership count rises above a count taken after the last quorum callback", () => {
  const ended: SyncState = { kind: "ended", endedMs: 1_000 };
  const kindAfter = (sync: SyncState, countedMs: number, memberships: number) =>
    syncStateAfterMembershipCount(syncStateAfterMembershipCount(sync, 4, countedMs), memberships).kind;
  assert.equal(kindAfter(ended, 1_001, 5), "running");
  assert.equal(kindAfter(ended, 999, 5), "ended");
  assert.equal(kindAfter(ended, 1_000, 5), "ended");
  // A sample of the token does not say when it was counted, so it can be from before the end of the sync.
  assert.deepEqual(syncStateAfterMembershipCount(ended, 4), ended);
  // The statistics were cleared.
  assert.equal(kindAfter(ended, 1_001, 0), "ended");
  assert.equal(kindAfter({ kind: "unknown" }, 1_001, 5), "unknown");
});

/** Records the keys of each request in `requests`, and fails the request with the index `failing`. */
function recording(cmap: () => Values, requests: (readonly string[])[], failing = -1): CmapKeyReader {
  return (map, names) => (requests.push(names) - 1 === failing ? Promise.resolve(undefined) : asking(cmap)(map, names));
}

test("whichever request for the configuration fails, no part of it is reported, and corosync is not asked further", async () => {
  const values = cmapOf(3);
  const all: (readonly string[])[] = [];
  const last = await readCmapConfig(
    recording(() => values, all),
    undefined,
    false,
  );
  // Changes, settings, two batches of node IDs, nodes, links, and changes again.
  assert.equal(all.length, 7);
  values[RELOADS] = 1;
  for (const failing of all.keys()) {
    const requests: (readonly string[])[] = [];
    assert.equal(
      await readCmapConfig(
        recording(() => values, requests, failing),
        last,
        false,
      ),
      undefined,
    );
    assert.equal(requests.length, failing + 1);
  }
});

test("a failed request for statistics yields none, except that a failed check of the links leads to a full read", async () => {
  const values = cmapOf(32);
  const last = await statsOf(values);
  values["stats.schedmiss.0.timestamp"] = 1;
  const [check, counters, pauses] = await Promise.all(
    [0, 1, 2].map((failing) =>
      readCmapStats(
        recording(() => values, [], failing),
        values,
        last,
      ),
    ),
  );
  assert.deepEqual([check?.stats.links.length, check?.stats.areLinksReused], [62, undefined]);
  assert.deepEqual([counters, pauses], [undefined, undefined]);
});

test("while nothing changes, the statistics of a large cluster cost one key for each link and seven for totem", async () => {
  const values = { ...cmapOf(32), "stats.schedmiss.0.timestamp": 1 };
  const requests: (readonly string[])[] = [];
  await readCmapStats(
    recording(() => values, requests),
    values,
    await statsOf(values),
  );
  assert.equal(requests.flat().length, 31 * 2 + 7);
});

test("a configuration that keeps changing is read five times at most", async () => {
  const requests: (readonly string[])[] = [];
  await readCmapConfig(
    recording(() => ({ [RELOADS]: requests.length }), requests),
    undefined,
    true,
  );
  assert.equal(requests.filter((names) => names.includes("totem.cluster_name")).length, 5);
});

test("an endless node list is read up to position 1,023", async () => {
  const values = Object.fromEntries(Array.from({ length: 1_100 }, (_, id) => [`nodelist.node.${id}.nodeid`, id + 1]));
  assert.equal((await configOf(() => values)).nodes.length, 1_024);
});

test("the ten minutes count from the last complete read, and a confirmed configuration has the time of the check", async () => {
  const values = cmapOf(3);
  const first = await configOf(() => values, undefined, 900_000);
  const second = await configOf(() => values, first, 905_000);
  assert.equal(second.values, first.values);
  assert.deepEqual(second.at, at(905_000));
});

test("with a node list, only this node's bound addresses are read, and knet is probed for links only after a refused reload", async () => {
  async function askedWith(settings: Values, pattern: RegExp): Promise<readonly string[]> {
    const values = { ...cmapOf(2), ...settings };
    const requests: (readonly string[])[] = [];
    await readCmapConfig(
      recording(() => values, requests),
      undefined,
      true,
      [1, 3],
    );
    return requests.flat().flatMap((key) => pattern.exec(key)?.[1] ?? []);
  }
  assert.deepEqual(await askedWith({}, /members\.(.+)\.ip/), ["1"]);
  const probe = /node(.+)\.link0\.enabled/;
  const refused = { "config.reload_status": 7 };
  assert.deepEqual(await askedWith(refused, probe), ["1", "2", "3"]);
  assert.deepEqual(await askedWith({}, probe), []);
  assert.deepEqual(await askedWith({ ...refused, "totem.transport": "udpu" }, probe), []);
  const priority = /interface\.(\d)\.knet_link_priority/;
  assert.deepEqual(await askedWith({}, priority), ["0", "1"]);
  assert.deepEqual(await askedWith({ "totem.transport": "udpu" }, priority), [], "only knet has options for each link");
});

test("the links of a node list without node IDs are those of its first node", async () => {
  const { links } = await configOf(() => ({ "nodelist.node.0.ring0_addr": "a", "nodelist.node.0.ring1_addr": "b" }));
  assert.deepEqual(links, [0, 1]);
});
