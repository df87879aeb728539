import assert from "node:assert/strict";
import { test } from "node:test";
import type { ClusterConfig } from "../../../src/state/cmap/cluster-config.ts";
import { eventsOfCurrentIdentity } from "../../../src/state/history/identity.ts";
import { toJournalEvent } from "../../../src/state/quorum/recorded-event.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { ownClusterAndNodeName } from "../../../src/state/quorum/names.ts";
import { recorded } from "../../helpers/journals.ts";
import { cmap, config, connected, disconnected, membership, run } from "../../helpers/events.ts";

const prod = config([1, 2, 3]);
const debian = config([1], "debian");

/** corosync runs with each configuration in turn, from second 10, 20 and so on, and loses quorum a second later. */
function runWith(...configs: readonly ClusterConfig[]) {
  const events = configs.flatMap((config, index): CorosyncEvent[] => {
    const ms = 10_000 * (index + 1);
    return [
      connected(ms, `boot/${index}`),
      ...membership(ms, [1, 2, 3]),
      { ...cmap(ms + 100), config },
      ...membership(ms + 1_000, [1]),
      disconnected(ms + 2_000),
    ];
  });
  const { state, changes } = run(events);
  const own = eventsOfCurrentIdentity(changes.map(toJournalEvent), undefined);
  const secondsOf = (wanted: string) => own.filter(({ kind }) => kind === wanted).map((each) => each.monotonicSeconds);
  return { state, secondsOf };
}

test("events from under another cluster name or node ID are left out of the node's history and counters", () => {
  for (const earlier of [debian, { ...prod, ownNodeId: 3 }]) {
    const { state, secondsOf } = runWith(earlier, prod);
    assert.deepEqual(secondsOf("quorum-lost"), [21]);
    assert.deepEqual(secondsOf("observation-started"), [20]);
    assert.deepEqual(secondsOf("node-added"), []);
    assert.equal(state.counters.quorumLost, 1);
  }
});

test("the events of the earlier cluster are left out even if cmap shows the new one before votequorum is connected", () => {
  const { changes } = run([
    ...[connected(10_000), ...membership(10_000, [1, 2, 3]), { ...cmap(10_100), config: debian }],
    ...[...membership(11_000, [1]), disconnected(12_000)],
    ...[{ ...cmap(19_900), config: prod }, connected(20_000, "boot/2"), ...membership(20_000, [1, 2, 3])],
    ...membership(21_000, [1]),
  ]);
  const losses = eventsOfCurrentIdentity(changes.map(toJournalEvent), undefined)
    .filter(({ kind }) => kind === "quorum-lost")
    .map(({ monotonicSeconds }) => monotonicSeconds);
  assert.deepEqual(losses, [21]);
});

test("a renamed node keeps its events and counters", () => {
  const nodes = prod.nodes.map((node) => ({ ...node, name: `new-${node.name}` }));
  const { state, secondsOf } = runWith(prod, { ...prod, nodes });
  assert.deepEqual(secondsOf("quorum-lost"), [11, 21]);
  assert.equal(state.counters.quorumLost, 2);
});

test("after one run with another cluster's corosync.conf, the earlier events are used again and that run becomes a gap", () => {
  const { secondsOf } = runWith(prod, debian, prod);
  assert.deepEqual(secondsOf("quorum-lost"), [11, 31]);
  assert.deepEqual(secondsOf("exporter-started"), [30]);
});

test("corosync restarts with another cluster name and without node IDs: the new configuration is shown", () => {
  const { state } = runWith(prod, config([], "other"));
  assert.equal(state.isUnlisted, false);
  assert.deepEqual(ownClusterAndNodeName(state), { clusterName: "other", nodeName: "1" });
});

test("in the journal of an older version, a time under another node ID is recognized by the recorded members", () => {
  const events = recorded([
    [0, "observation-started", { quorate: true, members: [1] }],
    [10, "quorum-lost"],
    [20, "observation-started", { quorate: true, members: [1, 4] }],
  ]);
  assert.deepEqual(
    eventsOfCurrentIdentity(events, 4).map(({ kind }) => kind),
    ["exporter-started", "observation-started"],
  );
  assert.deepEqual(eventsOfCurrentIdentity(events, 1), events);
});
