// `why` tells an outage while a node is dead, and claims nothing about a time that no journal covers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import { createNodeNameLookup } from "../../src/why/names.ts";
import type { ClusterRecords } from "../../src/why/records.ts";
import { incidentDocument } from "../../src/why/text/document.ts";
import { clusterOf, cutOff, ended, type Lines, merged, shortName, totemOf } from "../helpers/journals.ts";
import { leadingIncident, tell } from "./generated-answers.ts";
import { generatedErrors } from "./generated-judge.ts";
import { play, recordsOf, reportOf, type Step } from "./simulated-cluster.ts";

interface Example {
  readonly size: number;
  readonly isTwoNode?: boolean;
  readonly steps: readonly Step[];
  /** The node that `why` is asked about. */
  readonly asked?: number;
  readonly headline: RegExp;
}

const upTo = (size: number) => Array.from({ length: size }, (_, index) => index + 1);
const prose = (text: string) => text.replace(/\s+/g, " ");
const documentsOf = (cluster: ClusterRecords) =>
  findIncidents(cluster).map((each) => incidentDocument(each, shortName));

// The others drop a node that fails after 7 s.
const examples: Readonly<Record<string, Example>> = {
  "the outage comes before the longer loss of one node, while another node is dead": {
    size: 3,
    steps: [
      [0, "reset", [3]],
      [10, "cut", [2]],
      [25, "force", [1]],
      [20, "heal", [2]],
    ],
    headline: /^n1 and n2 had no quorum for 25 s; no data from n3\. n2 lost quorum for 45 s/,
  },
  "a dead switch is not told as the loss of the node whose port came back last": {
    size: 5,
    steps: [
      [0, "shut down", [5]],
      [600, "cut", upTo(4)],
      [20, "heal", upTo(3)],
      [25, "heal", [4]],
    ],
    headline: /^4 nodes had no quorum for 20 s; no data from n5\. n4 lost quorum for 45 s/,
  },
  "why NODE leads with the power failure after which that node stayed off": {
    size: 3,
    steps: [
      [0, "reset", upTo(3)],
      [15, "start", [1]],
      [40, "start", [2]],
    ],
    asked: 3,
    headline: /^n1 and n2 had no quorum for 62 s; no data from n3 \(not everything is back yet\)$/,
  },
  "an outage keeps its length after a node was removed": {
    size: 4,
    steps: [
      [0, "stop", upTo(4)],
      [15, "start", upTo(4)],
      [600, "remove", upTo(4)],
    ],
    headline: /^n1, n2 and n3 had no quorum for 15 s; no data from n4$/,
  },
  "a pair that is rebooted in turn has no outage if an exporter starts late": {
    size: 2,
    isTwoNode: true,
    steps: [
      [0, "shut down", [2]],
      [15, "boot without exporter", [2]],
      [10, "reboot", [1]],
      [10, "start exporter", [2]],
    ],
    headline: /^No node recorded a loss of quorum$/,
  },
  "why NODE leads with an outage that its replaced journal lacks, and not with an earlier reboot": {
    size: 3,
    steps: [
      [0, "reboot", [3]],
      [580, "reset", upTo(3)],
      [23, "delete journal", [3]],
      [30, "start", upTo(3)],
    ],
    asked: 3,
    headline: /^n1 and n2 had no quorum for 60 s; no data from n3$/,
  },
  "the power failure of the last node of a pair leads, and not the earlier stop of the other": {
    size: 2,
    isTwoNode: true,
    steps: [
      [0, "shut down", [2]],
      [70, "reset", [1]],
      [30, "start", [1]],
    ],
    headline: /^n1 has no quorum \(still going on\); no data from n2\. n1 waits for n2$/,
  },
  "the fencing of one node of a two_node pair is no outage while the exporter of the other is down": {
    size: 2,
    isTwoNode: true,
    steps: [
      [0, "shut down", [1]],
      [20, "boot without exporter", [1]],
      [600, "cut", [2]],
      [15, "reset", [2]],
      [30, "heal", [2]],
      [5, "start", [2]],
    ],
    headline: /^corosync was down on n2; the state of the other nodes is unknown$/,
  },
  "if the nodes without data may have kept quorum, the headline still names each node that lost it": {
    size: 5,
    steps: [
      [0, "cut", [1, 2]],
      [20, "heal", [1]],
      [40, "heal", [2]],
      [600, "delete journal", [3, 4, 5]],
    ],
    headline: /^n2 lost quorum for 60 s, and n1 for a shorter time;/,
  },
  "a node that cannot join at a cold start does not take the lead from the outage": {
    size: 3,
    steps: [
      [0, "stop", upTo(3)],
      [600, "cut", [1]],
      [20, "start", [1]],
      [5, "start", upTo(3)],
      [90, "heal", [1]],
    ],
    headline: /^No node had quorum for 10 min 32 s/,
  },
  "an outage that goes on leads, also if a later incident is not over either": {
    size: 2,
    isTwoNode: true,
    steps: [
      [5, "cut", [2]],
      [90, "reboot", [2]],
      [5, "reboot", [2]],
      [90, "reset", [1, 2]],
      [45, "start", [1, 2]],
    ],
    headline: /^No node has quorum \(still going on\)/,
  },
  "an outage of hours has two units": {
    size: 3,
    steps: [
      [0, "stop", upTo(3)],
      [3 * 3600 + 29 * 60, "start", upTo(3)],
    ],
    headline: /^No node had quorum for 3 h 29 min\. All nodes were down: corosync ran on none of them$/,
  },
  "the length of an outage does not stand beside the claim that corosync ran nowhere, if it did run": {
    size: 3,
    steps: [
      [0, "stop", upTo(3)],
      [15, "start", [1]],
      [45, "start", upTo(3)],
    ],
    headline: /^No node had quorum for 60 s\. All nodes were down for a part of that time$/,
  },
};

for (const [title, { size, isTwoNode, steps, asked, headline }] of Object.entries(examples)) {
  test(title, () => {
    assert.deepEqual(generatedErrors(size, steps, isTwoNode), []);
    const played = play(size, steps, isTwoNode);
    assert.match(leadingIncident(tell(played), asked ? [asked] : [], played)?.headline.words ?? "", headline);
  });
}

test("the beginning and the end of an outage stand in the text, also in the list of other incidents", () => {
  const coldStart: readonly Step[] = [
    [0, "stop", upTo(3)],
    [15, "start", [1]],
    [40, "start", [2]],
    [35, "start", [3]],
  ];
  const textOf = (steps: readonly Step[]) => prose(reportOf(recordsOf(play(3, steps))));
  assert.match(textOf(coldStart), /12:01:40 No node had quorum for 55 s\. Quorum was back at 12:02:35\./);
  assert.match(
    textOf([...coldStart, [600, "cut", [3]]]),
    /Other incidents .* began at 12:01:40, and ended at 12:02:35/,
  );
});

test("if the other node of a pair may have kept quorum, a line still says for how long this one had none", () => {
  const { n1 = [] } = play(
    2,
    [
      [0, "reset", [1, 2]],
      [23, "start", [1]],
      [90, "start", [2]],
    ],
    true,
  ).journals;
  assert.match(
    prose(reportOf(recordsOf({ nodeIds: [1, 2], journals: { n1 }, isTwoNode: true }))),
    /UTC n1 was without quorum for 90 s .* 12:01:40 n1 had no quorum for 120 s; no data from n2\. Quorum was back at 12:03:40/,
  );
});

test("a restart on a node that can query nobody is no outage", () => {
  const { n1 = [] } = play(3, [[0, "restart", [1]]]).journals;
  assert.doesNotMatch(reportOf(recordsOf({ nodeIds: upTo(3), journals: { n1 } })), /had no quorum|No node had/);
});

test("a restart in a two_node pair does not become an outage when the other node is removed later", () => {
  const { n1 = [] } = play(2, [[0, "reboot", [1]]], true).journals;
  const removal: Lines = [
    [900, "node-left", { nodeName: "n2", isTokenLost: false }],
    [905, "config-changed", { since: 904, subject: "node", action: "removed", name: "n2", nodeId: 2 }],
    [905, "config-changed", { since: 904, subject: "option", action: "removed", name: "two_node" }],
  ];
  const text = reportOf(recordsOf({ nodeIds: [1], journals: { n1: merged(n1, removal) } }));
  assert.doesNotMatch(prose(text), /had no quorum|No node had/);
});

test("a note says that a node without data has been removed", () => {
  const steps: readonly Step[] = [
    [0, "restart", upTo(4)],
    [600, "remove", upTo(4)],
  ];
  assert.match(prose(reportOf(recordsOf(play(4, steps)))), /Note n4 was removed from the cluster later/);
});

test("an outage names the node that stayed off after it, also once that is removed and another has its ID", () => {
  const { n1 = [], n2 = [] } = play(3, [
    [0, "reset", upTo(3)],
    [23, "start", [1, 2]],
  ]).journals;
  // Neither of the others has seen n3 leave, so only its removal has its name.
  const removal: Lines = [
    [900, "config-changed", { since: 899, subject: "node", action: "removed", name: "n3", nodeId: 3 }],
  ];
  const newNode = { nodeName: "new3" };
  const addition: Lines = [
    [2000, "node-added", { ...newNode, isMember: false }],
    [2010, "node-joined", newNode],
  ];
  const n3: Lines = [
    [2010, "exporter-started"],
    [2011, "observation-started", { since: 2010, quorate: true, members: upTo(3) }],
  ];
  const removed = { n1: merged(n1, removal), n2: merged(n2, removal) };
  const replaced = { n1: merged(removed.n1, addition), n2: merged(removed.n2, addition), n3 };
  for (const [journals, names] of [
    [removed, ["n1", "n2"]],
    [replaced, ["n1", "n2", "new3"]],
  ] as const) {
    const cluster = recordsOf({ nodeIds: upTo(names.length), journals });
    const nameOf = createNodeNameLookup(
      names.map((name, index) => ({ nodeId: index + 1, name })),
      cluster,
    );
    const { headline, outageMs, impact } = incidentDocument(findIncidents(cluster)[0] ?? assert.fail(), nameOf);
    assert.deepEqual(
      [headline, outageMs, impact],
      ["n1 and n2 had no quorum for 30 s; no data from n3", null, "quorum-lost"],
    );
  }
});

test("a removal stays the cause of a stop after another node has got the same ID", () => {
  const { n1 = [], n2 = [] } = play(3, [[0, "remove", upTo(3)]]).journals;
  const addition: Lines = [[2000, "node-added", { nodeName: "new3", isMember: false }]];
  const journals = { n1: merged(n1, addition), n2: merged(n2, addition) };
  const [{ faults } = assert.fail()] = documentsOf(recordsOf({ nodeIds: upTo(3), journals }));
  assert.match(faults[0]?.message ?? "", /left, and was removed from corosync\.conf/);
});

test("if the exporters start long after a power failure, the outage is known only until the hosts booted", () => {
  const journal = (isQuorate: boolean, uptime: number): Lines => [
    [0, "exporter-started", { monotonicSeconds: 5000 }],
    [0, "observation-started", { quorate: true, members: [1, 2], monotonicSeconds: 5000 }],
    [200 + uptime, "host-booted", { since: 100, wasStopped: false, monotonicSeconds: uptime }],
    [200 + uptime, "exporter-started", { since: 100, monotonicSeconds: uptime }],
    [
      201 + uptime,
      "observation-started",
      { since: 99, quorate: isQuorate, members: [1, 2], monotonicSeconds: uptime + 1 },
    ],
  ];
  for (const lines of [journal(true, 60), journal(false, 3600)]) {
    const [{ headline, outageMs } = assert.fail()] = documentsOf(clusterOf({ n1: lines, n2: lines }, totemOf(3)));
    assert.match(headline, /^No node had quorum for at least 100 s/);
    assert.equal(outageMs, null);
  }
});

test("a node whose exporter was stopped before its reboot does not count as down, because corosync may have run on", () => {
  const start: Lines = [
    [0, "exporter-started"],
    [0, "observation-started", { quorate: true, members: [1, 2] }],
  ];
  const n1 = merged(start, [
    [200, "corosync-lost", ended],
    [230, "corosync-back"],
    [230, "observation-started", { since: 199, quorate: true, members: [1, 2] }],
  ]);
  const n2 = merged(start, [
    [600, "host-booted", { since: 100, wasStopped: true }],
    [600, "exporter-started", { since: 100 }],
    [610, "observation-started", { since: 99, quorate: true, members: [1, 2] }],
  ]);
  const [restart = assert.fail()] = documentsOf(clusterOf({ n1, n2 }, totemOf(3), true)).filter(({ faults }) =>
    faults.some(({ nodes }) => nodes.includes("n1")),
  );
  assert.equal(restart.outageMs, null);
  assert.doesNotMatch(restart.headline, /No node had/);
});

test("a loss that a node still had after one boot does not end there, if it is found over after the next", () => {
  const boot = (seconds: number, quorate: boolean): Lines => [
    [seconds, "host-booted", { since: seconds - 20, wasStopped: false }],
    [seconds, "exporter-started", { since: seconds - 20 }],
    [seconds + 5, "observation-started", { since: seconds - 21, quorate, members: quorate ? [1, 2] : [1] }],
  ];
  const n1 = merged(
    cutOff(100, "n2").filter(([seconds]) => seconds <= 100),
    boot(200, false),
    boot(500, true),
  );
  assert.match(prose(reportOf(clusterOf({ n1, n2: null }, totemOf(3)))), /12:03:25 n1 was without quorum for/);
});

test("resets a minute after a loss of quorum are not called a power failure, because watchdogs do that", () => {
  const causesAfter = (steps: readonly Step[]) =>
    documentsOf(recordsOf(play(4, [...steps, [60, "reset", [1, 2]], [30, "start", upTo(4)]]))).flatMap(({ faults }) =>
      faults.map(({ cause }) => cause),
    );
  assert.ok(!causesAfter([[0, "stop", [3, 4]]]).includes("power-failure"));
  assert.ok(causesAfter([[0, "stop", [4]]]).includes("power-failure"));
});

test("a cluster of one that loses quorum for a moment has no other nodes that kept it", () => {
  const n1: Lines = [
    [100, "quorum-lost"],
    [100, "quorum-gained"],
  ];
  const [{ headline, isKept } = assert.fail()] = documentsOf(clusterOf({ n1 }, totemOf(3)));
  assert.deepEqual([headline, isKept], ["n1 lost quorum", false]);
});

test("with 32 nodes, a headline with nodes without data fits in two lines", () => {
  for (const [off, late] of [
    [1, 1],
    [3, 3],
    [4, 3],
    [3, 9],
    [8, 5],
  ] as const) {
    const running = upTo(32 - off);
    const steps: readonly Step[] = [
      [0, "reset", upTo(32).slice(-off)],
      [10, "cut", running],
      [1000, "heal", running.slice(0, -late)],
      [1000, "heal", running],
    ];
    const [, headline = ""] = /UTC\n(.*?)\n {2}\d\d:/s.exec(reportOf(recordsOf(play(32, steps)))) ?? [];
    assert.match(prose(headline), /nodes had no quorum for 16 min 40 s; no data from/);
    assert.ok(headline.split("\n").length <= 2, headline);
  }
});
