// Planned steps that are seconds apart are no failure.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildClusterView } from "../../../src/alerting/messages/view.ts";
import { routeOfAlert } from "../../../src/alerting/rules/routes.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { disconnected, membership, poll, quorum } from "../../helpers/events.ts";
import { ALL, scriptedNode, VANISHED } from "./scripted-node.ts";
import { noPeersAfterReset } from "../../../src/alerting/rules/availability.ts";

const VOTING = flagBits.qdevice_registered | flagBits.qdevice_cast_vote;

function startNode({ hasQdevice }: { readonly hasQdevice: boolean }) {
  const node = scriptedNode({ settings: { hasQdevice }, flags: hasQdevice ? VOTING : 0 });
  return {
    /** Returns the open alerts. */
    play: (events: readonly CorosyncEvent[], isTokenLost = false) => {
      node.play(events, isTokenLost);
      return node.open();
    },
    evaluation: node.evaluation,
    restart: node.saveAndRestoreAlerts,
    symptoms() {
      const view = buildClusterView({
        ...node.evaluation(),
        externalLabels: {},
        splitBrainSides: undefined,
        peersAfterReset: noPeersAfterReset,
        changes: [],
        state: node.state(),
        now: node.now(),
        quorum: currentQuorumState(node.state(), node.now()),
      });
      return view?.symptoms.map(({ name, kind }) => `${name} ${kind}`);
    },
  };
}

/** A poll in which the device votes for these nodes. Node 1 needs its vote. */
function votesFor(ms: number, nodeIds: readonly number[]): CorosyncEvent {
  const event = poll(ms, ALL, { flags: nodeIds.includes(1) ? VOTING | flagBits.quorate : 0 });
  const [own, ...peers] = event.nodes;
  return {
    ...event,
    nodes: [own, ...peers.map((peer) => ({ ...peer, flags: nodeIds.includes(peer.nodeId) ? VOTING : 0 }))],
  };
}

function losesVote(peers = [2, 3]): readonly CorosyncEvent[] {
  return [votesFor(1_500, [1, ...peers]), quorum(2_000, false), votesFor(2_000, peers)];
}

test("a node that loses quorum between the stops of corosync-qdevice and corosync raises no alert", () => {
  const node = startNode({ hasQdevice: true });
  assert.deepEqual(node.play(losesVote()), []);
  assert.deepEqual(node.play([disconnected(4_000), disconnected(200_000)]), []);
  node.restart();
  assert.deepEqual(node.play([votesFor(300_000, ALL)]), []);
  assert.equal(node.evaluation().missed, 0);
});

test("a corosync-qdevice that registers again at once raises no alert", () => {
  const node = startNode({ hasQdevice: true });
  assert.deepEqual(node.play([...losesVote(), quorum(2_500, true), votesFor(2_500, ALL), votesFor(3_500, ALL)]), []);
});

test("a quorum loss after corosync-qdevice stops goes to all receivers if corosync still runs at the next poll", () => {
  const node = startNode({ hasQdevice: true });
  assert.deepEqual(node.play([...losesVote(), votesFor(3_000, [2, 3])]), ["CorosyncQuorumLost"]);
  const { alerts, routes } = node.evaluation();
  const route = routeOfAlert(alerts[0] ?? assert.fail(), routes);
  assert.ok(route.toAlertmanagers && route.toWebhooks);
});

test("a quorum loss pages at once if members have left, or if the quorum device votes for no other member", () => {
  for (const events of [[votesFor(1_500, ALL), ...membership(2_000, [1]).slice(0, 2)], losesVote([])])
    assert.deepEqual(startNode({ hasQdevice: true }).play(events), ["CorosyncQuorumLost"]);
});

test("a quorum device that does not vote for another node raises an alert after 10 minutes, which resolves when it votes", () => {
  const { play } = startNode({ hasQdevice: true });
  assert.deepEqual(play([votesFor(2_000, [1, 2]), votesFor(600_000, [1, 2])]), []);
  assert.deepEqual(play([votesFor(602_000, [1, 2])]), ["CorosyncQdeviceNotVoting"]);
  assert.deepEqual(play([votesFor(660_000, ALL), votesFor(690_000, ALL)]), []);
});

test("a node that vanished, came back and was stopped cleanly no longer counts as vanished, even after an exporter restart", () => {
  const node = startNode({ hasQdevice: false });
  node.play(membership(2_000, [1, 3]), true);
  assert.deepEqual(node.symptoms(), ["node2 vanished"]);
  node.play([...membership(3_000, ALL), ...membership(4_000, [1, 3])]);
  assert.deepEqual(node.symptoms(), []);
  node.restart();
  node.play([poll(5_000, [1, 3])]);
  assert.deepEqual(node.symptoms(), []);
  node.play([poll(606_000, [1, 3])]);
  assert.deepEqual(node.symptoms(), ["node2 absent"]);
  node.play([...membership(607_000, ALL), ...membership(608_000, [1, 3])], true);
  assert.ok(node.symptoms()?.includes("node2 vanished"));
});

test("the resolved alert about a vanished node is forgotten, unless an Alertmanager has accepted it", () => {
  function isRemembered({ isAccepted }: { readonly isAccepted: boolean }): boolean {
    const node = scriptedNode();
    node.cutTo([1, 2]);
    node.wait(10);
    if (isAccepted) node.accept(VANISHED);
    node.form(ALL);
    node.wait(600);
    assert.ok(node.resolvedKeys.includes(VANISHED));
    return node.evaluation().alerts.some(({ name }) => name === "CorosyncPeerVanished");
  }
  assert.deepEqual([isRemembered({ isAccepted: false }), isRemembered({ isAccepted: true })], [false, true]);
});
