// A year in simulated time, with the real store and journal files. The spare link of node1 flaps throughout. Each month
// node1 is cut off, and reboots two weeks later. Every other month it is fenced too, and boots with a slow disk.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { type Journal, openJournal } from "../../src/journal/journal.ts";
import { type Persistence, startPersistence } from "../../src/service/persistence.ts";
import { wereOldestEventsEvicted } from "../../src/state/history/eviction.ts";
import { type CorosyncEvent, DEAD, MEMBER, type NodeInfo } from "../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../src/state/quorum/flags.ts";
import { initialState } from "../../src/state/quorum/state.ts";
import { createStore, type Store } from "../../src/state/store.ts";
import { findPageIncidents } from "../../src/service/pages/incidents.ts";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { at, cmap, config, connected, disconnected, nodelist, quorum } from "../helpers/events.ts";
import { faultLines } from "../helpers/journals.ts";

const MIB = 1024 * 1024;
const HOUR_MS = 3_600_000;
const MONTH_MS = 30 * 24 * HOUR_MS;

interface Exporter {
  readonly nodeId: number;
  readonly journal: Journal;
  readonly store: Store;
  readonly persistence: Persistence;
  readonly end: (how: "stop" | "power-off") => Promise<void>;
}

interface World {
  readonly nodeIds: readonly number[];
  readonly folder: string;
  nowMs: number;
  /** Between node1 and all others. */
  linksDown: readonly number[];
  isApart: boolean;
}

for (const { nodes, flapEveryMs } of [
  { nodes: 3, flapEveryMs: 1.5 * HOUR_MS },
  { nodes: 32, flapEveryMs: 6 * HOUR_MS },
]) {
  test(`${nodes} nodes: after a year with a flapping link, the counters are exact and why finds all twelve quorum losses`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), "journal-"));
    t.after(() => rmSync(folder, { recursive: true }));
    const nodeIds = Array.from({ length: nodes }, (_, index) => index + 1);
    const world: World = { nodeIds, folder, nowMs: 0, linksDown: [], isApart: false };
    const heapBefore = usedHeap();
    // The other nodes would record the same as these two.
    const witnesses = [await boot(world, 2), await boot(world, 3)];
    let node1 = await boot(world, 1);
    const all = () => [node1, ...witnesses];
    const lostAtMs: number[] = [];

    function setLinks(linksDown: readonly number[], seenBy = all()): void {
      for (const each of seenBy) each.store.apply(reading(world, each.nodeId));
      world.nowMs += 4_000;
      world.linksDown = linksDown;
      for (const each of seenBy) each.store.apply(reading(world, each.nodeId));
    }
    function setApart(isApart: boolean, seenBy = all()): void {
      world.nowMs += 1_000;
      world.isApart = isApart;
      for (const each of seenBy) each.store.apply(newMembership(world, each.nodeId));
    }
    function rejoin(): void {
      setLinks([]);
      setApart(false);
    }
    async function flapUntil(endMs: number): Promise<void> {
      for (world.nowMs += HOUR_MS; world.nowMs < endMs - HOUR_MS; world.nowMs += flapEveryMs) {
        setLinks([1]);
        setLinks([]);
      }
      world.nowMs = endMs;
      for (const { journal, persistence, nodeId } of all()) {
        await journal.flushed();
        persistence.refresh();
        await journal.flushed();
        const events = journal.events();
        assert.ok(events.length <= 10_000);
        assert.ok(statSync(join(folder, `${nodeId}`)).size < JSON.stringify(events).length + MIB);
      }
    }

    for (let month = 0; month < 12; month += 1) {
      await flapUntil((month + 0.25) * MONTH_MS);
      setLinks([0, 1]);
      setApart(true);
      lostAtMs.push(at(world.nowMs).realtimeMs);
      world.nowMs += 60_000;
      if (month % 2 === 1) {
        await node1.end("power-off");
        world.nowMs += 120_000;
        node1 = await boot(world, 1, "slow");
      }
      rejoin();

      await flapUntil((month + 0.75) * MONTH_MS);
      setApart(true, witnesses);
      await node1.end("stop");
      setLinks([0, 1], witnesses);
      world.nowMs += 120_000;
      node1 = await boot(world, 1);
      rejoin();
    }
    await flapUntil(365 * 24 * HOUR_MS);

    const { counters } = node1.store.state();
    assert.deepEqual([counters.quorumLost, counters.quorumGained], [12, 24]);
    assert.deepEqual(counters.nodes[nodes], { leaves: 12, joins: 24 });
    assert.equal(counters.lastResetMs, Number(lostAtMs.at(-1)) + 60_000);
    for (const { store } of witnesses) {
      assert.equal(store.state().counters.quorumLost, 0);
      assert.deepEqual(store.state().counters.nodes, { 1: { leaves: 24, joins: 24 } });
    }
    const heapBytes = (usedHeap() - heapBefore) / all().length;
    t.diagnostic(`heap ${Math.round(heapBytes)} bytes, file ${statSync(join(folder, "1")).size} bytes`);
    assert.ok(heapBytes < 8 * MIB);

    const incidents = findIncidents({
      nodeIds,
      records: new Map(
        all().map(({ nodeId, journal }) => [
          nodeId,
          {
            journal: journal.knownEvents(),
            isTruncated: wereOldestEventsEvicted(journal.events()),
            clockOffsetMs: 0,
            view: undefined,
          },
        ]),
      ),
      totem: undefined,
      isTwoNode: false,
      nowMs: at(world.nowMs).realtimeMs,
    });
    const losses = incidents.filter(({ quorumLost }) => quorumLost.length > 0);
    assert.deepEqual(
      losses.map(({ startMs, quorumLost }) => [startMs, quorumLost]),
      lostAtMs.map((ms) => [ms, [1]]),
    );
    assert.deepEqual(
      faultLines(incidents).filter((line) => !line.startsWith("link: n1")),
      lostAtMs.flatMap((_, month) => [month % 2 === 1 ? "isolated: n1, reset: n1" : "isolated: n1", "shut-down: n1"]),
    );
    const onPage = await findPageIncidents(node1.store.state(), node1.journal.knownEvents());
    assert.ok(onPage.some(({ startMs }) => startMs === lostAtMs.at(-1)));
    for (const each of all()) await each.end("stop");
  });
}

/** With a slow disk it resolves before the journal has been read. */
async function boot(world: World, nodeId: number, disk?: "slow"): Promise<Exporter> {
  const now = () => at(world.nowMs);
  const bootId = String(world.nowMs);
  const ignore = () => undefined;
  const log = { debug: ignore, info: ignore, warn: ignore, error: ignore };
  const journal = openJournal({ path: join(world.folder, `${nodeId}`) }, { log, now, lock: () => true });
  // Polls are left out while nothing happens.
  const store = createStore(initialState(now(), { freshForMs: MONTH_MS, bootId }));
  let isStopping = false;
  const persistence = startPersistence({
    journal,
    store,
    parts: { saved: () => ({}), restore: ignore },
    now,
    isStopping: () => isStopping,
  });
  if (disk === "slow") store.stopWaiting();
  else await journal.restored;
  store.apply([{ ...connected(world.nowMs, bootId), hasPidFile: true }, ...newMembership(world, nodeId)]);
  return {
    nodeId,
    journal,
    store,
    persistence,
    async end(how) {
      isStopping = how === "stop";
      if (isStopping) store.apply([{ ...disconnected(world.nowMs), hasPidFile: false }]);
      persistence.refresh();
      await journal.flushed();
      await journal.close();
    },
  };
}

function membersSeenBy({ nodeIds, isApart }: World, ownId: number): readonly number[] {
  return nodeIds.filter((id) => !isApart || (id === 1) === (ownId === 1));
}

function newMembership(world: World, ownId: number): readonly CorosyncEvent[] {
  const members = membersSeenBy(world, ownId);
  return [nodelist(world.nowMs, members), quorum(world.nowMs, members.length > 1), ...reading(world, ownId)];
}

/** A poll and a read of cmap. */
function reading(world: World, ownId: number): readonly CorosyncEvent[] {
  const { nodeIds, nowMs, linksDown } = world;
  const members = membersSeenBy(world, ownId);
  const peers = nodeIds.filter((id) => id !== ownId);
  const info = (nodeId: number): NodeInfo => ({
    nodeId,
    state: members.includes(nodeId) ? MEMBER : DEAD,
    votes: 1,
    expectedVotes: nodeIds.length,
    flags: members.length > 1 ? flagBits.quorate : 0,
    qdeviceVotes: 0,
    highestExpected: nodeIds.length,
    totalVotes: members.length,
    quorum: Math.floor(nodeIds.length / 2) + 1,
  });
  const { stats } = cmap(nowMs);
  const template = stats?.links[0];
  assert.ok(stats && template);
  const links = (ownId === 1 ? peers : [1]).flatMap((nodeId) =>
    [0, 1].map((link) => ({ ...template, nodeId, link, connected: !linksDown.includes(link) })),
  );
  return [
    { kind: "poll", at: at(nowMs), askedAt: at(nowMs), nodes: [info(ownId), ...peers.map(info)] },
    {
      kind: "cmap",
      at: at(nowMs),
      config: { ...config(nodeIds), ownNodeId: ownId, transport: "knet", links: [0, 1] },
      stats: { ...stats, links },
    },
  ];
}

function usedHeap(): number {
  setFlagsFromString("--expose-gc");
  runInNewContext("gc()");
  return process.memoryUsage().heapUsed;
}
