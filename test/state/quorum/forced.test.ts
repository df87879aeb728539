// When votes count as forced, as node 1 of three sees it. test/robustness/modes/ compares the same with real clusters.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CmapValues } from "../../../src/state/cmap/cluster-config.ts";
import { detectAllFindings } from "../../../src/state/health/explain.ts";
import type { CorosyncEvent, NodeInfo } from "../../../src/state/quorum/corosync-event.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { cmap, config, healthy, membership, nodelist, poll, restarted, run } from "../../helpers/events.ts";

const BARRIER = "runtime.votequorum.ev_barrier";
const TRACKED = "runtime.votequorum.ev_tracking_barrier";

const alone = run(membership(1_000, [1]), healthy).state;

function read(ms: number, quorum: CmapValues = {}, nodeIds = [1, 2, 3]): CorosyncEvent {
  return { ...cmap(ms), config: { ...config(nodeIds), quorum } };
}

/** corosync shows these votes from 2 s on, and cmap is read twice. */
function showing(own: Partial<NodeInfo>, quorum: CmapValues = {}): readonly CorosyncEvent[] {
  const shown = { flags: flagBits.quorate, ...own };
  return [poll(2_000, [1], shown), read(2_500, quorum), poll(3_000, [1], shown), read(4_500, quorum)];
}

function outcomeOf(events: readonly CorosyncEvent[]) {
  const { state, changes } = run(events, alone);
  const now = events.at(-1)?.at ?? assert.fail();
  const findings = detectAllFindings(state, currentQuorumState(state, now) ?? assert.fail(), now);
  return {
    state,
    message: findings.find(({ code }) => code === "expected-votes-lowered")?.message ?? "",
    kinds: changes.map(({ kind }) => kind).filter((kind) => kind.startsWith("votes-")),
  };
}

const lastManStanding = flagBits.quorate | flagBits.last_man_standing;

const cases: Readonly<Record<string, readonly [events: readonly CorosyncEvent[], message: RegExp]>> = {
  "lowered expected votes are forced": [showing({ expectedVotes: 1 }, { [BARRIER]: 1 }), /are 1 instead of the 3 /],
  "expected votes that a node has adopted from such a partition are forced": [
    showing({ expectedVotes: 2 }, { [BARRIER]: 3 }),
    /are 2 instead of the 3 /,
  ],
  "raised votes of a member are forced": [showing({ votes: 2 }), /^The votes of node1 are 2 instead of the 1 /],
  "a typed number to which corosync has added the vote of the quorum device is forced": [
    showing({ expectedVotes: 3, qdeviceVotes: 1 }, { [BARRIER]: 2 }),
    /are 3 instead of the 4 /,
  ],
  "the expected votes that a start gives beside a quorum device are not forced": [
    showing({ expectedVotes: 3, qdeviceVotes: 1 }, { [BARRIER]: 3 }),
    /^$/,
  ],
  "a typed number with last_man_standing is forced": [
    showing({ expectedVotes: 1, flags: lastManStanding }, { [BARRIER]: 1 }),
    /are 1 instead of the 3 /,
  ],
  "what last_man_standing has lowered is not forced, even if a lower number was once typed": [
    showing({ expectedVotes: 2, flags: lastManStanding }, { [BARRIER]: 1 }),
    /^$/,
  ],
  "tracked votes that lack a new node are not forced": [
    showing({ expectedVotes: 2 }, { [BARRIER]: 2, [TRACKED]: 2 }),
    /^$/,
  ],
};

for (const [title, [events, message]] of Object.entries(cases)) {
  test(title, () => assert.match(outcomeOf(events).message, message));
}

test("a reload that removes or adds a node is never recorded as forced, whichever is read first", () => {
  const fewer = (ms: number) => poll(ms, [1], { expectedVotes: 2 });
  for (const events of [
    [fewer(2_000), fewer(3_000), read(4_500, {}, [1, 2]), fewer(5_000)],
    // The old node list was read just before the reload, and its event comes just after.
    [fewer(2_000), read(2_010), fewer(3_000), read(4_500, {}, [1, 2])],
    [read(2_000, {}, [1, 2, 3, 4]), poll(2_010, [1], { expectedVotes: 4 }), read(4_500, {}, [1, 2, 3, 4])],
  ]) {
    assert.deepEqual(outcomeOf(events).kinds, []);
  }
});

test("forced votes are recorded once, also across a restart of the exporter, and end with the return of the nodes", () => {
  const forced = showing({ expectedVotes: 1 });
  assert.deepEqual(outcomeOf([...forced, ...membership(5_000, [1, 2, 3])]).kinds, ["votes-forced", "votes-restored"]);
  assert.equal(restarted(outcomeOf(forced).state, 6_000).known.areVotesForced, true);
});

test("forced votes do not end on a poll during a membership change, whose votes are not final", () => {
  const joining = [nodelist(5_000, [1, 2]), poll(5_100, [1, 2])];
  assert.deepEqual(outcomeOf([...showing({ expectedVotes: 1 }), ...joining]).kinds, ["votes-forced"]);
});

test("votes that only the typed number shows to be forced are reported with the first read of that number", () => {
  const shown = (ms: number, expectedVotes: number) => poll(ms, [1], { expectedVotes, qdeviceVotes: 2 });
  const lowered = [read(1_000, { [BARRIER]: 3 }), shown(1_500, 5), shown(2_000, 3), shown(3_000, 3)];
  assert.deepEqual(outcomeOf([...lowered, read(3_500, { [BARRIER]: 1 })]).kinds, ["votes-forced"]);
});

test("votes that last_man_standing has lowered are no longer suspected after the next read", () => {
  const shown = (ms: number) => poll(ms, [1], { expectedVotes: 2, flags: lastManStanding });
  const adapted = [read(1_500, { [BARRIER]: 3 }), shown(2_000), read(3_500, { [BARRIER]: 3 }), shown(4_000)];
  const { kinds, state } = outcomeOf(adapted);
  assert.deepEqual([kinds, state.votesDifferSince], [[], undefined]);
});

test("two reloads that replace a node within seconds are not recorded as forced", () => {
  const fewer = (ms: number) => poll(ms, [1], { expectedVotes: 2 });
  const removed = [read(1_500), fewer(2_000), read(2_500, {}, [1, 2]), fewer(3_000)];
  assert.deepEqual(outcomeOf([...removed, read(4_500, {}, [1, 2, 4])]).kinds, []);
});
