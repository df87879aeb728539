// What one node says alone: no more than its own journal decides.
import assert from "node:assert/strict";
import { test } from "node:test";
import { applyCorosyncEvent } from "../../src/state/quorum/apply.ts";
import { explainMissingNodes, explainReset } from "../../src/why/own-journal.ts";
import { cmap, config as configOf, healthy } from "../helpers/events.ts";
import { absence, ended, type Lines, recorded, timeOf, totemOf } from "../helpers/journals.ts";

const { state: read } = applyCorosyncEvent(healthy, cmap(2000));
const { config = assert.fail() } = read;
const withAddress = (node: (typeof config.nodes)[number]) => ({ ...node, addresses: ["ring0"] });
const nodes = config.nodes.map(withAddress);
const state = { ...read, config: { ...config, nodes } };
const withLinks = (...links: readonly number[]) => ({
  ...state,
  config: { ...state.config, ...totemOf(3, "knet", links) },
});

/** Without the return after 60 s. */
const gone = (...nodes: readonly string[]): Lines => nodes.flatMap((node) => absence(100, node).slice(0, 2));

test("a node that lost all peers reports that either its own network or all the others may have failed", () => {
  const lines = recorded(gone("node2", "node3"));
  assert.match(
    explainMissingNodes([2, 3], state, lines).join(),
    /^node1 lost contact with all other nodes\. Either its network failed, all other nodes went down, or their corosync\.conf no longer lists its node ID\.$/,
  );
  const back = recorded([[105, "node-joined", { nodeName: "node2" }]]);
  const isBack = explainMissingNodes([3], state, [...lines, ...back]);
  assert.doesNotMatch(isBack.join(), /lost contact with all other/);
});

test("from the local journal, a peer that left is reported as lost contact if its links were down, and as stopped if they were up", () => {
  const cut = explainMissingNodes([3], state, recorded(gone("node3")));
  assert.match(cut.join(), /^Contact with node3 was lost: network failure, po/);
  const stopped = recorded(absence(100, "node3", "up").slice(0, 2));
  const found = explainMissingNodes([3], state, stopped);
  assert.match(found.join(), /^node3 left as if corosync had been stopped/);
});

test("a link that failed long before a departure is reported separately, not as its cause", () => {
  const first = { nodeName: "node3", link: 1 };
  const lines = recorded([[10, "link-down", first], ...gone("node3")]);
  const found = explainMissingNodes([3], withLinks(0, 1), lines);
  assert.match(
    found.join(" "),
    /^node1 and node3 lost link 1; no node left because of that\. Contact with node3 was lost/,
  );
  assert.deepEqual(explainMissingNodes([2], withLinks(0, 1), lines), []);
});

test("a link that failed and was then removed from corosync.conf is not mentioned", () => {
  const lines = recorded([[10, "link-down", { nodeName: "node3", link: 1 }], ...gone("node3")]);
  assert.match(explainMissingNodes([3], withLinks(0), lines).join(" "), /^Contact with node3 was lost[^.]*\.$/);
});

test("a single node does not conclude that another was removed from corosync.conf", () => {
  const fewer = { from: 3, to: 2 };
  const lines = recorded([...gone("node3"), [100, "expected-votes-changed", fewer]]);
  assert.deepEqual(explainMissingNodes([3], state, lines), []);
});

test("no explanation is given for a node that is no longer missing, even if the journal lacks its return", () => {
  assert.deepEqual(explainMissingNodes([], state, recorded(gone("node3"))), []);
});

test("a reset after losing all peers is explained as probable fencing, and a reset of a healthy node with a list of possible causes", () => {
  const boot: Lines = [[150, "host-booted", { since: timeOf(110), wasStopped: false }]];
  assert.match(
    explainReset(state, recorded([...gone("node2", "node3"), ...boot])).join(" "),
    /^node1 lost contact with all other nodes.* Then node1 was reset: probably fenced/,
  );
  assert.match(
    explainReset(state, recorded(boot)).join(" "),
    /^node1 went down without a clean shutdown: power failure, kernel crash or freeze, or a reset/,
  );
});

test("of nodes that have left together, only those that have not been back are named", () => {
  const five = { ...state, config: { ...config, nodes: configOf([1, 2, 3, 4, 5]).nodes.map(withAddress) } };
  const byTime = (lines: Lines) => [...lines].sort(([a], [b]) => a - b);
  const stopOf = (node: string) => absence(100, node, "up").slice(0, 2);
  const stopped = byTime([...stopOf("node4"), ...stopOf("node5")]);
  const back = byTime([...absence(100, "node4", "up"), ...stopOf("node5")]);
  const said = (missing: readonly number[], lines: Lines) => explainMissingNodes(missing, five, recorded(lines));
  assert.match(said([4, 5], stopped).join(), /^node4 and node5 left as if/);
  assert.deepEqual(said([5], back), ["node5 left as if corosync had been stopped cleanly."]);
  const [ofStop] = said([4, 5], [...back, ...absence(900, "node4").slice(0, 2)]);
  assert.equal(ofStop, "node5 left as if corosync had been stopped cleanly.");
});

test("a missing node and a reset are explained without the forced quorum or the shutdown that a start has undone", () => {
  const forced: Lines = [
    ...gone("node2", "node3"),
    [100, "quorum-lost"],
    [110, "quorum-gained"],
    [110, "expected-votes-changed", { from: 3, to: 1 }],
  ];
  const started: Lines = [[201, "observation-started", { quorate: false, members: [1] }]];
  const shutDown = recorded([
    ...forced,
    [150, "corosync-lost", ended],
    [200, "host-booted", { since: 151, wasStopped: true }],
    [201, "corosync-back"],
    ...started,
  ]);
  const reset = recorded([...forced, [200, "host-booted", { since: 150, wasStopped: false }], ...started]);
  const stopUnseen = recorded([...forced, [200, "host-booted", { since: 150, wasStopped: true }], ...started]);
  const texts = [shutDown, reset, stopUnseen].map((events) => explainMissingNodes([2, 3], state, events));
  assert.match(explainReset(state, reset).join(), /^node1 went down without a clean shutdown: (?!.*restored)/);
  for (const text of texts) {
    assert.match(text.join(), /^node1 lost contact with all other nodes/);
    assert.doesNotMatch(text.join(), /restored|shut down|booted/);
  }
});
