// What differs between versions of corosync, with the stand-in.
// @needs addon
// @instruments sanitizers
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { parseSamples } from "../../lab/samples.ts";
import { metricsOf } from "../helpers/metrics-of.ts";
import {
  type Answer,
  CS_ERR_NOT_EXIST,
  CS_ERR_NOT_SUPPORTED,
  CS_OK,
  type Standin,
  startStandin,
} from "../native/standin.ts";
import { at, healthy, run } from "../helpers/events.ts";
import { watchArguments, watched } from "./watched.ts";

const CMAP_UINT64 = 8;
const timers = { "runtime.config.totem.token": 1000, "runtime.config.totem.consensus": 1200 };

function totemCounters(prefix: string): Record<string, number> {
  return {
    [`${prefix}.mtt_rx_token`]: 180,
    [`${prefix}.orf_token_rx`]: 2 ** 33,
    [`${prefix}.operational_entered`]: 4,
    [`${prefix}.gather_entered`]: 5,
    [`${prefix}.operational_token_lost`]: 3,
  };
}

function serveCmap({ answers }: Standin, values: Readonly<Record<string, number>>): void {
  answers["cmap_get"] = (key) => {
    const value = values[key];
    if (value === undefined) return CS_ERR_NOT_EXIST;
    const bytes = new Uint8Array(BigUint64Array.of(BigInt(value)).buffer);
    return [CS_OK, CMAP_UINT64, ...bytes].join(" ");
  };
}

/** The functions of corosync's services that an addon links. */
function neededFunctions(addon: string): readonly string[] {
  const needed = execFileSync("nm", ["--dynamic", "--undefined-only", `native/build/Release/${addon}.node`], {
    encoding: "utf8",
  });
  return needed.match(/\b(?:cmap|corosync_cfg|cpg|quorum|sam|votequorum)_\w+/g) ?? [];
}

test("the addon loads with the libcmap of corosync 2, which lacks cmap_initialize_map", () => {
  assert.ok(!neededFunctions("cmap").includes("cmap_initialize_map"));
});

test("the addon cannot iterate over cmap, which can crash corosync, nor change or track it", () => {
  assert.deepEqual(neededFunctions("cmap"), ["cmap_fd_get", "cmap_finalize", "cmap_get", "cmap_initialize"]);
});

test("no addon can change votes or act as a quorum device", () => {
  const reading = ["dispatch", "fd_get", "finalize", "getinfo", "initialize", "trackstart"];
  assert.deepEqual(
    neededFunctions("votequorum"),
    reading.map((name) => `votequorum_${name}`),
  );
  assert.deepEqual(neededFunctions("process"), []);
});

for (const totem of ["stats.srp", "runtime.totem.pg.mrp.srp"]) {
  test(`a sync that votequorum has not announced is detected from ${totem}, and cmap is not queried until it ends`, async () => {
    await using standin = await startStandin();
    const values: Record<string, number> = { ...timers, ...totemCounters(totem) };
    serveCmap(standin, values);
    const corosync = watched(standin.start(watchArguments));
    const { at: endedAt } = await corosync.next("quorum");
    // The counters of corosync 2 lag behind.
    await corosync.next("poll", ({ at }) => at.monotonicMs > endedAt.monotonicMs + 2_000);
    await corosync.next("cmap");
    values[`${totem}.operational_entered`] = 5;
    await corosync.next("cmap-timeout");
    const requests = () => standin.calls.filter((call) => call.startsWith("cmap")).length;
    const before = requests();
    for (let poll = 0; poll < 10; poll += 1) await corosync.next("poll");
    assert.equal(requests(), before);
    standin.send("quorum 1 1 1 2 1");
    await corosync.next("token", ({ sample }) => sample.memberships === 5);
    await corosync.close();
  });
}

test("with corosync 2, the stats map is never opened, and the metrics that it cannot provide are absent", async () => {
  await using standin = await startStandin();
  serveCmap(standin, {
    ...timers,
    ...totemCounters("runtime.totem.pg.mrp.srp"),
    "runtime.totem.pg.mrp.rrp.0.faulty": 0,
    "runtime.totem.pg.mrp.rrp.1.faulty": 1,
  });
  const corosync = watched(standin.start(watchArguments));
  const read = await corosync.next("cmap");
  const token = await corosync.next("token");
  await corosync.close();
  assert.ok(!standin.calls.some((call) => call.startsWith("cmap_initialize_map")));
  assert.equal(read.config.transport, "udp");

  const { state } = run(
    [
      { ...read, at: at(1000) },
      { ...token, at: at(1000) },
    ],
    healthy,
  );
  const scrape = parseSamples(await metricsOf(() => state, 1000).render());
  assert.equal(scrape.value("corosync_totem_token_losses_total"), 3);
  assert.deepEqual(
    scrape.all("corosync_rrp_ring_faulty").map(({ value }) => value),
    [0, 1],
  );
  assert.deepEqual(
    scrape.samples.filter(({ name }) => /knet|gap|pauses|corosync_reload/.test(name)),
    [],
  );
});

test("the exporter measures the token's age itself, and ignores corosync's value, which is wrong after 50 days of uptime", async () => {
  await using standin = await startStandin();
  const values: Record<string, number> = {
    ...timers,
    ...totemCounters("stats.srp"),
    "stats.srp.time_since_token_last_received": 2 ** 32 + 100,
  };
  serveCmap(standin, values);
  const corosync = watched(standin.start(watchArguments));
  const first = await corosync.next("token");
  assert.equal(first.sample.awayMs, 0);
  const stalled = await corosync.next("token", ({ sample }) => sample.awayMs > 500);
  assert.deepEqual(stalled.sample.seenAt, first.at);
  assert.ok(stalled.sample.awayMs <= stalled.at.monotonicMs - first.at.monotonicMs);
  values["stats.srp.orf_token_rx"] = 2 ** 33 + 1;
  await corosync.next("token", ({ sample }) => sample.hasArrived);
  await corosync.close();
});

interface UnusableCorosync {
  readonly title: string;
  readonly answers: (standin: Standin) => Readonly<Record<string, Answer>>;
  readonly reason: RegExp;
}

const unusableCorosyncs: readonly UnusableCorosync[] = [
  ...["initialize", "trackstart", "getinfo"].map((call) => ({
    title: `does not support votequorum_${call}`,
    answers: () => ({ [`votequorum_${call}`]: () => CS_ERR_NOT_SUPPORTED }),
    reason: new RegExp(`does not support votequorum_${call}`),
  })),
  {
    title: "does not take node 0 for the local node",
    answers: () => ({ votequorum_getinfo: () => `${CS_OK} 0 1 1 2 2 2 2 2 0` }),
    reason: /does not support votequorum_getinfo/,
  },
  {
    title: "sends a message that its library never gets past",
    answers: ({ send }) => ({
      votequorum_trackstart() {
        send("unreadable");
        return CS_OK;
      },
    }),
    reason: /votequorum_dispatch failed with CS_ERR_TOO_BIG/,
  },
];

for (const { title, answers, reason } of unusableCorosyncs) {
  test(`a corosync that ${title} gives votequorum_up 0 and one log line`, async () => {
    await using standin = await startStandin();
    Object.assign(standin.answers, answers(standin));
    const corosync = watched(standin.start(watchArguments));
    for (let attempt = 0; attempt < 3; attempt += 1) await corosync.next("disconnected");
    await corosync.close();

    const lines = corosync.all();
    const [logged, ...others] = lines.filter((line) => line.kind === "log");
    assert.match(logged?.message ?? "", reason);
    assert.deepEqual(others, []);
    const events = lines.filter((line) => line.kind !== "log").map((event) => ({ ...event, at: at(1000) }));
    for (let count = 1; count <= events.length; count += 1) {
      const { state, changes } = run(events.slice(0, count));
      const metrics = await metricsOf(() => state, 1000).render();
      assert.equal(parseSamples(metrics).value("votequorum_up"), 0);
      // Each change is a line of the log and of the journal.
      assert.ok(changes.length <= 1);
    }
  });
}
