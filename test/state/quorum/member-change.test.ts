// Membership that is stuck, while corosync reports quorum.
import assert from "node:assert/strict";
import { test } from "node:test";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { quorumSummaryText } from "../../../src/state/health/explain.ts";
import type { State } from "../../../src/state/quorum/state.ts";
import { lateTokensInLastHour } from "../../../src/state/ring/token-gaps.ts";
import {
  at,
  cmap,
  config,
  healthy,
  nodelist,
  poll,
  quorum,
  run,
  tokenArrived,
  tokenAway,
} from "../../helpers/events.ts";

const members = [1, 2, 3];

/** A read of cmap after totem has begun to gather members so often. */
function gathered(ms: number, gathers: number, lagMs = 0, consensusTimeouts = 0): CorosyncEvent {
  const read = cmap(ms);
  const stats = read.stats && { ...read.stats, lagMs, totem: { ...read.stats.totem, gathers, consensusTimeouts } };
  return { ...read, stats };
}

/** Polls each second and reads cmap each 5 s, between `fromMs` and `toMs`. */
function watched(
  state: State,
  [fromMs, toMs]: readonly [number, number],
  eventsAt: (ms: number) => readonly CorosyncEvent[],
): State {
  let next = state;
  for (let ms = fromMs; ms < toMs; ms += 1000) {
    next = run([...eventsAt(ms), poll(ms, members)], next).state;
  }
  return next;
}

function blockedSinceMs(state: State, ms: number): number | undefined {
  return currentQuorumState(state, at(ms))?.blockedSince?.monotonicMs;
}

test("a sync that lasts over 10 s is reported as blocking services, although corosync reports quorum", () => {
  const begun = run([nodelist(2000, members)], healthy).state;
  const short = watched(begun, [3000, 12_000], () => []);
  assert.equal(blockedSinceMs(short, 12_000), undefined);
  const running = watched(begun, [3000, 60_000], () => []);
  const shown = currentQuorumState(running, at(60_000));
  assert.equal(shown?.blockedSince?.monotonicMs, 2000);
  assert.match(quorumSummaryText(shown), /^quorate, but services are blocked/);
  const ended = run([quorum(60_000, true)], running).state;
  const later = watched(ended, [60_000, 75_000], () => []);
  assert.equal(blockedSinceMs(later, 75_000), undefined);
});

test("after a long hang of corosync, membership is stuck only if the sync still runs, and a short hang changes nothing", () => {
  const running = watched(run([nodelist(2000, members)], healthy).state, [3000, 62_000], () => []);
  const ended = run([quorum(62_000, true), poll(62_000, members)], running).state;
  const blockedSinceAfterHang = (state: State, untilMs: number) => {
    const hang: readonly CorosyncEvent[] = [
      { kind: "cmap-timeout", at: at(64_000) },
      { kind: "timeout", at: at(65_000) },
    ];
    return blockedSinceMs(run([...hang, poll(untilMs, members)], state).state, untilMs);
  };
  assert.equal(blockedSinceAfterHang(ended, 900_000), undefined);
  assert.equal(blockedSinceAfterHang(running, 900_000), 900_000);
  assert.equal(blockedSinceAfterHang(running, 70_000), 2000);
});

test("too few votes during a sync are shown as undecided quorum, but not yet counted as a quorum loss", () => {
  const { state } = run([nodelist(2000, [1]), poll(2500, [1])], healthy);
  const shown = currentQuorumState(state, at(2500)) ?? assert.fail();
  assert.match(quorumSummaryText(shown), /^quorum is undecided and services are blocked/);
  assert.equal(state.counters.quorumLost, 0);
});

test("a lost token stays lost while cmap does not answer", () => {
  const token = { ...healthy.token, loss: { seenAt: at(1000), gapMs: 3000 } };
  const timers = { tokenTimeoutSeconds: 3, consensusTimeoutSeconds: 3.6 };
  const state = { ...healthy, token, config: { ...config(members), ...timers }, isCmapSilent: true };
  assert.equal(currentQuorumState(state, at(1500))?.token?.state, "lost");
});

test("endless membership changes are reported as stuck membership, although corosync sends no callback", () => {
  // Nodes 1 and 3 cannot reach each other, as measured: a change each 5 s, and once in a while a sync that ends.
  const state = watched(run([gathered(1500, 1)], healthy).state, [2000, 50_000], (ms) => [
    ...(ms === 20_000 ? [quorum(ms - 1, true)] : []),
    ...(ms % 5000 === 0 ? [gathered(ms, ms / 1000)] : []),
  ]);
  assert.equal(blockedSinceMs(state, 50_000), 5000);
});

test("a cmap timeout while votequorum answers is shown as a sync, and as stuck membership if it lasts", () => {
  const silent = run([{ kind: "cmap-timeout", at: at(2000) }], healthy).state;
  assert.equal(currentQuorumState(silent, at(2000))?.isSyncing, true);
  const blocked = watched(silent, [2000, 40_000], () => []);
  assert.equal(blockedSinceMs(blocked, 40_000), 2000);
  const answered = watched(blocked, [40_000, 55_000], (ms) => [cmap(ms)]);
  assert.equal(blockedSinceMs(answered, 55_000), undefined);
});

test("endless membership changes count as one, even if cmap answers between them", () => {
  const silent = { kind: "cmap-timeout" } as const;
  // As measured: cmap answers at the end of a sync. The next read of it follows after 5 s, and fails after another 2 s.
  const state = watched(healthy, [2000, 50_000], (ms) => [
    ...(ms === 24_000 ? [quorum(ms - 2, true), cmap(ms - 1)] : []),
    ...(ms === 4000 || ms === 31_000 ? [{ ...silent, at: at(ms) }] : []),
  ]);
  assert.equal(blockedSinceMs(state, 50_000), 4000);
});

test("with a quorum device, a sync is reported as stuck only after the device's sync_timeout", () => {
  const read = cmap(1500);
  const withDevice = (timeout?: number): CorosyncEvent => ({
    ...read,
    config: { ...config(members), hasQdevice: true, quorum: timeout ? { "quorum.device.sync_timeout": timeout } : {} },
  });
  const after = (ms: number, event: CorosyncEvent) => {
    const begun = [event, nodelist(2000, members)];
    const state = run(begun, healthy).state;
    return blockedSinceMs(
      watched(state, [2000, ms], () => []),
      ms,
    );
  };
  assert.equal(after(34_000, withDevice()), undefined);
  assert.equal(after(45_000, withDevice()), 2000);
  assert.equal(after(45_000, withDevice(60_000)), undefined);
});

test("short membership changes every 4 s are not reported as stuck membership", () => {
  const state = watched(healthy, [2000, 120_000], (ms) =>
    ms % 4000 === 0 ? [nodelist(ms, members), quorum(ms + 10, true), gathered(ms + 20, ms / 1000)] : [],
  );
  assert.equal(blockedSinceMs(state, 120_000), undefined);
});

test("clearing corosync's statistics is not mistaken for a stuck membership change", () => {
  const state = watched(healthy, [2000, 60_000], (ms) => (ms % 5000 === 0 ? [gathered(ms, ms < 15_000 ? 7 : 0)] : []));
  assert.equal(blockedSinceMs(state, 60_000), undefined);
});

test("a gather counter that rises only after the membership change, as in corosync 2, is not reported as stuck membership", () => {
  const ended = run([nodelist(1500, members), quorum(1510, true), gathered(1520, 1, 2000)], healthy).state;
  const state = watched(ended, [2000, 60_000], (ms) => (ms % 5000 === 0 ? [gathered(ms, 2, 2000)] : []));
  assert.equal(blockedSinceMs(state, 60_000), undefined);
});

test("after a poll has shown a member leaving, a later cmap read does not clear isSyncing", () => {
  const { state } = run(
    [
      gathered(1500, 5),
      nodelist(2000, members),
      quorum(2000, true),
      poll(2000, members),
      poll(3000, members),
      poll(4000, [1, 2]),
      gathered(4500, 7),
      poll(5000, [1, 2]),
    ],
    healthy,
  );
  assert.equal(currentQuorumState(state, at(5000))?.isSyncing, true);
});

/**
 * Plays one character in each second: "g" while totem gathers members, and "." while the token circulates. "T" is a "."
 * right after a consensus timeout. Returns the last state, and the seconds in which membership counts as stuck.
 */
function played(pattern: string, isNodeFlapping = false): { readonly state: State; readonly stuck: readonly number[] } {
  let { state } = run([cmap(1500), tokenArrived(1600, 1500)], healthy);
  let memberships = 1;
  let timeouts = 0;
  let seenMs = 1600;
  const stuck = Array.from(pattern).flatMap((sign, second) => {
    const ms = 2000 + second * 1000;
    const hasFormed = sign !== "g" && pattern[second - 1] === "g";
    if (sign === "T") timeouts += 1;
    if (hasFormed) memberships += 1;
    const counts = { memberships, gathers: memberships + Number(sign === "g") };
    const present = isNodeFlapping && memberships % 2 === 0 ? [1, 2] : members;
    const events = [
      ...(hasFormed ? [nodelist(ms, present), quorum(ms, true)] : []),
      sign === "g" ? tokenAway(ms, seenMs, counts) : tokenArrived(ms, seenMs, counts),
      ...(hasFormed || second % 5 === 3 ? [gathered(ms + 1, counts.gathers, 0, timeouts)] : []),
      poll(ms + 2, present),
    ];
    if (sign !== "g") seenMs = ms;
    ({ state } = run(events, state));
    return blockedSinceMs(state, ms + 2) === undefined ? [] : second;
  });
  return { state, stuck };
}

test("a membership that forms anew every 10 s is stuck within a minute, and without a break until that ends", () => {
  // These times were measured beside a node with an old node list.
  const { stuck } = played("gggggg....".repeat(12) + ".".repeat(30));
  for (let second = 50; second < 120; second += 1) assert.ok(stuck.includes(second), `at ${second} s`);
  assert.ok(!stuck.includes(140), "still stuck 20 s after the end");
});

test("a flapping node is not reported as stuck membership, even if it rejoins slowly or one change takes long", () => {
  assert.deepEqual(played("ggggg....gggg.......".repeat(15), true).stuck, []);
  assert.deepEqual(played("g".repeat(12) + "..........gggg".repeat(15), true).stuck, []);
});

test("stuck membership does not come and go when the pauses between the changes get longer", () => {
  const { stuck } = played("g".repeat(30) + "........gggg".repeat(10));
  for (let second = 30; second < 150; second += 1) assert.ok(stuck.includes(second), `at ${second} s`);
});

test("the stalls of a stuck membership leave no warning of a late token behind, but a later stall does", () => {
  const lateTokensAfter = (pattern: string) =>
    lateTokensInLastHour(played(pattern).state.tokenGaps, at(200_000))?.count;
  const repaired = "gggggg....".repeat(8) + ".".repeat(30);
  assert.equal(lateTokensAfter(repaired), undefined);
  assert.equal(lateTokensAfter(`${repaired}gggggg....`), 1);
});

test("short rounds are stuck only if each ends with a consensus timeout and the same members", () => {
  // These times were measured on a member with an old node list, while the node that it lacks tried to join.
  const attempts = "gggT....".repeat(10);
  assert.ok(played(attempts).stuck.includes(40), "not stuck after 40 s");
  assert.deepEqual(played(attempts, true).stuck, []);
  assert.deepEqual(played(`gggT....${"ggg.....".repeat(10)}`).stuck, []);
  assert.deepEqual(played("gggT..........".repeat(10)).stuck, []);
});

test("a node that has long tried to join is not stuck once it has joined and has quorum", () => {
  const polls = Array.from({ length: 40 }, (_, second) => poll(3000 + second * 1000, [1]));
  const trying = run([nodelist(2000, [1]), quorum(2000, false), nodelist(2500, [1]), ...polls], healthy).state;
  assert.notEqual(blockedSinceMs(trying, 42_000), undefined);
  const joined = run([nodelist(43_000, members), quorum(43_000, true), poll(43_000, members)], trying).state;
  assert.equal(blockedSinceMs(joined, 43_000), undefined);
});
