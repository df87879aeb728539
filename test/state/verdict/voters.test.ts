// Which voters are missing, by this node's state and by the answer of a peer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { conditionOfAnswer, viewOfAnswer } from "../../../src/api/verdict.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { anyMemberLacksQdeviceVote, countMissingVoters } from "../../../src/state/verdict/voters.ts";
import { statusOf } from "../../helpers/cluster-statuses.ts";
import { config } from "../../helpers/events.ts";
import { type Situation, statusIn } from "../health/situations.ts";

const VOTING = flagBits.quorate | flagBits.qdevice_registered | flagBits.qdevice_alive | flagBits.qdevice_cast_vote;

/** The quorum device votes for node 1, which reports, and for no other node. */
function withOwnVoteOnly(size: number, missing: readonly number[]): Situation {
  const votes = { qdeviceVotes: 1, expectedVotes: size + 1, totalVotes: size + 1 - missing.length };
  return { size, missing, config: { hasQdevice: true }, own: { flags: VOTING, ...votes } };
}

test("quorum is at risk only by the count from which Prometheus pages, and a peer without the device's vote is named apart", () => {
  const status = statusIn(withOwnVoteOnly(4, [4]));
  assert.equal(countMissingVoters(viewOfAnswer(status) ?? assert.fail()), 1);
  assert.deepEqual(
    status.findings.map(({ code }) => code),
    ["qdevice-not-voting-for-peer", "node-missing", "no-margin"],
  );
});

test("a node that lacks the device's vote finds quorum at risk only if no other member has that vote either", () => {
  const own = { flags: flagBits.quorate, qdeviceVotes: 1, expectedVotes: 5 };
  const situation = { size: 4, missing: [4], config: { hasQdevice: true }, own };
  const isAtRisk = (peerFlags: number) => {
    const status = statusIn({ ...situation, peer: { flags: peerFlags } });
    assert.equal(countMissingVoters(viewOfAnswer(status) ?? assert.fail()), 2);
    return status.findings.some(({ code }) => code === "quorum-at-risk");
  };
  assert.equal(isAtRisk(VOTING), false);
  assert.equal(isAtRisk(flagBits.quorate), true);
});

test("a pair in which the peer lacks the device's vote is not told that nothing has failed", () => {
  const { findings } = statusIn(withOwnVoteOnly(2, []));
  assert.equal(
    findings.find(({ code }) => code === "no-margin")?.message,
    "The next node failure can stop the cluster.",
  );
});

test("an exporter that does not say for which members the device votes does not deny them that vote", () => {
  const view = viewOfAnswer(statusOf(1, { quorum: { qdevice: { votes: 1, voting: true } } })) ?? assert.fail();
  assert.equal(anyMemberLacksQdeviceVote(view), false);
});

test("a node that could not be asked differs from one without corosync", () => {
  assert.equal(conditionOfAnswer(null), "unanswered");
  assert.equal(conditionOfAnswer({ quorum: null, findings: [] }), "no-corosync");
});

test("a missing node counts as a voter by the node list, and not by the votes with which it has left", () => {
  const missingVoters = (spareVotes: number, lastVotes: number) => {
    const nodes = config([1, 2, 3, 4, 5]).nodes.map((node) => ({ ...node, votes: node.nodeId === 2 ? spareVotes : 1 }));
    const status = statusIn({ missing: [2, 5], config: { nodes }, peer: { votes: lastVotes } });
    const isAtRisk = status.findings.some(({ code }) => code === "quorum-at-risk");
    return { seenByPeers: countMissingVoters(viewOfAnswer(status) ?? assert.fail()), isAtRisk };
  };
  assert.deepEqual(missingVoters(0, 1), { seenByPeers: 1, isAtRisk: false });
  assert.deepEqual(missingVoters(1, 0), { seenByPeers: 2, isAtRisk: true });
});
