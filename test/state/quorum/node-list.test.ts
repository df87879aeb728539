// What administrators do to the node list, as node 1 of three sees it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSamples } from "../../../lab/samples.ts";
import type { ClusterConfig, ConfiguredNode } from "../../../src/state/cmap/cluster-config.ts";
import { configEditText } from "../../../src/state/cmap/config-edits.ts";
import { detectAllFindings } from "../../../src/state/health/explain.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import type { State } from "../../../src/state/quorum/state.ts";
import { metricsOf } from "../../helpers/metrics-of.ts";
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
} from "../../helpers/events.ts";

function node(nodeId: number, name: string, host = nodeId): ConfiguredNode {
  return { nodeId, name, votes: 1, addresses: [`10.0.0.${host}`] };
}

const [one, two, three] = [node(1, "a"), node(2, "b"), node(3, "c")];

function read(ms: number, nodes: readonly ConfiguredNode[], more: Partial<ClusterConfig> = {}): CorosyncEvent {
  return { ...cmap(ms), config: { ...config([]), nodes, ...more } };
}

function findingsOf(state: State): string {
  const seen = currentQuorumState(state, state.countedUntil);
  assert.ok(seen);
  return detectAllFindings(state, seen, state.countedUntil)
    .map(({ code, message }) => `${code}: ${message}`)
    .join("\n");
}

const listed = run([read(1000, [one, two, three])], healthy).state;
const withoutTwo = run(membership(2000, [1, 3]), listed).state;

test("a new node does not inherit the counters of the removed node whose ID it gets", () => {
  const fresh = node(2, "fresh", 9);
  const removed = run([read(3000, [one, three])], withoutTwo).state;
  assert.deepEqual(removed.counters.nodes[2], { joins: 0, leaves: 1 });
  // The exporter can restart in between, or miss the removal.
  for (const before of [removed, restarted(removed, 3500), withoutTwo]) {
    const { state, changes } = run([read(4000, [one, fresh, three])], before);
    assert.deepEqual(state.counters.nodes[2], { joins: 0, leaves: 0 });
    assert.ok(kinds(changes).includes("node-added"));
  }
});

test("a node that reuses a removed node's ID and joins before the node list is reread counts one join, and never gets the old name", () => {
  const { state, changes } = run(
    [read(3000, [one, three]), ...membership(3500, [1, 2, 3]), read(3600, [one, node(2, "fresh", 9), three])],
    withoutTwo,
  );
  assert.deepEqual(state.counters.nodes[2], { joins: 1, leaves: 0 });
  assert.deepEqual(
    changes.flatMap((change) => ("nodeName" in change ? change.nodeName : [])),
    ["2", "fresh"],
  );
});

test("a node that is renamed or gets another address keeps its counters, and is not recorded as added", () => {
  for (const same of [node(2, "renamed"), node(2, "b", 9)]) {
    const { state, changes } = run([read(3000, [one, same, three])], withoutTwo);
    assert.ok(!kinds(changes).includes("node-added"));
    assert.equal(state.counters.nodes[2]?.leaves, 1);
  }
});

function editsOf(events: readonly CorosyncEvent[], before: State): readonly string[] {
  return run(events, before).changes.flatMap((each) => (each.kind === "config-changed" ? configEditText(each) : []));
}

test("edits are recorded after a reload or a watched start of corosync, but not if their time is unknown", () => {
  const before = run([read(1000, [one, two, three], { links: [0] })], healthy).state;
  const edited = read(5000, [one, node(2, "b", 9), node(3, "fresh", 8)], { links: [0] });
  const edits = ["c was removed", "fresh was added", "link 0 was changed"];
  assert.deepEqual(editsOf([edited], before), edits);
  const start = [disconnected(3000), connected(4000, "boot/2"), edited];
  assert.deepEqual(editsOf(start, restarted(before, 2000)), edits);
  assert.deepEqual(editsOf([connected(4000), edited], restarted(before, 2000)), []);
});

test("keys that a refused reload deletes from cmap, and that the next reload restores, are no edits", () => {
  const refused = read(3000, [{ ...one, addresses: ["10.0.0.7"] }], { isReloadFailed: true });
  assert.deepEqual(editsOf([refused, read(8000, [one, two, three])], listed), []);
});

test("the exporter keeps the settings that a refused reload deletes from cmap, also across its own restart", () => {
  const remainder = [{ ...two, name: "2", addresses: [] }, three];
  const refused = read(3000, remainder, { isReloadFailed: true, configVersion: undefined, quorum: {} });
  for (const before of [listed, restarted(listed, 2000)]) {
    const { state } = run([refused], before);
    assert.deepEqual(state.config?.nodes, [one, two, three]);
    assert.deepEqual(state.config.quorum, config([]).quorum);
    assert.equal(state.config.configVersion, 1);
    assert.equal(state.config.isReloadFailed, true);
    assert.equal(state.isUnlisted, false);
  }
});

test("the node list of an accepted reload is used even if a refused reload followed before cmap was read", () => {
  for (const [nodes, configVersion] of [
    [[one, two], 2],
    [[one, node(2, "renamed")], 1],
  ] as const) {
    const refused = read(3000, nodes, { isReloadFailed: true, configVersion });
    assert.deepEqual(run([refused], listed).state.config?.nodes, nodes);
  }
});

test("without a node list, a node that corosync has not seen counts as missing", async () => {
  const { nodes, ...polled } = poll(1000, [1, 2]);
  const { state } = run([
    connected(1000),
    nodelist(1000, [1, 2]),
    quorum(1000, true),
    { ...polled, nodes: [nodes[0], ...nodes.slice(1, 2)] },
    read(1001, []),
  ]);
  assert.match(findingsOf(state), /^node-missing: 1 expected vote belongs/);
  assert.doesNotMatch(findingsOf(state), /Nothing has failed/);
  const scrape = parseSamples(await metricsOf(() => state, 1001).render());
  assert.equal(scrape.value("votequorum_missing_voters"), 1);
});

test("after a restart of corosync, a node that was stopped earlier is not reported as never having joined", () => {
  const five = [one, two, three, node(4, "d"), node(5, "e")];
  const { state } = run([poll(1000, [1, 2, 3], { expectedVotes: 5 }), read(1000, five)], healthy);
  const seen = currentQuorumState(state, state.countedUntil);
  assert.ok(seen);
  const absence = { nodeIds: [4], message: "d left.", isStopped: true };
  assert.deepEqual(
    detectAllFindings(state, seen, state.countedUntil, [absence]).map(({ message }) => message),
    ["d left.", "e is missing.", "e never joined since corosync started on this node."],
  );
});

test("expected votes above the configured ones are reported, unless a new node or the quorum device explains them", () => {
  const raised = poll(2100, [1, 2, 3], { expectedVotes: 4, highestExpected: 4, quorum: 3, qdeviceVotes: 1 });
  const readWith = (settings: Partial<ClusterConfig>) => ({
    ...cmap(2200),
    config: { ...config([1, 2, 3]), ...settings },
  });
  const after = (...events: CorosyncEvent[]) => {
    const { state } = run([cmap(2000), ...events], healthy);
    const current = currentQuorumState(state, at(2300)) ?? assert.fail();
    return detectAllFindings(state, current, at(2300)).find(({ code }) => code === "expected-votes-raised");
  };
  assert.match(after(raised, readWith({}))?.message ?? "", /are 4, .* only 3, [^.]*\.$/);
  const overridden = readWith({ quorum: { "quorum.expected_votes": "4" } });
  assert.match(after(raised, overridden)?.message ?? "", /The running configuration sets them with expected_votes/);

  assert.equal(after(raised), undefined, "a reload has added a node, and the list is not read yet");
  assert.equal(after(raised, readWith(config([1, 2, 3, 4]))), undefined);
  assert.equal(after(raised, readWith({ hasQdevice: true })), undefined);
  assert.equal(after(raised, readWith({ nodes: [] })), undefined);
  assert.equal(after(raised, readWith({}), poll(2250, [1, 2, 3])), undefined, "they were set back");
});

test("no node counts as removed or added if corosync runs without a node list before or after", () => {
  const withList = run([read(1000, [one, two, three])], healthy).state;
  assert.deepEqual(editsOf([read(2000, [], { ownNodeId: undefined })], withList), []);
  const withoutList = run([read(2000, [], { ownNodeId: undefined })], withList).state;
  assert.deepEqual(editsOf([read(3000, [one, two, three])], withoutList), []);
});
