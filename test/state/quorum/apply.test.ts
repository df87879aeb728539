// Which events are changes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { currentQuorumState, unobservedMs } from "../../../src/state/quorum/current.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { ownClusterAndNodeName } from "../../../src/state/quorum/names.ts";
import { resumeFromSavedState, type SavedState } from "../../../src/state/quorum/state.ts";
import {
  at,
  cmap,
  config,
  connected,
  disconnected,
  healthy,
  kinds,
  membership,
  nodelist,
  poll,
  quorum,
  restarted,
  run,
  saved,
  started,
} from "../../helpers/events.ts";

test("booting is not a quorum loss, but its time without quorum is counted", () => {
  const { state, changes } = run([
    disconnected(500),
    connected(1000),
    ...membership(1000, [1]),
    poll(2000, [1]),
    ...membership(2500, [1, 2]),
  ]);
  assert.deepEqual(kinds(changes), ["observation-started", "node-joined", "quorum-gained", "total-votes-changed"]);
  assert.equal(state.counters.quorumLost, 0);
  assert.equal(state.counters.inquorateMs, 1500);
});

test("a restart of corosync is not a quorum loss", () => {
  const { state, changes } = run(
    [disconnected(2000), connected(5000, "boot/2"), ...membership(5000, [1]), ...membership(6000, [1, 2, 3])],
    healthy,
  );
  assert.equal(state.counters.quorumLost, 0);
  assert.ok(!kinds(changes).includes("node-left"));
});

test("a node that leaves without a callback is reported, and one that joins is not reported as leaving", () => {
  const { state, changes } = run([poll(2000, [1, 2, 3]), poll(3000, [1, 2]), poll(4000, [1, 2])], healthy);
  assert.deepEqual(kinds(changes), ["total-votes-changed", "node-left"]);
  // Until its votes are known, a node that joins is still dead in polls.
  const back = [nodelist(5000, [1, 2, 3]), poll(5010, [1, 2])];
  const joined = run([...back, poll(6000, [1, 2, 3])], state);
  assert.deepEqual(kinds(joined.changes), ["node-joined", "total-votes-changed"]);
});

test("a quorum loss that is over before the next poll is counted", () => {
  const { state, changes } = run([quorum(1500, false), quorum(1600, true), poll(1600, [1, 2, 3])], healthy);
  assert.deepEqual(changes, [
    { kind: "quorum-lost", at: at(1500) },
    { kind: "quorum-gained", at: at(1600) },
  ]);
  assert.equal(state.counters.lastQuorumLossMs, at(1500).realtimeMs);
  assert.equal(state.counters.inquorateMs, 100);
});

test("a quorum loss that was not observed directly has the time of the last observation", () => {
  const away = [
    run([disconnected(1200)], healthy).state,
    run([{ kind: "timeout", at: at(4100) }], healthy).state,
    restarted(healthy, 8000),
  ];
  for (const state of away) {
    const { changes } = run([connected(9000), quorum(9000, false), poll(9000, [1])], state);
    const losses = changes.filter(({ kind }) => kind === "quorum-lost");
    const times = losses.map((loss) => [loss.since, loss.at]);
    assert.deepEqual(
      times.map((pair) => pair.map((time) => time?.realtimeMs)),
      [[at(1000).realtimeMs, at(9000).realtimeMs]],
    );
  }
});

test("callbacks that repeat the same members and quorum state record no changes", () => {
  const again = [...membership(1500, [1, 2, 3]), ...membership(1600, [1, 2, 3])];
  assert.deepEqual(run(again, healthy).changes, []);
});

test("changes of votes and of the quorum device's vote are recorded from polls, without a callback", () => {
  const votes = { votes: 3, expectedVotes: 5, totalVotes: 5 };
  const { quorate, qdevice_registered, qdevice_cast_vote } = flagBits;
  const voting = quorate | qdevice_registered | qdevice_cast_vote;
  const members = [1, 2, 3];
  const { changes } = run(
    [
      poll(2000, members, votes),
      poll(3000, members, { ...votes, flags: voting }),
      poll(4000, members, { ...votes, flags: quorate | qdevice_cast_vote }),
    ],
    healthy,
  );
  assert.deepEqual(changes, [
    { kind: "expected-votes-changed", from: 3, to: 5, at: at(2000) },
    { kind: "total-votes-changed", from: 3, to: 5, at: at(2000) },
    { kind: "qdevice-vote-gained", at: at(3000) },
    { kind: "qdevice-vote-lost", at: at(4000) },
  ]);
});

test("nodes leave and join with the node list callback, even if getinfo still has the old votes", () => {
  const { changes } = run(
    [
      cmap(1100),
      nodelist(1200, [1, 2]),
      poll(1300, [1, 2, 3]),
      quorum(1400, true),
      poll(1400, [1, 2]),
      nodelist(1500, [1, 2, 3]),
    ],
    healthy,
  );
  const node3 = { nodeId: 3, nodeName: "node3" };
  assert.deepEqual(changes, [
    { kind: "node-left", ...node3, at: at(1200) },
    { kind: "total-votes-changed", from: 3, to: 2, at: at(1400) },
    { kind: "node-joined", ...node3, at: at(1500) },
  ]);
});

test("a sync lasts from the node list callback to the quorum callback, and connecting does not start one", () => {
  const isSyncing = (...events: Parameters<typeof run>[0]) =>
    currentQuorumState(run(events, healthy).state, at(3000))?.isSyncing;
  const begun = nodelist(1500, [1, 2]);
  assert.equal(isSyncing(begun), true);
  assert.equal(isSyncing(begun, poll(1600, [1, 2, 3])), true);
  assert.equal(isSyncing(begun, quorum(1700, true)), false);
  const again = [disconnected(1600), connected(1700), nodelist(1700, [1, 2])];
  assert.equal(isSyncing(begun, ...again, poll(1700, [1, 2])), false);
});

test("a hang of corosync, its exit and its return are each reported once", () => {
  const { state, changes } = run(
    [
      { kind: "timeout", at: at(4100) },
      disconnected(5000),
      disconnected(6000),
      connected(7000),
      poll(7000, [1, 2, 3]),
      poll(8000, [1, 2, 3]),
    ],
    healthy,
  );
  assert.deepEqual(kinds(changes), ["corosync-lost", "corosync-lost", "corosync-back", "observation-started"]);
  assert.deepEqual(state.connectionErrors, { CS_ERR_LIBRARY: 2 });
  assert.equal(state.counters.unobservedMs, 1000 + 6000);
});

test("there is no current state unless a poll was answered in time", () => {
  const isShown = (events: Parameters<typeof run>[0], ms: number) =>
    currentQuorumState(run(events, healthy).state, at(ms)) !== undefined;
  assert.ok(isShown([], 4000));
  assert.ok(!isShown([], 4001));
  assert.ok(!isShown([quorum(3900, true)], 4001));
  assert.ok(!isShown([disconnected(1001)], 1001));
  assert.ok(!isShown([{ kind: "timeout", at: at(1001) }], 1001));
  assert.ok(!isShown([connected(1001), quorum(1001, true)], 1001));
  assert.equal(currentQuorumState(restarted(healthy, 1001), at(1001)), undefined);
  assert.equal(unobservedMs(healthy, at(4000)), 1000);
  assert.equal(unobservedMs(healthy, at(4001)), 1000 + 3001);
});

test("the node-left event has the node's name even if the node was already removed from corosync.conf", () => {
  const { changes } = run([cmap(1100), { ...cmap(1200), config: config([1, 2]) }, nodelist(1300, [1, 2])], healthy);
  const left = changes.find(({ kind }) => kind === "node-left");
  assert.ok(left && "nodeName" in left);
  assert.equal(left.nodeName, "node3");
});

test("a dead node is listed while it is configured, or if there is no node list", () => {
  const listed = (nodeIds: readonly number[]) => {
    const reading = { ...cmap(1500), config: config(nodeIds) };
    const events = [...membership(1400, [1, 2]), reading];
    const { state } = run(events, healthy);
    return currentQuorumState(state, at(1500))?.nodes.map(({ nodeId }) => nodeId);
  };
  assert.deepEqual(listed([1, 2, 3, 4]), [1, 2, 3, 4]);
  assert.deepEqual(listed([1, 2]), [1, 2]);
  assert.deepEqual(listed([]), [1, 2, 3]);
});

test("the cluster and node names are kept when cmap no longer has them, also across an exporter restart", () => {
  const emptied = { ...cmap(1600), config: config([], "") };
  const { state } = run([cmap(1500), emptied, disconnected(1700)], healthy);
  const expected = { clusterName: "prod", nodeName: "node1" };
  assert.deepEqual(ownClusterAndNodeName(state), expected);
  assert.deepEqual(ownClusterAndNodeName(restarted(state, 2000)), expected);
});

test("counters that are missing from another version's saved state are filled in on restore", () => {
  const { counters, ...others } = saved(healthy);
  const older = { ...others, known: {}, counters: {} } as SavedState;
  const { state } = run([poll(2000, [1])], resumeFromSavedState(healthy, older).state);
  assert.deepEqual(Object.keys(state.counters), Object.keys(counters));
});

test("a reboot records host-booted with the last save time and whether the exporter was stopped, and only an unclean one sets lastResetMs", () => {
  const after = (isStopping: boolean, bootId: string) =>
    resumeFromSavedState(started(60_000, bootId), saved(healthy, 7000, isStopping));
  for (const wasStopped of [true, false]) {
    const { state, changes } = after(wasStopped, "next boot");
    assert.deepEqual(changes, [
      { kind: "host-booted", at: at(60_000), since: at(7000), wasStopped, sinceMonotonicSeconds: 7 },
      { kind: "exporter-started", at: at(60_000), since: at(7000) },
    ]);
    const resetMs = wasStopped ? 0 : at(7000).realtimeMs;
    assert.equal(state.counters.lastResetMs, resetMs);
    // The exporter starts before corosync.
    assert.deepEqual(run([disconnected(60_100)], state).changes, []);
  }
  const same = after(false, "boot");
  assert.deepEqual(kinds(same.changes), ["exporter-started"]);
  assert.deepEqual(kinds(run([disconnected(60_100)], same.state).changes), ["corosync-lost"]);
  // Version 0.1.0 did not save the boot.
  const { bootId, savedAtMs, isStopping, ...older } = saved(healthy);
  assert.deepEqual([bootId, savedAtMs, isStopping], ["boot", at(0).realtimeMs, false]);
  const upgraded = resumeFromSavedState(started(60_000, "next boot"), older);
  assert.deepEqual(kinds(upgraded.changes), ["exporter-started"]);
});

test("quorum-gained is recorded after a quorum loss even if the host was reset in between", () => {
  const lost = run(membership(2000, [1]), healthy);
  const { state } = resumeFromSavedState(started(60_000, "next boot"), saved(lost.state));
  const back = run([connected(61_000, "next/1"), poll(61_100, [1, 2, 3])], state);
  assert.deepEqual(kinds(back.changes), ["quorum-gained", "observation-started"]);
});

test("a pause of corosync is recorded once, with its own time", () => {
  const pause = { realtimeMs: at(4000).realtimeMs, delaySeconds: 2.5 };
  const read = cmap(6000);
  const paused: CorosyncEvent = { ...read, stats: read.stats && { ...read.stats, pauses: [pause] } };
  const { changes } = run([paused, { ...paused, at: at(7000) }], healthy);
  assert.deepEqual(changes, [{ kind: "corosync-paused", at: at(4000), seconds: 2.5 }]);
});

test("a quorate flag that drops and returns during a sync is no quorum loss", () => {
  const during = run([nodelist(2000, [1, 2, 3]), poll(2001, [1, 2, 3], { flags: 0 })], healthy).state;
  assert.equal(currentQuorumState(during, at(2001))?.quorate, true);
  const { state } = run([quorum(2100, true), poll(2100, [1, 2, 3])], during);
  assert.deepEqual(state.counters, healthy.counters);
});

test("a quorate flag that appears during a sync does not count as gaining quorum until corosync declares it", () => {
  const events = [...membership(2000, [1]), nodelist(3000, [1, 2]), poll(3001, [1, 2]), ...membership(3100, [1])];
  const { quorumLost, quorumGained } = run(events, healthy).state.counters;
  assert.deepEqual({ quorumLost, quorumGained }, { quorumLost: 1, quorumGained: 0 });
});

test("a sync without quorum that never ends is a quorum loss", () => {
  const polls = Array.from({ length: 15 }, (_, second) => poll(2000 + second * 1000, [1]));
  const { state } = run([nodelist(2000, [1]), ...polls], healthy);
  assert.equal(state.counters.quorumLost, 1);
  assert.equal(currentQuorumState(state, at(16_000))?.quorate, false);
});

test("members and votes that were read during a sync are marked as provisional until they are read again", () => {
  const isSyncing = (...events: readonly CorosyncEvent[]) =>
    currentQuorumState(run(events, healthy).state, at(3000))?.isSyncing;
  const ended = [nodelist(1500, [1, 2, 3]), poll(1501, [1, 2]), quorum(1600, true)];
  assert.equal(isSyncing(...ended), true);
  assert.equal(isSyncing(...ended, poll(1601, [1, 2, 3])), false);
  const withoutCallback = [poll(1500, [1, 2, 3]), poll(2000, [1, 2]), poll(2500, [1, 2])];
  assert.equal(isSyncing(...withoutCallback), true);
  assert.equal(isSyncing(...withoutCallback, ...membership(2600, [1, 2])), false);
});

test("the totem settings are recorded at the first read of each exporter, and when they change", () => {
  const read = (ms: number, tokenTimeoutSeconds: number): CorosyncEvent => ({
    ...cmap(ms),
    config: { ...config([1, 2, 3]), transport: "knet", links: [0, 1], tokenTimeoutSeconds },
  });
  const { state, changes } = run([read(2000, 1), read(3000, 1), read(4000, 3)], healthy);
  const settings = { kind: "totem-configured", transport: "knet", links: [0, 1], consensusTimeoutSeconds: 3.6 };
  assert.deepEqual(changes, [
    { ...settings, at: at(2000), tokenTimeoutSeconds: 1 },
    { ...settings, at: at(4000), tokenTimeoutSeconds: 3 },
  ]);
  const next = run([read(6000, 3)], restarted(state, 5000));
  assert.deepEqual(kinds(next.changes), ["totem-configured"]);
});

test("the first poll after a gap records observation-started with the quorum state and members", () => {
  const { changes } = run([poll(9000, [1, 2, 3]), poll(10_000, [1, 2, 3])], healthy);
  assert.deepEqual(changes, [
    { kind: "observation-started", since: at(1000), at: at(9000), quorate: true, members: [1, 2, 3] },
  ]);
});

test("a poll that shows a joining node before any callback is shown as a running sync, not yet as quorum", () => {
  const { state } = run([...membership(2000, [1]), poll(3000, [1, 2])], healthy);
  const shown = currentQuorumState(state, at(3000));
  assert.deepEqual([shown?.quorate, shown?.isSyncing], [false, true]);
});

test("an exporter that connects during a sync shows no state until corosync declares one, or membership is stuck", () => {
  const provisional: CorosyncEvent = { kind: "quorum", at: at(5000), quorate: false, isProvisional: true };
  const waiting = run(
    [connected(5000), nodelist(5000, [1, 2, 3]), provisional, poll(5000, [1])],
    restarted(healthy, 4000),
  ).state;
  assert.equal(currentQuorumState(waiting, at(5000)), undefined);

  const ended = run([quorum(5100, true), poll(5100, [1, 2, 3])], waiting);
  assert.equal(currentQuorumState(ended.state, at(5100))?.quorate, true);
  assert.equal(ended.state.counters.quorumLost, 0);
  assert.ok(kinds(ended.changes).includes("observation-started"));

  const polls = Array.from({ length: 60 }, (_, second) => poll(6000 + second * 1000, [1]));
  const stuck = run([{ kind: "cmap-timeout", at: at(5500) }, ...polls], waiting).state;
  assert.equal(stuck.counters.quorumLost, 1);
  assert.deepEqual(currentQuorumState(stuck, at(65_000))?.blockedSince, at(5000));

  const withoutSync = run([cmap(5010), poll(6000, [1])], waiting).state;
  assert.equal(currentQuorumState(withoutSync, at(6000))?.isSyncing, false);
});

test("a corosync that has never answered is not reported as lost, and one that has is reported once", () => {
  const timeout = { kind: "timeout", at: at(5000) } as const;
  for (const failure of [disconnected(5000), timeout]) {
    assert.deepEqual(run([failure, failure]).changes, []);
    assert.deepEqual(kinds(run([failure, failure], healthy).changes), ["corosync-lost"]);
  }
});

test("corosync-back is not recorded after a reboot while corosync still does not answer", () => {
  const lost = run([disconnected(2000)], healthy).state;
  const booted = resumeFromSavedState(started(9000, "next boot"), saved(lost)).state;
  assert.deepEqual(run([disconnected(9000)], booted).changes, []);
});
