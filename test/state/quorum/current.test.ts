// A value is current, or it is absent.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { currentQuorumState, currentConfig, currentStats } from "../../../src/state/quorum/current.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import {
  at,
  cmap,
  config,
  disconnected,
  healthy,
  membership,
  nodelist,
  poll,
  quorum,
  run,
  tokenArrived,
  tokenAway,
} from "../../helpers/events.ts";

const ALL = [1, 2, 3];

function currentAfter(...events: readonly CorosyncEvent[]) {
  return currentQuorumState(run(events, healthy).state, events.at(-1)?.at ?? at(1_000)) ?? assert.fail();
}

test("what was read from cmap is absent after 8 s, and as soon as corosync stops answering", () => {
  function shownAfter(event: CorosyncEvent): readonly boolean[] {
    const { state } = run([cmap(1_000), event], healthy);
    return [currentConfig, currentStats].map((read) => read(state, event.at) !== undefined);
  }
  assert.deepEqual(shownAfter(poll(8_900, ALL)), [true, true]);
  assert.deepEqual(shownAfter(poll(9_100, ALL)), [false, false]);
  assert.deepEqual(shownAfter({ kind: "timeout", at: at(2_000) }), [false, false]);
  assert.equal(currentConfig(healthy, at(1_000)), undefined);
});

test("the token state is unknown if there is no sample, cmap has timed out or the statistics are stale", () => {
  const sampled = [cmap(1_000), tokenArrived(1_100, 1_000)];
  assert.equal(currentAfter(...sampled).token?.state, "circulating");
  assert.equal(currentAfter(cmap(1_000)).token, undefined);
  assert.equal(currentAfter(...sampled, { kind: "cmap-timeout", at: at(2_000) }).token, undefined);
  assert.equal(currentAfter(...sampled, poll(20_000, ALL)).token, undefined);
  assert.ok(currentAfter(...sampled, tokenAway(2_200, 1_100)).isSyncing);
});

test("a member counts as unreachable only if its links were read after the last membership change", () => {
  const down = cmap(1_100, { connected: false });
  assert.deepEqual(currentAfter(down).unreachable, ["node2"]);
  assert.deepEqual(currentAfter(down, ...membership(1_200, ALL)).unreachable, []);
});

test("with wait_for_all, all votes are needed only until there is quorum", () => {
  const { wait_for_all, quorate } = flagBits;
  const neededWith = (flags: number) => currentAfter(poll(2_000, ALL, { flags })).neededVotes;
  assert.deepEqual([wait_for_all, wait_for_all | quorate, 0].map(neededWith), [3, 2, 2]);
});

test("quorum is pending only while corosync has too few votes and has not declared the loss", () => {
  assert.ok(currentAfter(nodelist(2_000, [1]), poll(2_000, [1])).isQuorumPending);
  assert.ok(!currentAfter(...membership(2_000, [1])).isQuorumPending);
  assert.ok(!currentAfter(...membership(2_000, [1]), nodelist(3_000, [1])).isQuorumPending);
});

test("observedSeconds is the time since the exporter connected to corosync", () => {
  assert.equal(currentAfter(poll(3_500, ALL)).observedSeconds, 2.5);
});

test("a member that the node list lacks is shown, in the order of IDs", () => {
  const { nodes } = currentAfter({ ...cmap(1_100), config: config([1, 3]) });
  assert.deepEqual(
    nodes.map(({ nodeId }) => nodeId),
    ALL,
  );
});

test("without a node list, the votes of the quorum device are not taken for missing nodes", () => {
  const own = { expectedVotes: 5, qdeviceVotes: 1 };
  assert.equal(currentAfter({ ...cmap(1_100), config: config([]) }, poll(1_200, ALL, own)).unknownVotes, 1);
});

test("a corosync that answers cmap but has no votequorum is reported as NO_PROVIDER, not as stopped or crashed", () => {
  const unprovided = { ...cmap(1_000), config: { ...config(ALL), quorum: {} } };
  function failureAfter(read: CorosyncEvent, ms: number, fields = {}) {
    const { connection } = run([read, { ...disconnected(ms), hasPidFile: true, ...fields }], healthy).state;
    assert.ok(connection.kind === "disconnected");
    return [connection.code, connection.hasPidFile === true];
  }
  assert.deepEqual(failureAfter(unprovided, 10_000), ["NO_PROVIDER", false]);
  assert.deepEqual(failureAfter(unprovided, 12_000), ["CS_ERR_LIBRARY", true]);
  assert.deepEqual(failureAfter(cmap(1_000), 2_000), ["CS_ERR_LIBRARY", true]);
  assert.deepEqual(failureAfter(unprovided, 2_000, { code: "CS_ERR_ACCESS", hasPidFile: false }), [
    "CS_ERR_ACCESS",
    false,
  ]);
});

test("a quorum loss is marked mayBeQdeviceStop only if the device was voting, with no membership change or token loss", () => {
  const { quorate, qdevice_registered, qdevice_cast_vote } = flagBits;
  const voting = poll(1_100, ALL, { flags: quorate | qdevice_registered | qdevice_cast_vote });
  const mayBeStop = (...events: readonly CorosyncEvent[]) =>
    run([cmap(1_000), ...events, quorum(2_500, false)], healthy).changes.some(
      (change) => change.kind === "quorum-lost" && change.mayBeQdeviceStop === true,
    );
  assert.ok(mayBeStop(voting));
  assert.ok(!mayBeStop());
  assert.ok(!mayBeStop(voting, nodelist(2_000, [1])));
  assert.ok(!mayBeStop(voting, tokenAway(2_200, 1_100)));
});

test("during a sync, auto_tie_breaker keeps quorum with half of the votes, rounded down as corosync does", () => {
  const isPending = (totalVotes: number, expectedVotes: number, flags = flagBits.auto_tie_breaker as number) =>
    currentAfter(
      nodelist(2_000, [1, 2]),
      poll(2_000, [1, 2], { totalVotes, expectedVotes, quorum: 3, flags: flagBits.quorate | flags }),
    ).isQuorumPending;
  assert.deepEqual([isPending(2, 4), isPending(2, 5), isPending(1, 5), isPending(2, 5, 0)], [false, false, true, true]);
});

test("during a sync, quorum is pending if votequorum has cleared its flag, even with enough votes", () => {
  const isPending = (flags: number) => currentAfter(nodelist(2_000, ALL), poll(2_000, ALL, { flags })).isQuorumPending;
  assert.deepEqual([flagBits.quorate, 0].map(isPending), [false, true]);
});
