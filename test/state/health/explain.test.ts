// Texts name a cause only where the facts of this node decide it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import type { ClusterConfig } from "../../../src/state/cmap/cluster-config.ts";
import type { CmapStats, KnetLink } from "../../../src/state/cmap/cmap-stats.ts";
import type { CorosyncEvent, NodeInfo } from "../../../src/state/quorum/corosync-event.ts";
import { findingsAboutQuorum, nonMemberNames, quorumSummaryText } from "../../../src/state/health/explain.ts";
import { findingText } from "../../../src/state/health/finding.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { at, cmap, config, healthy, membership, poll, run } from "../../helpers/events.ts";

interface Facts {
  readonly members?: readonly number[];
  readonly own?: Partial<NodeInfo>;
  readonly config?: Partial<ClusterConfig>;
  readonly options?: ClusterConfig["quorum"];
  readonly link?: Partial<KnetLink>;
  readonly totem?: Partial<CmapStats["totem"]>;
  readonly pauseMs?: number;
}

const LOST_MS = 200_000;

/** What node 1 of three says: the summary, the missing nodes, and what it knows. */
function said(facts: Facts): string {
  const { members = [1, 2, 3], pauseMs } = facts;
  const read = cmap(LOST_MS + 1, facts.link);
  const conf = { ...read.config, ...facts.config };
  const pauses = pauseMs === undefined ? [] : [{ realtimeMs: at(pauseMs).realtimeMs, delaySeconds: 4 }];
  const later: CorosyncEvent = {
    ...read,
    config: { ...conf, quorum: { ...conf.quorum, ...facts.options } },
    stats: read.stats && { ...read.stats, pauses, totem: { ...read.stats.totem, ...facts.totem } },
  };
  const polled = poll(LOST_MS, members, facts.own);
  const [own, ...peers] = polled.nodes;
  const { state } = run(
    [
      cmap(LOST_MS - 1),
      ...membership(LOST_MS, members),
      { ...polled, nodes: [own, ...peers.map((peer) => ({ ...peer, flags: own.flags }))] },
      later,
    ],
    healthy,
  );
  const shown = currentQuorumState(state, at(LOST_MS + 1));
  assert.ok(shown !== undefined);
  const absent = nonMemberNames(shown).join(", ");
  const known = findingsAboutQuorum(state, shown, at(LOST_MS + 1)).map(findingText);
  return [`${quorumSummaryText(shown)}.`, absent && `Missing: ${absent}.`, ...known]
    .filter((text) => text !== "")
    .join(" ");
}

test("the status text names a missing node without giving a cause, even if the link to it is down", () => {
  const healthyText = "quorate, 3 of 3 votes, tolerates 1 failure.";
  assert.equal(said({}), healthyText);
  const text = "quorate, 2 of 3 votes, tolerates no failure. Missing: node2.";
  assert.equal(said({ members: [1, 3] }), text);
  const isDown = { connected: false };
  assert.equal(said({ members: [1, 3], link: isDown }), text);
});

test("with wait_for_all and no quorum, the summary says that all votes are needed", () => {
  const own = { flags: flagBits.wait_for_all };
  assert.match(said({ members: [1], own }), /1 of 3 votes, 3 needed.*for_all:/);
  assert.match(said({ members: [1] }), /1 of 3 votes, 2 needed/);
});

test("a node that was removed from corosync.conf reports that, and does not list the other nodes as missing", () => {
  const { nodes } = config([2, 3]);
  const text = said({ members: [1], config: { nodes } });
  assert.match(text, /does not list the node ID 1 of this node/);
  assert.doesNotMatch(text, /Missing/);
});

test("a configured node that corosync has never seen is reported as never having joined", () => {
  const { nodes } = config([1, 2, 3, 4]);
  const text = said({ config: { nodes } });
  assert.match(text, /Missing: node4\. node4 never joined/);
});

test("a missing node is shown with its ID if another node has the same name", () => {
  const nodes = config([1, 2, 3]).nodes.map((node) => {
    return { ...node, name: "web" };
  });
  const text = said({ members: [1, 3], config: { nodes } });
  assert.match(text, /Missing: web \(ID 2\)\./);
});

test("if a peer's higher expected votes raise the quorum, the status text gives that as the reason", () => {
  const [own, second, third] = poll(0, [1, 3]).nodes;
  assert.ok(second !== undefined && third !== undefined);
  const raised = { quorum: 3, highestExpected: 4, flags: 0 };
  const { state } = run(
    [
      ...membership(2000, [1, 3]),
      {
        kind: "poll",
        at: at(2000),
        askedAt: at(2000),
        nodes: [{ ...own, ...raised }, second, { ...third, expectedVotes: 4 }],
      },
    ],
    healthy,
  );
  const shown = currentQuorumState(state, at(2000));
  assert.ok(shown !== undefined);
  assert.match(quorumSummaryText(shown), /2 of 3 votes, 3 needed/);
  assert.match(findingsAboutQuorum(state, shown, at(2000)).map(findingText).join(), /another node expected 4/);
});

test("an expected_votes that differs from the node list is reported, with a split brain warning if two halves could both get quorum", () => {
  const saidOf = (expected?: number, flags: number = flagBits.quorate) => {
    const options = expected ? { "quorum.expected_votes": expected } : {};
    const expectedVotes = Math.max(3, expected ?? 3);
    return said({ options, own: { flags, expectedVotes } });
  };
  const isRisk = (...given: Parameters<typeof saidOf>) => saidOf(...given).includes("two halves");
  assert.match(saidOf(5), /lists 3 votes, but sets expected_votes: 5\.$/);
  assert.doesNotMatch(saidOf(3), /expected_votes/);
  assert.equal(isRisk(1), true);
  assert.equal(isRisk(2), false);
  assert.equal(isRisk(), false);
  assert.equal(isRisk(1, flagBits.quorate | flagBits.two_node), false);
  assert.equal(isRisk(1, flagBits.quorate | flagBits.two_node | flagBits.wait_for_all), true);
});

test("the quorum device is mentioned when it does not vote, or when quorum depends on it", () => {
  const { quorate, qdevice_registered, qdevice_cast_vote } = flagBits;
  const flags = quorate | qdevice_registered | qdevice_cast_vote;
  const hasQdevice = { hasQdevice: true };
  const lms = { flags, qdeviceVotes: 2, totalVotes: 4, quorum: 3 };
  const options = { "quorum.device.net.algorithm": "lms" };
  assert.match(
    said({ own: { ...lms, totalVotes: 5, flags: flags | flagBits.wait_for_all }, config: hasQdevice, options }),
    /tolerates no failure\..*keeps its last vote/,
  );
  assert.match(
    said({ members: [1, 3], own: lms, config: hasQdevice, options }),
    /tolerates 1 failure\..*Without the quorum device/,
  );
  assert.match(said({ config: hasQdevice }), /does not vote/);
});

test("the status text reports a failure to agree on members, a refused reload, and a scheduling pause near the quorum loss", () => {
  const totem = { firewallEnabledOrNicFailure: true };
  assert.match(said({ totem }), /could not agree.*for a long time/);
  assert.match(said({ config: { isReloadFailed: true } }), /refused the last/);
  const members = [1];
  assert.match(said({ members, pauseMs: LOST_MS - 1000 }), /for 4\.0 s/);
  assert.doesNotMatch(said({ members, pauseMs: 10_000 }), /CPU time/);
});

test("two_node with more than two nodes is reported, because two partitions can have quorum", () => {
  const own = { flags: flagBits.quorate | flagBits.two_node };
  const isTold = (nodeIds: readonly number[]) => said({ own, config: config(nodeIds) }).includes("two partitions");
  assert.equal(isTold([1, 2, 3]), true);
  assert.equal(isTold([1, 2]), false);
});

test("an unregistered quorum device is reported as not running, and a registered one without a vote points to the qnetd host", () => {
  const facts = { config: { hasQdevice: true }, options: { "quorum.device.net.host": "arbiter" } };
  assert.match(said(facts), /corosync-qdevice is not running/);
  const flags = flagBits.quorate | flagBits.qdevice_registered;
  assert.match(said({ ...facts, own: { flags } }), /not connected.*on arbiter, TCP port 5403/);
});

test("the advice for a node that cannot join mentions the authkey only if one is used, and loopback only if a lone node is bound to it", () => {
  const unnamed = { nodeId: 4, name: "4", votes: 1, addresses: ["db4"] };
  const nodes = [...config([1, 2, 3]).nodes, unnamed];
  assert.doesNotMatch(said({ config: { nodes, boundAddresses: ["10.0.0.1"] } }), /authkey|loopback/);
  assert.match(said({ config: { nodes, isAuthenticated: true } }), /db4 never joined.*authkey/);
  const onLoopback = { boundAddresses: ["127.0.1.1"] };
  assert.doesNotMatch(said({ config: onLoopback }), /loopback/);
  assert.match(said({ config: onLoopback, members: [1] }), /loopback address 127\.0\.1\.1/);
});
