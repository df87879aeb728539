// The words of messages in situations that the simulated histories lack.
import assert from "node:assert/strict";
import { test } from "node:test";
import { afterRemoval } from "../../../src/alerting/messages/problems.ts";
import { allClearText, problemText } from "../../../src/alerting/messages/text.ts";
import { buildClusterView } from "../../../src/alerting/messages/view.ts";
import { noPeersAfterReset } from "../../../src/alerting/rules/availability.ts";
import { emptyEvaluation } from "../../../src/alerting/rules/evaluation.ts";
import type { TrackedProblem } from "../../../src/api/messages.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import type { State } from "../../../src/state/quorum/state.ts";
import { at, cmap, connected, nodelist, poll, quorum, restarted, run } from "../../helpers/events.ts";
import { working } from "../delivery/views.ts";
import { scriptedNode } from "../rules/scripted-node.ts";

const lost: TrackedProblem = {
  subject: "node/1",
  name: "node1",
  kind: "no-quorum",
  phase: "firing",
  phaseSinceMs: 0,
  lastSeenMs: 0,
  beganMs: 0,
  count: 1,
  lastedMs: 0,
  wasReset: false,
  wasAnnounced: true,
};

/** Node 1 is alone, and its corosync has never met another node. */
function alone(ms: number, isQuorate: boolean): readonly CorosyncEvent[] {
  const answer = poll(ms, [1], { flags: isQuorate ? flagBits.quorate : 0 });
  return [nodelist(ms, [1]), quorum(ms, isQuorate), cmap(ms), { ...answer, nodes: [answer.nodes[0]] }];
}

function messageIn(state: State): string {
  const now = at(2_000);
  const observed = { state, quorum: currentQuorumState(state, now), now, changes: [], externalLabels: {} };
  const peers = { splitBrainSides: undefined, peersAfterReset: noPeersAfterReset };
  const view = buildClusterView({ ...emptyEvaluation, ...observed, ...peers }) ?? assert.fail();
  const { title, body } = problemText(lost, [lost], view);
  return `${title} | ${body}`;
}

test("a node that had quorum has lost it, even if the missing nodes were only just added", () => {
  const waiting = run([connected(2_000), ...alone(2_000, false)]).state;
  assert.match(messageIn(waiting), /has no quorum \| .* waiting for node2 and node3 since corosync started/);
  const founder = run([connected(1_000), ...alone(1_000, true)]).state;
  const loss = /has lost quorum \| It cannot reach node2 and node3/;
  assert.match(messageIn(run(alone(2_000, false), founder).state), loss);
  assert.match(messageIn(run([connected(2_000), ...alone(2_000, false)], restarted(founder, 1_500)).state), loss);
});

test("a message about a loss states no votes from before it, if corosync is slow to answer the next poll", () => {
  const all = [1, 2, 3];
  const whole = [connected(1_000), nodelist(1_000, all), quorum(1_000, true), cmap(1_000), poll(1_000, all)];
  const { state } = run([...whole, nodelist(1_500, [1]), quorum(1_500, false)]);
  assert.match(messageIn(state), /It cannot reach node2 and node3, has too few votes, and may be fenced/);
  assert.match(messageIn(run([nodelist(1_600, [1])], state).state), /, has too few votes, /);
  assert.match(messageIn(run([poll(2_000, [1])], state).state), /, has 1 of 3 votes, and may be fenced/);
});

test("a message that is still due after a clean stop of corosync says so, and not that the node may be fenced", () => {
  const node = scriptedNode();
  node.cutTo([1]);
  node.setCorosync("stopped");
  node.play([{ kind: "exited", at: node.now(), hasLeftSharedMemory: false }]);
  node.wait(40);
  const observed = { state: node.state(), quorum: undefined, now: node.now(), changes: [], externalLabels: {} };
  const peers = { splitBrainSides: undefined, peersAfterReset: noPeersAfterReset };
  const view = buildClusterView({ ...node.evaluation(), ...observed, ...peers }) ?? assert.fail();
  const problem = { ...lost, kind: (view.symptoms[0] ?? assert.fail("no message is due")).kind };
  assert.match(problemText(problem, [problem], view).body, /^node1 was stopped cleanly\.\n/);
});

test("the all-clear has one sentence about a node whose ID has changed during the incident", () => {
  const over: TrackedProblem = { ...lost, phase: "over", lastedMs: 6_000 };
  const { body } = allClearText([{ ...over, subject: "node/2", lastedMs: null }, over], [], working);
  assert.equal(body, "node1 had no quorum for 6 s.");
});

test("a node is not called removed if it is listed under a new ID, and another node has its old one", () => {
  const other = { ...working.self, subject: "node/2", name: "node2" };
  const over = afterRemoval({ ...lost, subject: other.subject, phase: "over" });
  const { title, body } = allClearText([over], [], { ...working, nodes: [working.self, other] });
  assert.equal(`${title} | ${body}`, "shop: both nodes are back | node1 had no quorum.");
});
