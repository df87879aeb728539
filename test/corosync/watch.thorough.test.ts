// Cases that cannot be triggered with a real corosync.
// @needs addon
// @instruments sanitizers
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "../../lab/until.ts";
import { now } from "../../src/runtime/clock.ts";
import { parseKnetLinks } from "../../src/state/cmap/cmap-stats.ts";
import { watchCorosync } from "../../src/corosync/watch.ts";
import { applyCorosyncEvent } from "../../src/state/quorum/apply.ts";
import { initialState } from "../../src/state/quorum/state.ts";
import { folderOf } from "../helpers/folder.ts";
import type { CorosyncEvent } from "../../src/state/quorum/corosync-event.ts";
import {
  CS_ERR_ACCESS,
  CS_ERR_LIBRARY,
  CS_ERR_NOT_EXIST,
  CS_ERR_TRY_AGAIN,
  CS_OK,
  nodeInfo,
  type Standin,
  startStandin,
} from "../native/standin.ts";
import { TIMEOUT_MS, watchArguments, type Watched, watched } from "./watched.ts";

const hangs = () => undefined;
const addonDirectory = resolve(process.env["ADDON_DIRECTORY"] ?? "native/build/Release");

function watch(standin: Standin): Watched {
  return watched(standin.start(watchArguments));
}

test("an unknown message does not end the connection, and the next one is handled", async () => {
  await using standin = await startStandin();
  const corosync = watch(standin);
  await corosync.next("poll");
  standin.send("unknown", "quorum 0 1 1 2 2", "unknown");
  await corosync.next("quorum", ({ quorate }) => !quorate);
  await corosync.next("poll");
  assert.ok(!corosync.all().some(({ kind }) => kind === "disconnected"));
});

test("without quorum, polls do not wait for a long poll interval, because a page can depend on them", async (t) => {
  await using standin = await startStandin();
  process.env["POLL_INTERVAL_MS"] = "3600000";
  t.after(() => delete process.env["POLL_INTERVAL_MS"]);
  const corosync = watch(standin);
  await corosync.next("poll");
  standin.answers["votequorum_getinfo"] = (nodeId) => nodeInfo(nodeId === "0" ? "1" : nodeId, { isQuorate: false });
  standin.send("quorum 0 1 1 2 2");
  await corosync.next("quorum", ({ quorate }) => !quorate);
  const first = await corosync.next("poll");
  const second = await corosync.next("poll");
  assert.ok(second.at.monotonicMs > first.at.monotonicMs);
});

test("a quorum loss is reported even if corosync freezes right after it, and shutdown does not wait for it", async () => {
  await using standin = await startStandin();
  const corosync = watch(standin);
  await corosync.next("poll");
  // One more poll is answered, because a poll that is already under way would otherwise hang before the callback.
  standin.answers["votequorum_getinfo"] = () => {
    standin.answers["votequorum_getinfo"] = hangs;
    standin.send("quorum 0 1 1 2 2");
    return nodeInfo("1");
  };
  await corosync.next("quorum", ({ quorate }) => !quorate);
  await corosync.next("timeout");
  await corosync.next("timeout");
  await corosync.close();
});

test("if the exporter hangs until its event queue overflows, it reconnects and counts the missed time as unobserved", async (t) => {
  await using standin = await startStandin();
  const hangFile = join(folderOf(t, { hang: "" }), "hang");
  const child = standin.start([...watchArguments, hangFile]);
  const corosync = watched(child);
  await corosync.next("poll");
  child.kill("SIGUSR2");
  await corosync.next("log", ({ message }) => message === "Hanging");
  standin.answers["votequorum_trackstart"] = () => {
    standin.send("nodelist 1 1", "quorum 1 1 1 2 2");
    return CS_OK;
  };
  // The thread has two connections.
  const finalized = () => standin.calls.filter((call) => call === "votequorum_finalize").length;
  const finalizedBefore = finalized();
  const filling = Array<string>(1_000).fill("quorum 1 1 1 2 1");
  standin.send("quorum 0 1 1 2 1", ...filling, "nodelist 1 1");
  await until("the thread has disconnected", () => finalized() >= finalizedBefore + 2);
  rmSync(hangFile);
  await corosync.next("log", ({ message }) => message.includes("missed events"));
  const connected = await corosync.next("connected");
  await corosync.next("poll");

  const events = corosync.all().filter((line) => line.kind !== "log");
  const stateAfter = (some: readonly CorosyncEvent[]) =>
    some.reduce(
      (state, event) => applyCorosyncEvent(state, event).state,
      initialState(now(), { freshForMs: Infinity, bootId: "boot" }),
    );
  const before = stateAfter(events.filter(({ at }) => at.monotonicMs < connected.at.monotonicMs));
  const { known, counters } = stateAfter(events);
  assert.equal(counters.quorumLost, 1);
  assert.ok(counters.unobservedMs > before.counters.unobservedMs);
  assert.deepEqual(known.members, [1]);
  await corosync.close();
});

test("after the exporter was paused, it waits a full timeout again before it reports that corosync hangs", async () => {
  await using standin = await startStandin();
  const child = standin.start(watchArguments);
  const corosync = watched(child);
  await corosync.next("poll");
  child.kill("SIGSTOP");
  standin.answers["votequorum_getinfo"] = hangs;
  await sleep(4 * TIMEOUT_MS);
  const resumedMs = now().monotonicMs;
  child.kill("SIGCONT");
  const { at } = await corosync.next("timeout", (each) => each.at.monotonicMs > resumedMs);
  assert.ok(at.monotonicMs - resumedMs > 0.9 * TIMEOUT_MS);
});

test("a poll that is answered while the exporter is paused keeps the time at which it was sent", async () => {
  await using standin = await startStandin();
  const { answers } = standin;
  const child = standin.start(watchArguments);
  const corosync = watched(child);
  await corosync.next("poll");
  const getinfo = answers["votequorum_getinfo"] ?? hangs;
  let stoppedMs = 0;
  answers["votequorum_getinfo"] = (nodeId) => {
    answers["votequorum_getinfo"] = hangs;
    child.kill("SIGSTOP");
    stoppedMs = now().monotonicMs;
    return getinfo(nodeId);
  };
  await until("the exporter has asked", () => stoppedMs > 0);
  // Until the answer is too old to be shown.
  await sleep(2 * TIMEOUT_MS);
  child.kill("SIGCONT");
  const { askedAt } = await corosync.next("poll", ({ at }) => at.monotonicMs > stoppedMs);
  assert.ok(askedAt.monotonicMs < stoppedMs);
});

test("every answer of a corosync that is slow is reported, with the time at which it came", async () => {
  await using standin = await startStandin();
  const { answers } = standin;
  const corosync = watch(standin);
  await corosync.next("poll");
  const getinfo = answers["votequorum_getinfo"] ?? hangs;
  const answeredMs: number[] = [];
  answers["votequorum_getinfo"] = (nodeId) => {
    // The stand-in cannot wait for a promise.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600);
    answeredMs.push(now().monotonicMs);
    if (answeredMs.length === 3) answers["votequorum_getinfo"] = getinfo;
    return getinfo(nodeId);
  };
  await until("three slow answers", () => answeredMs.length === 3);
  for (const ms of answeredMs) {
    await corosync.next("poll", ({ askedAt, at }) => askedAt.monotonicMs < ms && ms < at.monotonicMs);
  }
});

test("the first quorum callback is marked as provisional if it lists a member of the ring as not yet joined", async () => {
  await using standin = await startStandin();
  standin.answers["votequorum_trackstart"] = () => {
    standin.send("nodelist 1 1 2", "quorum 0 1 1 2 2", "quorum 0 1 1 2 2");
    return CS_OK;
  };
  const corosync = watch(standin);
  assert.equal((await corosync.next("quorum")).isProvisional, true);
  assert.equal((await corosync.next("quorum")).isProvisional, false);
});

test("the exit of corosync is reported before the connection is cleaned up", async () => {
  await using standin = await startStandin();
  const corosync = watch(standin);
  await corosync.next("poll");
  standin.answers["votequorum_finalize"] = hangs;
  standin.hangUp();
  await corosync.next("disconnected");
});

test("the exit of corosync is reported while the library still waits for the answer to a poll", async () => {
  await using standin = await startStandin();
  const { answers } = standin;
  const corosync = watch(standin);
  await corosync.next("poll");
  const getinfo = answers["votequorum_getinfo"] ?? hangs;
  answers["votequorum_getinfo"] = hangs;
  await corosync.next("timeout");
  standin.closeConnections();
  const { call, code } = await corosync.next("disconnected");
  assert.deepEqual([call, code], ["votequorum_getinfo", "CS_ERR_LIBRARY"]);

  answers["votequorum_getinfo"] = getinfo;
  standin.answerHanging(CS_ERR_LIBRARY);
  await corosync.next("poll");
});

test("a failed getinfo ends the connection, CS_ERR_TRY_AGAIN does not", async () => {
  await using standin = await startStandin();
  const { answers } = standin;
  const corosync = watch(standin);
  await corosync.next("poll");
  const getinfo = answers["votequorum_getinfo"] ?? hangs;
  const failures = [CS_ERR_TRY_AGAIN, CS_ERR_TRY_AGAIN, CS_ERR_LIBRARY];
  answers["votequorum_getinfo"] = (nodeId) => failures.shift() ?? getinfo(nodeId);
  const { call, code } = await corosync.next("disconnected");
  assert.deepEqual([call, code], ["votequorum_getinfo", "CS_ERR_LIBRARY"]);
  assert.deepEqual(failures, []);
  await corosync.next("poll");
  // Connections that are not closed use memory of corosync.
  assert.ok(standin.calls.includes("votequorum_finalize"));
});

test("a poll result that is newer than pending callbacks is dropped, so that a quorum loss is not counted twice", async () => {
  await using standin = await startStandin();
  const { answers } = standin;
  const corosync = watch(standin);
  await corosync.next("poll");
  const getinfo = answers["votequorum_getinfo"] ?? hangs;
  answers["votequorum_getinfo"] = () => {
    answers["votequorum_getinfo"] = getinfo;
    standin.send("unknown", "quorum 1 1 1 2 1", "quorum 0 1 1 2 2");
    return `${CS_OK} 1 1 1 2 2 1 2 0 0`;
  };
  await corosync.next("quorum", ({ quorate }) => !quorate);
  const polls = corosync.all().flatMap((line) => (line.kind === "poll" ? [line.nodes[0].flags] : []));
  assert.ok(!polls.includes(0));
});

test("other nodes are only queried after a change, because each query is recorded by corosync-blackbox", async () => {
  await using standin = await startStandin();
  const { answers, calls } = standin;
  const corosync = watch(standin);
  const asked = () => calls.filter((call) => call === "votequorum_getinfo 2").length;
  for (let poll = 0; poll < 3; poll += 1) await corosync.next("poll");
  assert.equal(asked(), 1);
  // A change of votes without a callback.
  const getinfo = answers["votequorum_getinfo"] ?? hangs;
  answers["votequorum_getinfo"] = (nodeId) => (nodeId === "0" ? `${CS_OK} 1 1 1 2 2 3 2 2 0` : getinfo(nodeId));
  await corosync.next("poll", ({ nodes }) => nodes[0].totalVotes === 3);
  assert.equal(asked(), 2);
  // A callback, because a node without votes leaves without a change of votes.
  standin.send("quorum 1 1 1 2 2");
  await corosync.next("quorum");
  await corosync.next("poll");
  assert.equal(asked(), 3);
});

test("a full event queue keeps its oldest 1,000 events, and stores identical answers to polls only once", async () => {
  await using standin = await startStandin();
  const child = standin.start([
    "--input-type=module",
    `--eval=
      import { createRequire } from "node:module";
      const addon = createRequire(import.meta.url)("${addonDirectory}/votequorum.node");
      const thread = addon.watch({ pollIntervalMs: 0, bootId: "" }, () => {});
      while (!thread.hasOverflowed()) await new Promise((resolve) => setTimeout(resolve, 10));
      for (const event of thread.take()) console.log(JSON.stringify(event));`,
  ]);
  await child.exited;
  const kinds = watched(child)
    .all()
    .map((line) => ("nodes" in line ? "poll with answers" : line.kind));
  assert.deepEqual(kinds, ["connected", "nodelist", "quorum", "poll with answers", ...Array<string>(996).fill("poll")]);
});

test("each connection error is logged once", async () => {
  await using standin = await startStandin();
  standin.answers["votequorum_initialize"] = () => CS_ERR_LIBRARY;
  const corosync = watch(standin);
  await corosync.next("disconnected");
  await corosync.next("disconnected");
  standin.answers["votequorum_initialize"] = () => CS_ERR_ACCESS;
  await corosync.next("disconnected", ({ code }) => code === "CS_ERR_ACCESS");
  const explained = corosync.all().flatMap((line) => (line.kind === "log" ? [line.message] : []));
  assert.equal(explained.length, 2);
});

test("connection attempts back off while corosync refuses access, because corosync logs each one", async () => {
  await using standin = await startStandin();
  standin.answers["votequorum_initialize"] = () => CS_ERR_ACCESS;
  const corosync = watch(standin);
  await until("a pause of 500 ms", () => {
    const [before, last] = corosync
      .all()
      .flatMap((line) => (line.kind === "disconnected" ? [line.at] : []))
      .slice(-2);
    return before && last && last.monotonicMs - before.monotonicMs >= 500;
  });
});

test("without libvotequorum the exporter runs, and the log names the package", async () => {
  const folder = mkdtempSync(join(tmpdir(), "addon-"));
  const addon = readFileSync("native/build/Release/votequorum.node", "latin1");
  const broken = addon.replace("libvotequorum.so.8", "libvotequorum.so.0");
  writeFileSync(join(folder, "votequorum.node"), broken, "latin1");
  const events: CorosyncEvent[] = [];
  const messages: unknown[] = [];
  const warn = (_: unknown, message?: string) => messages.push(message);
  const corosync = watchCorosync(
    { pollIntervalMs: 100, timeoutMs: 100, collectCmap: true, addonDirectory: folder, bootId: "" },
    { now, log: { debug: warn, info: warn, warn, error: warn }, apply: (each) => events.push(...each) },
  );
  await corosync.close();
  rmSync(folder, { recursive: true });
  const codes = events.map((event) => "code" in event && event.code);
  assert.deepEqual(codes, ["LIBRARY_MISSING"]);
  assert.match(messages.join(), /libvotequorum8/);
});

test("a sync that begins during a read of cmap stops it before the next key, and no key is lost or read twice", async () => {
  await using standin = await startStandin();
  const keys = Array.from({ length: 20 }, (_, index) => `key${index}`);
  const child = standin.start([
    "--input-type=module",
    `--eval=
      import { createRequire } from "node:module";
      const addon = createRequire(import.meta.url)("${addonDirectory}/cmap.node");
      const thread = addon.open(() => {
        for (const { values } of thread.take()) console.log(Object.keys(values).join());
      });
      for (const [signal, isPaused] of [["SIGUSR2", true], ["SIGHUP", false]])
        process.on(signal, () => { thread.setPaused(isPaused); console.log(signal); });
      thread.read("icmap", ${JSON.stringify(keys)});
      setInterval(() => {}, 1_000);`,
  ]);
  const value = `${CS_OK} ${CMAP_UINT8} 1`;
  standin.answers["cmap_get"] = (key) => (key === "key4" ? undefined : value);
  const asked = () => standin.calls.flatMap((call) => /^cmap_get (.*)/.exec(call)?.[1] ?? []);
  await until("the fifth key", () => asked().includes("key4"));
  child.kill("SIGUSR2");
  await until("the pause", () => child.lines.includes("SIGUSR2"));
  standin.answerHanging(value);
  await child.untilIdle();
  assert.deepEqual(asked(), keys.slice(0, 5));
  child.kill("SIGHUP");
  await until("all values", () => child.lines.includes(keys.join()));
  assert.deepEqual(asked(), keys);
});

test("names are read even without the stats map, invalid UTF-8 is replaced, and a node without a name gets its ID", async () => {
  await using standin = await startStandin();
  const cmap: Readonly<Record<string, readonly [type: number, Buffer]>> = {
    "totem.cluster_name": [CMAP_STRING, Buffer.from("\u{1f4a5}")],
    "nodelist.node.0.nodeid": [CMAP_UINT8, Buffer.from([1])],
    "nodelist.node.0.name": [CMAP_STRING, Buffer.from([0x61, 0xff, 0x62])],
    "nodelist.node.1.nodeid": [CMAP_UINT8, Buffer.from([2])],
    "nodelist.node.1.ring0_addr": [CMAP_STRING, Buffer.from("san-slave")],
  };
  Object.assign(standin.answers, {
    cmap_initialize_map: () => CS_ERR_NOT_EXIST,
    cmap_get(key: string) {
      const [type, bytes] = cmap[key] ?? [];
      return bytes === undefined ? CS_ERR_NOT_EXIST : [CS_OK, type, ...bytes].join(" ");
    },
  });
  const corosync = watch(standin);
  const { config, stats } = await corosync.next("cmap");
  assert.equal(config.clusterName, "\u{1f4a5}");
  const names = config.nodes.map(({ name }) => name);
  assert.deepEqual(names, ["a\ufffdb", "2"]);
  assert.equal(stats, undefined);
  await corosync.close();
});

test("a link that is down has no latency", () => {
  const config = {
    "runtime.votequorum.this_node_id": 1,
    "nodelist.node.1.nodeid": 2,
    "nodelist.node.1.ring0_addr": "node2",
  };
  const latencies = [1, 0].map((connected) => {
    const link = "stats.knet.node2.link0";
    const stats = { [`${link}.connected`]: connected, [`${link}.latency_ave`]: 250 };
    return parseKnetLinks(config, stats)[0]?.latencySeconds;
  });
  assert.deepEqual(latencies, [0.00025, undefined]);
});

const CMAP_UINT8 = 2;
const CMAP_STRING = 11;
