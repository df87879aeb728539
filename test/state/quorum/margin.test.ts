// The result must never be too high.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { DEAD, MEMBER, type NodeInfo } from "../../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { nodeFailuresTolerated } from "../../../src/state/quorum/margin.ts";
import { config, poll } from "../../helpers/events.ts";

interface Voters {
  readonly votes: readonly number[];
  readonly quorum: number;
  readonly totalVotes?: number;
  /** 0 if it does not vote. */
  readonly qdeviceVotes?: number;
}

function tolerated({ votes, quorum, qdeviceVotes = 0, ...given }: Voters) {
  const [template] = poll(0, [1]).nodes;
  const { quorate, qdevice_registered, qdevice_cast_vote } = flagBits;
  const node = (nodeVotes: number, nodeId: number): NodeInfo => ({
    ...template,
    nodeId,
    votes: nodeVotes,
    state: nodeVotes > 0 ? MEMBER : DEAD,
    quorum,
    qdeviceVotes: qdeviceVotes || 1,
    totalVotes: given.totalVotes ?? sum(votes) + qdeviceVotes,
    flags: quorate | qdevice_registered | (qdeviceVotes > 0 ? qdevice_cast_vote : 0),
  });
  const [own = 0, ...others] = votes;
  return nodeFailuresTolerated([node(own, 1), ...others.map((each, index) => node(each, index + 2))], true);
}

test("the number of node failures that are tolerated is right for typical clusters", () => {
  assert.equal(tolerated({ votes: [1, 1, 1], quorum: 2 }), 1);
  assert.equal(tolerated({ votes: [1, 1, 1, 1, 1], quorum: 3 }), 2);
  assert.equal(tolerated({ votes: [1, 1], quorum: 2 }), 0);
  // two_node
  assert.equal(tolerated({ votes: [1, 1], quorum: 1 }), 1);
  assert.equal(tolerated({ votes: [1], quorum: 1 }), 0);
  assert.equal(tolerated({ votes: [1, 1, 3], quorum: 3 }), 0);
  assert.equal(tolerated({ votes: [1, 1], quorum: 2, qdeviceVotes: 1 }), 1);
  // Algorithm lms: the device has the votes of all nodes but one, and is no node that may fail.
  assert.equal(tolerated({ votes: [1, 1, 1, 1], quorum: 5, qdeviceVotes: 4 }), 3);
  // Votes of unknown origin can belong to one voter.
  assert.equal(tolerated({ votes: [1, 1], quorum: 3, totalVotes: 5 }), 0);
});

test("without quorum, the number of tolerated node failures is 0", () => {
  assert.equal(nodeFailuresTolerated(poll(0, [1, 2, 3]).nodes, false), 0);
});

test("node failures tolerated equals the result of an exhaustive search", () => {
  const voters = fc
    .array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 7 })
    .chain((votes) => fc.record({ votes: fc.constant(votes), quorum: fc.integer({ min: 1, max: sum(votes) }) }));
  fc.assert(
    fc.property(voters, ({ votes, quorum }) => {
      const isKeptWithout = (failures: number) =>
        subsets(votes, failures).every((failed) => sum(votes) - sum(failed) >= quorum);
      const failures = tolerated({ votes, quorum });
      assert.ok(isKeptWithout(failures));
      assert.ok(!isKeptWithout(failures + 1));
    }),
    { seed: 1 },
  );
});

test("with a quorum device, the tolerated failures are the most nodes that can fail with every survivor keeping quorum", () => {
  const node = fc.record({ votes: fc.nat(3), hasVote: fc.boolean() });
  const [template] = poll(0, [1]).nodes;
  fc.assert(
    fc.property(node, fc.array(node, { maxLength: 5 }), fc.constantFrom("ffsplit", "lms"), (own, others, algorithm) => {
      const nodes = [own, ...others];
      const ids = nodes.map((_, id) => id);
      const qdeviceVotes = algorithm === "lms" ? others.length : 1;
      const votesOf = (some: typeof nodes) => sum(some.map(({ votes }) => votes));
      const quorum = Math.floor((votesOf(nodes) + qdeviceVotes) / 2) + 1;
      const info = ({ votes, hasVote }: typeof own): NodeInfo => ({
        ...template,
        votes,
        quorum,
        qdeviceVotes,
        totalVotes: votesOf(nodes) + (hasVote ? qdeviceVotes : 0),
        flags: flagBits.qdevice_registered | (hasVote ? flagBits.qdevice_cast_vote : 0),
      });
      const isKeptWithout = (failures: number) =>
        subsets(ids, failures).every((failed) => {
          const left = nodes.filter((_, id) => !failed.includes(id));
          const cast = algorithm === "lms" || 2 * left.length >= nodes.length ? qdeviceVotes : 0;
          return left.length > 0 && left.every(({ hasVote }) => votesOf(left) + (hasVote ? cast : 0) >= quorum);
        });
      const failures = nodeFailuresTolerated([info(own), ...others.map(info)], true, {
        ...config(ids),
        quorum: { "quorum.device.net.algorithm": algorithm },
      });
      assert.ok(failures === 0 || isKeptWithout(failures));
      assert.ok(!isKeptWithout(failures + 1));
    }),
    { seed: 1, numRuns: 500 },
  );
});

function sum(votes: readonly number[]): number {
  return votes.reduce((total, each) => total + each, 0);
}

function subsets(votes: readonly number[], size: number): readonly (readonly number[])[] {
  if (size === 0) return [[]];
  return votes.flatMap((first, index) => subsets(votes.slice(index + 1), size - 1).map((rest) => [first, ...rest]));
}

test("four nodes with a three-vote quorum device tolerate 3 failures with lms, 2 with ffsplit, and none with lms and wait_for_all", () => {
  function toleratedWith(algorithm: string, { flag = 0, setting = 0 } = {}) {
    const flags = flagBits.qdevice_registered | flagBits.qdevice_cast_vote | flag;
    const [own] = poll(0, [1], { flags, qdeviceVotes: 3, totalVotes: 7, quorum: 4 }).nodes;
    const quorum = { "quorum.device.net.algorithm": algorithm, "quorum.wait_for_all": setting };
    return nodeFailuresTolerated([own, ...[2, 3, 4].map((nodeId) => ({ ...own, nodeId }))], true, {
      ...config([1, 2, 3, 4]),
      quorum,
    });
  }
  assert.equal(toleratedWith("lms"), 3);
  assert.equal(toleratedWith("ffsplit", { setting: 1 }), 2);
  assert.equal(toleratedWith("lms", { setting: 1 }), 0);
  assert.equal(toleratedWith("lms", { flag: flagBits.wait_for_all }), 0);
});

test("a dead node's votes are not subtracted again when tolerated failures are counted", () => {
  const [own, second, dead] = poll(0, [1, 2], { quorum: 1 }).nodes;
  assert.ok(second && dead);
  assert.equal(nodeFailuresTolerated([own, second, { ...dead, votes: 2 }], true), 1);
});
