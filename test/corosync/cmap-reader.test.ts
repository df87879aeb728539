// When cmap is asked, and what becomes of its answers. corosync spins at real-time priority while a request is unread
// during a sync, so the first tests guard the cluster itself.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { CmapSample } from "../../src/corosync/addon.ts";
import { createCmapReader } from "../../src/corosync/cmap.ts";
import { NEWEST_PAUSE_KEY, pauseKeys } from "../../src/state/cmap/cmap-stats.ts";
import { at, connected, disconnected, nodelist, poll, quorum } from "../helpers/events.ts";
import { simulateCorosync } from "./simulation.ts";

const MEMBERSHIPS = "stats.srp.operational_entered";

function start(t: TestContext, { collectCmap = true, hasAddons = true } = {}) {
  const corosync = simulateCorosync(t, { hasAddons });
  const reader = createCmapReader({ collectCmap, addonDirectory: corosync.addonDirectory }, corosync.deps);
  /** Starts a read a moment later, and resolves with the keys that corosync was asked for. */
  async function read(): Promise<readonly string[]> {
    await corosync.pass(1);
    const before = corosync.asked.length;
    reader.read();
    await corosync.pass(0);
    return corosync.asked.slice(before);
  }
  return { corosync, reader, read, last: () => corosync.eventsOf("cmap").at(-1) ?? assert.fail("cmap was not read") };
}

function sample(memberships: number): CmapSample {
  const values = { [MEMBERSHIPS]: memberships, "stats.srp.gather_entered": 1, "stats.srp.operational_token_lost": 0 };
  return { kind: "sample", at: at(5), values, movedAt: at(0), stillMs: 0, isStalled: false };
}

test("a connection to cmap that is opened during a sync sends no request until the sync has ended", async (t) => {
  const { corosync, reader, read, last } = start(t);
  reader.follow(nodelist(0, [1, 2]));
  await read();
  assert.deepEqual(corosync.asked, []);
  reader.follow(quorum(1, true));
  await corosync.pass(0);
  assert.equal(last().config.clusterName, "shop");
});

test("an open connection sends no request during a sync, and goes on when corosync is gone", async (t) => {
  const { reader, read } = start(t);
  await read();
  reader.follow(nodelist(1, [1, 2]));
  reader.follow(poll(1, [1, 2]));
  assert.deepEqual(await read(), []);
  reader.follow(disconnected(2));
  assert.notDeepEqual(await read(), []);
});

test("a connection that replaces an overflowed one during a sync waits for the end of the sync too", async (t) => {
  const { corosync, reader, read, last } = start(t);
  reader.follow(nodelist(0, [1, 2]));
  await corosync.cmap().overflow();
  assert.match(corosync.log.join(), /^warn Cannot read names and links from cmap.*CS_ERR_QUEUE_FULL/);
  assert.deepEqual(await read(), []);
  reader.follow(quorum(1, true));
  await corosync.pass(0);
  assert.equal(last().config.clusterName, "shop");
});

test("a sync that lasts 2 s is reported as a timeout of cmap, and costs only one read however many polls it has", async (t) => {
  const { corosync, reader } = start(t);
  reader.follow(nodelist(0, [1, 2]));
  reader.follow(poll(0, [1, 2]));
  await corosync.pass(2_000);
  assert.deepEqual(corosync.events, [{ kind: "cmap-timeout", at: at(2_000) }]);
  reader.follow(quorum(2_000, true));
  await corosync.pass(5_000);
  assert.deepEqual(
    corosync.events.map(({ kind }) => kind),
    ["cmap-timeout", "cmap"],
  );
});

test("a read that finds a new membership stops before the statistics, although votequorum has announced no sync", async (t) => {
  const { corosync, reader, read } = start(t);
  reader.follow(quorum(0, true));
  await read();
  // A count that fails must not make the reader forget the last one.
  corosync.failureOf = (map) => (map === "stats" ? "CS_ERR_TRY_AGAIN" : undefined);
  await read();
  corosync.failureOf = () => undefined;
  corosync.values[MEMBERSHIPS] = 5;
  assert.equal((await read()).at(-1), MEMBERSHIPS);
  assert.deepEqual(await read(), []);
});

test("a count of corosync 2 that rises just after a sync is not taken for another sync, because it lags", async (t) => {
  const { corosync, reader, read } = start(t);
  const totem = "runtime.totem.pg.mrp.srp";
  corosync.values[`${totem}.mtt_rx_token`] = 0;
  reader.follow(quorum(0, true));
  for (const memberships of [4, 5]) {
    corosync.values[`${totem}.operational_entered`] = memberships;
    await read();
  }
  assert.equal(corosync.eventsOf("cmap").length, 2);
});

test("samples of the token are passed on, except for an incomplete one and one that reveals a sync", async (t) => {
  const { corosync, reader, read } = start(t);
  reader.follow(quorum(0, true));
  await read();
  assert.equal(corosync.samplings[0]?.names[0], "stats.srp.orf_token_rx");
  await corosync.cmap().send(sample(4), { ...sample(4), values: {} }, sample(5));
  assert.deepEqual(
    corosync.eventsOf("token").map((event) => [event.at, event.sample.memberships]),
    [[at(5), 4]],
  );
  assert.deepEqual(await read(), []);
});

test("the token is not sampled while its timeout is unknown", async (t) => {
  const { corosync, read } = start(t);
  delete corosync.values["runtime.config.totem.token"];
  await read();
  assert.deepEqual(corosync.samplings, []);
});

test("with --no-collector.cmap, the names are read, and of the statistics only the count that reveals a sync", async (t) => {
  const { corosync, read, last } = start(t, { collectCmap: false });
  const statistics = (await read()).filter((key) => key.startsWith("stats."));
  assert.deepEqual(statistics, [MEMBERSHIPS]);
  assert.deepEqual([last().config.clusterName, last().stats, last().at], ["shop", undefined, at(1)]);
  assert.deepEqual(corosync.samplings, []);
});

test("the configuration is read and decoded again only after a new connection, or when a poll shows a new node", async (t) => {
  const { corosync, reader, read, last } = start(t);
  await read();
  for (const event of [connected(1), disconnected(1), poll(1, [1, 2, 3])]) {
    const { config } = last();
    corosync.values["totem.cluster_name"] = event.kind;
    reader.follow(quorum(1, true));
    await read();
    assert.equal(last().config, config);
    reader.follow(event);
    await read();
    assert.equal(last().config.clusterName, event.kind);
  }
  assert.ok(corosync.asked.includes("runtime.members.3.ip"));
});

for (const collectCmap of [true, false]) {
  test(`failing statistics leave the names, and are logged once until they work again (collectCmap: ${collectCmap})`, async (t) => {
    const { corosync, read, last } = start(t, { collectCmap });
    const logged: number[] = [];
    for (const fails of [true, true, false, true]) {
      corosync.failureOf = (map) => (fails && map === "stats" ? "CS_ERR_ACCESS" : undefined);
      const hasAskedFurther = (await read()).includes("stats.srp.mcast_rx");
      assert.equal(hasAskedFurther, collectCmap && !fails);
      assert.equal(last().config.clusterName, "shop");
      logged.push(corosync.log.length);
    }
    assert.deepEqual(logged, [1, 1, 1, 2]);
  });
}

test("a read during which corosync exits yields no event and no log line, because votequorum reports the exit", async (t) => {
  const { corosync, read } = start(t);
  corosync.failureOf = () => "CS_ERR_LIBRARY";
  await read();
  await corosync.pass(3_000);
  assert.deepEqual([corosync.events, corosync.log], [[], []]);
});

test("a missing addon is logged, and used as soon as it is installed", async (t) => {
  const { corosync, reader, read, last } = start(t, { hasAddons: false });
  await read();
  assert.match(corosync.log.join(), /ADDON_MISSING/);
  assert.equal(reader.isRunning(), false);
  corosync.installAddons();
  await read();
  assert.equal(last().config.clusterName, "shop");
  assert.equal(reader.isRunning(), true);
  reader.stop();
  assert.equal(reader.isRunning(), false);
});

test("the list of pauses is read again only when it has a new entry", async (t) => {
  const { corosync, read } = start(t);
  const readsPauses = async () => (await read()).includes(pauseKeys.at(-1) ?? assert.fail());
  corosync.values[NEWEST_PAUSE_KEY] = 1_000;
  assert.deepEqual([await readsPauses(), await readsPauses(), await readsPauses()], [true, false, false]);
  corosync.values[NEWEST_PAUSE_KEY] = 2_000;
  assert.equal(await readsPauses(), true);
});
