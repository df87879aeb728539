// The headline is what happened to the cluster, and evidence replaces guesses.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { type ExplainedFault, explainIncident, type SystemLogFact } from "../../src/why/text/text.ts";
import type { ClusterManager } from "../../src/why/text/wording.ts";
import {
  absence,
  before,
  clusterOf,
  cutOff,
  ended,
  type Lines,
  merged,
  type Nodes,
  shortName,
  stall,
  START_MS,
  totemOf,
} from "../helpers/journals.ts";

function headlines(nodes: Nodes, isTwoNode = false): readonly string[] {
  return findIncidents(clusterOf(nodes, totemOf(3), isTwoNode)).map(
    (incident) => explainIncident(incident, shortName).headline,
  );
}

/** What n3 recorded while n1 and n2 lost it. */
function faultOf(n3: Lines, ...facts: readonly SystemLogFact[]): ExplainedFault {
  const left = absence(100, "n3");
  const [incident = assert.fail()] = findIncidents(clusterOf({ n1: left, n2: left, n3 }, totemOf(3)));
  return explainIncident(incident, shortName, { facts, manager: "pacemaker" }).faults[0] ?? assert.fail();
}

const gone = (peer: string) => before(150, absence(100, peer));
const losesVote = (seconds: number): Lines => [
  [seconds, "qdevice-vote-lost"],
  [seconds, "quorum-lost"],
];
const gainsVote = (seconds: number): Lines => [
  [seconds, "qdevice-vote-gained"],
  [seconds, "quorum-gained"],
];

test("with two_node, separated nodes are reported as a split brain, but not if one node's journal cannot be read", () => {
  assert.deepEqual(headlines({ n1: gone("n2"), n2: gone("n1") }, true), [
    "Split brain: n1 and n2 were separated, and both sides had quorum (still going on)",
  ]);
  assert.doesNotMatch(headlines({ n1: gone("n2"), n2: null }, true).join(), /Split brain/);
});

test("a split brain is reported if a cut-off node regains quorum through lowered expected votes", () => {
  const n3 = merged(before(150, cutOff(100, "n1", "n2")), [
    [500, "expected-votes-changed", { from: 3, to: 1 }],
    [500, "quorum-gained"],
  ]);
  assert.match(headlines({ n1: gone("n3"), n2: gone("n3"), n3 }).join(), /^Split brain/);
});

test("no split brain is reported for the time in which two separated nodes wait for the quorum device", () => {
  assert.match(
    headlines({ n1: gone("n2"), n2: merged(gone("n1"), losesVote(130)) }).join(),
    /^n2 lost quorum \(still going on\); other nodes kept it/,
  );
  const waiting = { ...clusterOf({ n1: gone("n2"), n2: gone("n1") }, totemOf(3)), nowMs: START_MS + 110_000 };
  assert.equal(findIncidents(waiting)[0]?.impact.kind, "quorum-kept");
});

test("the headline says that quorum moved if the quorum device switches sides, whether seconds or minutes after the split", () => {
  for (const seconds of [120, 900]) {
    const n1 = merged(gone("n2"), losesVote(seconds));
    const n2 = merged(gone("n1"), losesVote(100), gainsVote(seconds + 5));
    assert.match(headlines({ n1, n2 }).at(-1) ?? "", /^No node had quorum for 5 s\. Quorum moved from n1 to n2 /);
  }
});

test("quorum is not reported as moved if the device's vote returns and the other node's journal cannot be read", () => {
  const n2 = merged(gone("n1"), losesVote(100), gainsVote(130));
  const [incident = assert.fail()] = findIncidents({ ...clusterOf({ n1: null, n2 }, totemOf(3)), hasQdevice: true });
  assert.match(explainIncident(incident, shortName).headline, /^n2 lost quorum for 30 s/);
});

test("if corosync has exited on every node, the headline says that all nodes are still down", () => {
  const exit: Lines = [[100, "corosync-lost", ended]];
  assert.deepEqual(headlines({ n1: exit, n2: exit }), [
    "All nodes are down: corosync runs on none of them (still going on)",
  ]);
});

test("the headline reports the cluster as blocked for as long as the token is lost", () => {
  assert.deepEqual(headlines({ n1: stall(100, 145), n2: [] }), ["The cluster was blocked for 45 s, but kept quorum"]);
  assert.deepEqual(headlines({ n1: before(140, stall(100, 145)), n2: [] }), [
    "The cluster is blocked although it reports quorum (still going on)",
  ]);
});

test("a peer that returned while the local corosync restarted is not reported as still missing", () => {
  const n1 = merged(gone("n2"), [
    [500, "corosync-lost", ended],
    [510, "corosync-back"],
    [510, "observation-started", { quorate: true, members: [1, 2] }],
  ]);
  assert.equal(headlines({ n1, n2: null })[0], "The cluster was blocked for 7 s, but kept quorum");
});

test("a network fault's message points to congestion or a wrong MTU only if signs of that were recorded just before it", () => {
  const links = [{ nodeId: 1, nodeName: "n1", link: 0, lossRatio: 0.11, recentLatencySeconds: 0.05, mtuBytes: 1100 }];
  const after = (seconds: number, ...signs: readonly string[]) =>
    faultOf(merged(cutOff(100, "n1", "n2"), [[seconds, "ring-degraded", { signs, retransmits: 167, links }]])).message;
  assert.match(
    after(96, "loss", "latency", "retransmits"),
    /link 0 from n3 to n1 lost 11% .* 50 ms and 167 messages .* congestion/,
  );
  assert.match(after(96, "mtu"), /only 1100 bytes .* wrong MTU/);
  assert.equal(after(10, "loss"), "n3 was cut off from the ring network.");
});

const reset = (since: number): Lines => [[150, "host-booted", { since, wasStopped: false }]];
const fenced: SystemLogFact = {
  kind: "fenced",
  nodeId: 3,
  timeMs: START_MS + 105_000,
  isCause: true,
  message: "n3 was fenced by n1.",
  quotes: ["the entry"],
};

test("a fencing entry in the system log replaces 'probably fenced' in the message, and the network fault stays the cause", () => {
  const { message, quotes, nextSteps } = faultOf(merged(cutOff(100, "n1", "n2"), reset(104)), {
    ...fenced,
    isCause: false,
  });
  assert.equal(message, "n3 was cut off from the ring network. n3 was fenced by n1.");
  assert.deepEqual(quotes, ["the entry"]);
  assert.match(nextSteps.join(), /^network card.* of n3$/);
});

test("a reset's message omits the list of possible causes only if the system log shows that fencing caused it", () => {
  assert.equal(faultOf(reset(90), fenced).message, "n3 went down without a clean shutdown. n3 was fenced by n1.");
  for (const other of [
    { isCause: false },
    { timeMs: START_MS + 145_000 },
    { nodeId: 2 },
    { kind: "carrier-lost" } as const,
  ]) {
    assert.match(faultOf(reset(90), { ...fenced, ...other }).message, /power failure/);
  }
});

test("fencing is found even if it was logged long after the host was back", () => {
  const n3: Lines = [[110, "host-booted", { since: 95, wasStopped: false }]];
  const [incident = assert.fail()] = findIncidents(clusterOf({ n1: stall(100, 160), n3 }, totemOf(30)));
  const { faults } = explainIncident(incident, shortName, {
    facts: [{ ...fenced, timeMs: START_MS + 161_000 }],
    manager: "pacemaker",
  });
  assert.equal(faults[0]?.message, "n3 went down without a clean shutdown. n3 was fenced by n1.");
});

test("a node that was stopped cleanly and reset later is not said to be fenced", () => {
  const n3 = merged([[100, "corosync-lost", ended]], reset(130));
  const [incident = assert.fail()] = findIncidents(clusterOf({ n1: absence(100, "n3", "up"), n3 }, totemOf(3)));
  assert.equal(
    explainIncident(incident, shortName).faults[0]?.message,
    "corosync on n3 was stopped cleanly. Then n3 went down without a clean shutdown.",
  );
});

test("two separated nodes that both keep quorum for 55 s are reported as a split brain with a sync_timeout of 30 s, but not of 60 s", () => {
  const cluster = clusterOf({ n1: gone("n2"), n2: merged(gone("n1"), losesVote(155)) }, totemOf(3));
  const impacts = (syncTimeoutMs: number) =>
    findIncidents({ ...cluster, syncTimeoutMs }).map(({ impact }) => impact.kind);
  assert.deepEqual(impacts(60_000), ["quorum-lost"]);
  assert.equal(impacts(30_000)[0], "split-brain");
});

test("forced quorum and a later shutdown of that node are told in the order in which they happened", () => {
  const forced: Lines = [
    [100, "quorum-lost"],
    [200, "expected-votes-changed", { from: 3, to: 1 }],
    [200, "quorum-gained"],
    [1499, "corosync-lost", ended],
    [1600, "host-booted", { since: 1500, wasStopped: true }],
  ];
  const cluster = clusterOf({ n1: gone("n3"), n2: gone("n3"), n3: merged(gone("n1"), gone("n2"), forced) }, totemOf(3));
  const messages = findIncidents(cluster).flatMap((each) => explainIncident(each, shortName).faults);
  assert.match(messages.map(({ message }) => message).join("\n"), /Quorum was restored on n3 .*\nn3 was shut down/);
});

test("the list of incidents gives the expected votes, and says that lowering them restored quorum", () => {
  const summaries = (to: number) => {
    const votes: Lines = [
      [10, "expected-votes-changed", { from: 3, to: 5 }],
      [100, "quorum-lost"],
      [200, "expected-votes-changed", { from: 5, to }],
      [200, "quorum-gained"],
    ];
    const cluster = clusterOf({ n1: merged(gone("n3"), votes), n2: null, n3: null }, totemOf(3));
    return findIncidents(cluster).flatMap((each) =>
      explainIncident(each, shortName).faults.map(({ summary }) => summary),
    );
  };
  assert.deepEqual(summaries(2), [
    "Expected votes were changed from 3 to 5, as seen by n1",
    "Contact with n3 was lost",
    "Quorum was restored on n1 by lowering expected votes from 5 to 2",
  ]);
  assert.equal(summaries(3)[2], "Quorum was restored on n1 by lowering expected votes from 5 to 3");
});

test("lowering expected votes is named if it restored quorum, also long after the fault began", () => {
  const messages = (...later: Lines) =>
    findIncidents(clusterOf({ n1: merged(gone("n2"), [[100, "quorum-lost"]], later), n2: null }, totemOf(3))).flatMap(
      (incident) => explainIncident(incident, shortName).faults.map(({ message }) => message),
    );
  const lowered = [900, "expected-votes-changed", { from: 2, to: 1 }] as const;
  assert.match(
    messages(lowered, [900, "quorum-gained"]).join("\n"),
    /^Contact with n2 .*\nQuorum was restored on n1 by lowering expected votes from 2 to 1\.$/,
  );
  assert.doesNotMatch(messages(lowered).join(), /restored/);
  const joined = [899.9, "node-joined", { nodeName: "n2" }] as const;
  assert.doesNotMatch(messages(joined, lowered, [900, "quorum-gained"]).join(), /restored/);
  assert.doesNotMatch(messages(lowered, [2000, "quorum-gained"]).join(), /restored/);
});

test("the advice after a reset fits the cluster manager", () => {
  const [incident = assert.fail()] = findIncidents(clusterOf({ n1: absence(100, "n3"), n3: reset(94) }, totemOf(3)));
  const advice = (manager: ClusterManager) =>
    explainIncident(incident, shortName, { facts: [], manager })
      .faults.flatMap(({ nextSteps }) => nextSteps)
      .join();
  assert.match(advice("pacemaker"), /stonith_admin/);
  assert.match(advice("proxmox"), /watchdog-mux/);
  assert.doesNotMatch(advice("proxmox") + advice("unknown"), /stonith_admin/);
});

test("sides for which votequorum has not announced a ring are blocked, and no split brain", () => {
  const drops = (peers: readonly string[], ring: object, later: Lines = []): Lines =>
    merged(
      [[10, "ring-renewed", { ringId: "1.9" }]],
      stall(93, 100),
      peers.map((nodeName) => [100, "node-left", { nodeName, isTokenLost: true, ...ring }]),
      later,
    );
  const split = (...rest: [ring: object, later?: Lines]) =>
    headlines({ n1: drops(["n2"], ...rest), n2: drops(["n1"], ...rest) }).join();
  assert.match(split({ ringId: "1.d" }), /^Split brain/);
  assert.match(split({}), /^The cluster is blocked although it reports quorum/);
  assert.match(
    split({}, [
      [180, "ring-renewed", { ringId: "1.d" }],
      [180, "quorum-lost"],
    ]),
    /^No node has quorum .* blocked for at least 87 s/,
  );
});

test("a quorum device that is removed leaves no incident open, and a failure before that is still reported", () => {
  const edit = (at: number, action: string): Lines => [
    [at, "config-changed", { since: at - 5, subject: "qdevice", action, name: "" }],
  ];
  function told(lostAt: number, ...later: readonly Lines[]): readonly string[] {
    const n1 = merged([[lostAt, "qdevice-vote-lost"]], edit(1000, "removed"), ...later);
    const incidents = findIncidents({ ...clusterOf({ n1 }, totemOf(3)), hasQdevice: later.length > 0 });
    assert.ok(incidents.every(({ endMs }) => endMs < Infinity));
    return incidents.flatMap(({ faults }) => faults.map(({ cause }) => cause));
  }
  assert.deepEqual(told(960), ["reconfigured"]);
  assert.deepEqual(told(1040), ["reconfigured"]);
  assert.deepEqual(told(2000), ["reconfigured"]);
  assert.deepEqual(told(990, edit(5000, "added"), [[5003, "qdevice-vote-gained"]]), ["reconfigured", "reconfigured"]);
  assert.deepEqual(told(500), ["qdevice", "reconfigured"]);
});
