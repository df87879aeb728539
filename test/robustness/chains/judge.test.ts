// The judge notices each kind of false answer.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { FaultDocument, IncidentDocument } from "../../../src/api/incidents.ts";
import { randomChain } from "./chain.ts";
import { judge } from "./judge.ts";
import type { Injection, Truth } from "./recording.ts";

const together = (atMs: number, members: readonly number[]) =>
  members.map((nodeId) => ({ nodeId, atMs, members, quorate: members.length > 1 }));

/** node3 is cut off for a minute. Later its corosync is killed, and stays down. */
const truth: Truth = {
  cluster: "3 nodes",
  nodes: 3,
  detectionMs: 8000,
  startMs: 0,
  askedMs: 150_000,
  injections: [
    { action: "cut", nodeId: 3, fromMs: 0, doneMs: 0, untilMs: 60_000 },
    { action: "kill corosync", nodeId: 3, fromMs: 100_000, doneMs: 100_000 },
  ],
  views: [
    ...together(-20_000, [1, 2, 3]),
    ...together(8000, [1, 2]),
    ...together(8000, [3]),
    ...together(62_000, [1, 2, 3]),
    { nodeId: 3, atMs: 100_000 },
    ...together(108_000, [1, 2]),
  ],
};
const cut: FaultDocument = {
  cause: "isolated",
  nodes: ["node3"],
  links: [],
  startMs: 1000,
  endMs: 62_000,
  reset: [],
  shutDown: [],
  times: 1,
  nodeIds: [3],
  message: "Any wording.",
};
const crash: FaultDocument = { ...cut, cause: "crashed", startMs: 100_000, endMs: null };

const harmless: IncidentDocument = {
  startMs: 0,
  faults: [],
  quorumLost: [],
  lostMs: 0,
  outageMs: 0,
  isKept: true,
  impact: "unknown",
  blockedMs: 0,
  isOngoing: false,
  headline: "Any wording.",
};

function verdictOf(changes: Partial<IncidentDocument>): string {
  const incident = { ...harmless, startMs: 8000, faults: [cut, crash], quorumLost: ["node3"], lostMs: 54_000 };
  return judge(truth, [{ ...incident, ...changes }]).verdict;
}

const withCut = (changes: Partial<FaultDocument>) => ({ faults: [{ ...cut, ...changes }, crash] });

test("the judge rates an answer as right if it names the injected cause, and as open if it lists possible causes", () => {
  assert.equal(verdictOf({}), "right");
  assert.equal(verdictOf(withCut({ cause: "vanished" })), "open");
});

const lies: Record<string, Partial<IncidentDocument>> = {
  "a cause other than the injected one": withCut({ cause: "paused" }),
  "a healthy node among the failed ones": withCut({ nodes: ["node2", "node3"] }),
  "two occurrences of a fault that happened once": withCut({ times: 2 }),
  "a start 30 s after the fault began": withCut({ startMs: 30_000 }),
  "an end 30 s before the fault ended": withCut({ endMs: 30_000 }),
  "a fault as ongoing that has ended": withCut({ endMs: null }),
  "a reset that never happened": withCut({ reset: ["node3"] }),
  "a pause of unknown time that never happened": withCut({ undated: [{ cause: "paused", node: "node3" }] }),
  "that no node left, although one did": withCut({
    cause: "interrupted",
    message: "The cluster was blocked without any node leaving.",
  }),
  "the same crash twice": { faults: [cut, crash, crash] },
  "no fault for a node that is still down": { faults: [cut] },
  "a quorum loss on a node that kept quorum": { quorumLost: ["node1", "node3"] },
  "a quorum loss as shorter than it was": { lostMs: 0 },
  "a quorum loss whose minimum and maximum duration are both too short": { lostMs: 0, maxLostMs: 30_000 },
  "an outage while two nodes had quorum": { outageMs: 54_000 },
  "a split brain that never happened": { impact: "split-brain" },
  "that all nodes were down, although two kept running": { impact: "all-down" },
};
for (const [lie, changes] of Object.entries(lies)) {
  test(`the judge rates an answer as wrong if it reports ${lie}`, () => assert.equal(verdictOf(changes), "wrong"));
}

test("the judge lets `why` date a power failure to an earlier pause only if the node has not run in between", () => {
  function verdictAfterPauseUntil(untilMs: number): string {
    const injections: Truth["injections"] = [
      { action: "pause", nodeId: 3, fromMs: 0, doneMs: 0, untilMs },
      { action: "power off", nodeId: 3, fromMs: 30_000, doneMs: 30_000, untilMs: 60_000 },
    ];
    const faults: FaultDocument[] = [{ ...cut, cause: "reset" }];
    return judge({ ...truth, injections }, [{ ...harmless, faults }]).verdict;
  }
  assert.equal(verdictAfterPauseUntil(30_000), "open");
  assert.equal(verdictAfterPauseUntil(29_000), "wrong");
});

test("a pause that `why` reports without a time accounts for only one injected pause, and for none if the surrounding fault has no definite cause", () => {
  const pause = (fromMs: number): Injection => ({
    action: "pause",
    nodeId: 3,
    fromMs,
    doneMs: fromMs,
    untilMs: fromMs + 10_000,
  });
  function openOf(cause: FaultDocument["cause"], ...pauses: Injection[]): number {
    const undated = [{ cause: "paused", node: "node3" }] as const;
    const { faults } = withCut({ cause, undated });
    return judge({ ...truth, injections: [...truth.injections, ...pauses] }, [{ ...harmless, faults }]).open.length;
  }
  assert.equal(openOf("isolated", pause(20_000)), 0);
  assert.equal(openOf("isolated", pause(20_000), pause(40_000)), 1);
  assert.equal(openOf("vanished", pause(20_000)), 2);
});

test("the judge lets `why` call a hang a pause only if it was too short for the exporter to notice", () => {
  function verdictAfter(untilMs: number): string {
    const injections: Injection[] = [{ action: "freeze corosync", nodeId: 3, fromMs: 0, doneMs: 0, untilMs }];
    const faults: FaultDocument[] = [{ ...cut, cause: "paused", endMs: untilMs }];
    return judge({ ...truth, injections, views: together(-20_000, [1, 2, 3]) }, [{ ...harmless, faults }]).verdict;
  }
  assert.equal(verdictAfter(3000), "right");
  assert.equal(verdictAfter(5000), "wrong");
});

test("the judge lets `why` name either side of a split, but no other nodes", () => {
  const split: Truth = {
    ...truth,
    nodes: 4,
    injections: [1, 2].map((nodeId) => ({ action: "separate", nodeId, fromMs: 0, doneMs: 0, untilMs: 60_000 })),
    views: [
      ...together(-20_000, [1, 2, 3, 4]),
      ...together(8000, [1, 2]),
      ...together(8000, [3, 4]),
      ...together(62_000, [1, 2, 3, 4]),
    ],
  };
  function verdictNaming(...nodes: string[]): string {
    const faults: FaultDocument[] = [{ ...cut, cause: "split", nodes }];
    return judge(split, [{ ...harmless, faults }]).verdict;
  }
  assert.equal(verdictNaming("node1", "node2"), "right");
  assert.equal(verdictNaming("node3", "node4"), "right");
  assert.equal(verdictNaming("node2", "node3"), "wrong");
});

test("the same seed draws the same chain of faults", () => {
  assert.deepEqual(randomChain(7), randomChain(7));
  assert.notDeepEqual(randomChain(7), randomChain(8));
});
