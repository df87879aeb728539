// It never lies: a cause is named only where the journals decide it.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { TotemSettings } from "../../src/state/cmap/cluster-config.ts";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import {
  absence,
  clusterOf,
  cutOff,
  ended,
  faultLines,
  hung,
  type Lines,
  merged,
  type Nodes,
  stall,
  START_MS,
  timeOf,
  totemOf,
} from "../helpers/journals.ts";

/** By default, no exporter reports the timers. */
function causes(nodes: Nodes, totem?: TotemSettings): readonly string[] {
  return faultLines(findIncidents(clusterOf(nodes, totem)));
}

const knet = totemOf(3);
const udpu = totemOf(3, "udpu");
const boot = (since: number, wasStopped: boolean) => ({ since: timeOf(since), wasStopped });

const left = absence(100, "n3");
const stopped = absence(100, "n3", "up");
const lostAll = [...absence(100, "n1"), ...absence(100, "n2")];

/** What n3 recorded while n1 and n2 lost it, and the cause. */
const cases: readonly (readonly [rule: string, n3: Lines | null, seen: Lines, cause: string])[] = [
  [
    "an exit of corosync is reported as a clean stop if peers drop the node while its links are still up",
    [[100, "corosync-lost", ended]],
    stopped,
    "stopped: n3",
  ],
  [
    "an exit of corosync is reported as a crash if peers drop the node only after its links went down",
    [[95, "corosync-lost", ended]],
    left,
    "crashed: n3",
  ],
  [
    "a node that is dropped while its corosync does not answer is reported as hung",
    [[95, "corosync-lost", hung]],
    left,
    "hung: n3",
  ],
  [
    "a node that is dropped during a scheduling pause of 64 s is reported as paused",
    [[161, "corosync-paused", { seconds: 64 }]],
    left,
    "paused: n3",
  ],
  [
    "a pause of 3 s is not reported as the cause of an absence of 60 s",
    [
      [10, "exporter-started"],
      [103, "corosync-paused", { seconds: 3 }],
    ],
    left,
    "vanished: n3",
  ],
  [
    "a clean stop is reported as such, although corosync records a short pause while it starts again",
    [
      [100, "corosync-lost", ended],
      [105, "corosync-paused", { seconds: 0.8 }],
      [106, "corosync-back"],
    ],
    stopped,
    "stopped: n3",
  ],
  [
    "an exit of corosync followed by a clean reboot is reported as a shutdown",
    [
      [100, "corosync-lost", ended],
      [150, "host-booted", boot(101, true)],
    ],
    stopped,
    "shut-down: n3",
  ],
  [
    "a boot without a preceding shutdown is reported as a reset",
    [[150, "host-booted", boot(93, false)]],
    left,
    "reset: n3",
  ],
  [
    "a node whose exporter was stopped 30 s before it failed is reported as vanished, not as shut down",
    [[150, "host-booted", boot(70, true)]],
    left,
    "vanished: n3",
  ],
  ["a node that dropped its peers as they dropped it is reported as cut off", lostAll, left, "isolated: n3"],
  [
    "a node that loses contact just as its peers' expected votes fall is reported as removed from corosync.conf",
    lostAll,
    [[100, "expected-votes-changed", { from: 3, to: 2 }], ...left],
    "removed: n3",
  ],
  [
    "a node that drops its peers just after a pause of 0.8 s is reported as cut off, not as paused",
    [[99, "corosync-paused", { seconds: 0.8 }], ...lostAll],
    left,
    "isolated: n3",
  ],
  [
    "a node that drops its peers and then boots without a shutdown is reported as cut off, then reset",
    [...absence(100, "n1").slice(0, 2), ...absence(100, "n2").slice(0, 2), [150, "host-booted", boot(110, false)]],
    left,
    "isolated: n3, reset: n3",
  ],
  [
    "a node without a readable journal whose links failed before it left is reported as vanished",
    null,
    left,
    "vanished: n3",
  ],
  [
    "a node without a readable journal whose links failed only after it left is reported as probably stopped",
    null,
    stopped,
    "seems-stopped: n3",
  ],
  [
    "a node without a readable journal that left with its links up is reported as probably hung",
    null,
    [[100, "node-left", { nodeName: "n3" }]],
    "seems-hung: n3",
  ],
  [
    "a node whose old journal has no boots is reported as vanished",
    [[150, "corosync-lost", { call: "votequorum_initialize", code: "CS_ERR_LIBRARY" }]],
    left,
    "vanished: n3",
  ],
];

for (const [rule, n3, seen, cause] of cases) {
  test(rule, () => {
    assert.deepEqual(causes({ n1: seen, n2: seen, n3 }, knet), [cause]);
  });
}

const leaves = (nodeName: string): Lines => [
  [100, "node-left", { nodeName }],
  [160, "node-joined", { nodeName }],
];

test("with udpu, which has no link states, a node that leaves without a readable journal is reported as vanished", () => {
  const seen = leaves("n3");
  const found = causes({ n1: seen, n2: seen, n3: null }, udpu);
  assert.deepEqual(found, ["vanished: n3"]);
});

test("if only the link between two of three nodes fails, the path between those two is reported as broken", () => {
  assert.deepEqual(causes({ n1: [...absence(100, "n2"), ...leaves("n3")], n2: absence(100, "n1"), n3: leaves("n1") }), [
    "path: n1 n2",
  ]);
});

test("a node that saw its link fail was running even if it dropped nobody, so the path is blamed", () => {
  const started = (...gap: readonly string[]): Lines => [
    [10, "exporter-started"],
    ...gap.map((since) => [120, "exporter-started", { since }] as const),
  ];
  const n1 = [...absence(100, "n2"), ...leaves("n3")];
  const found = causes({
    n1,
    n2: [...started(), [98, "link-down", { nodeName: "n1", link: 0 }]],
    n3: [...started(), ...stall(93, 160)],
  });
  assert.deepEqual(found, ["path: n1 n2"]);
  // Nobody watched n2 and n3 then.
  const silent = causes({ n1, n2: started(timeOf(90)), n3: started(timeOf(90)) });
  assert.deepEqual(silent, ["vanished: n2", "seems-hung: n3"]);
});

test("a node that dropped its peers and was reset before recording any link failure is reported as cut off, then reset", () => {
  const n3: Lines = [
    [99, "node-left", { nodeName: "n1" }],
    [99, "node-left", { nodeName: "n2" }],
    [150, "host-booted", boot(101, false)],
  ];
  const found = causes({ n1: left, n2: left, n3 });
  assert.deepEqual(found, ["isolated: n3, reset: n3"]);
});

test("running nodes that lose contact while all links stay up are reported as packet loss", () => {
  assert.deepEqual(causes({ n1: leaves("n3"), n2: leaves("n3"), n3: [...leaves("n1"), ...leaves("n2")] }, knet), [
    "packet-loss: n3",
  ]);
});

test("an exit of corosync is reported as a clean stop if one of two links was still up when the node was dropped", () => {
  const n3: Lines = [[95, "corosync-lost", ended]];
  const other = { nodeName: "n3", link: 1 };
  const seen: Lines = [...left.slice(0, 2), [103, "link-down", other]];
  const found = causes({ n1: seen, n2: seen, n3 });
  assert.deepEqual(found, ["stopped: n3"]);
});

test("a node that is reset just after another was cut off is reported as reset, not as cut off too", () => {
  const seen = [...absence(100, "n3"), ...absence(103, "n4")];
  const n3 = ["n1", "n2", "n4"].flatMap((peer) => absence(100, peer));
  const n4: Lines = [...absence(100, "n3").slice(0, 2), [150, "host-booted", boot(101, false)]];
  assert.deepEqual(causes({ n1: seen, n2: seen, n3, n4 }), ["isolated: n3", "reset: n4"]);
});

test("if no node reached any other, no single node is blamed", () => {
  const lost = (...peers: readonly string[]) => peers.flatMap((peer) => absence(100, peer));
  assert.deepEqual(causes({ n1: lost("n2", "n3"), n2: lost("n1", "n3"), n3: lost("n1", "n2") }), ["apart: n1 n2 n3"]);
});

test("two nodes that lose the other three but still reach each other are reported as a network split", () => {
  const small = ["n1", "n2", "n3"].flatMap((peer) => absence(100, peer));
  const large = ["n4", "n5"].flatMap((peer) => absence(100, peer));
  assert.deepEqual(causes({ n1: large, n2: large, n3: large, n4: small, n5: small }), ["split: n4 n5"]);
});

test("the second node's report of the same loss is not a new fault, even if it comes 31 s later", () => {
  const late = [...absence(131, "n1"), ...absence(131, "n2")];
  const found = causes({ n1: left, n2: left, n3: late });
  assert.deepEqual(found, ["isolated: n3"]);
});

test("a node that drops its peers on resuming from a hang is reported only as hung", () => {
  const n3: Lines = [
    [95, "corosync-lost", hung],
    [112, "corosync-back"],
    [114, "node-left", { nodeName: "n1" }],
    [114, "node-left", { nodeName: "n2" }],
    [160, "node-joined", { nodeName: "n1" }],
    [160, "node-joined", { nodeName: "n2" }],
  ];
  assert.deepEqual(causes({ n1: left, n2: left, n3 }), ["hung: n3"]);
});

test("hosts that all go down at once are reported as one power failure", () => {
  const off = (back: number): Lines => [[back, "host-booted", boot(93, false)]];
  const found = causes({ n1: off(150), n2: off(200), n3: off(250) });
  assert.deepEqual(found, ["power-failure: n1 n2 n3"]);
});

test("no fault is reported if old journals merely show that corosync did not answer after a boot", () => {
  const found = { call: "votequorum_initialize", code: "CS_ERR_LIBRARY" };
  const old: Lines = [[150, "corosync-lost", found]];
  assert.deepEqual(causes({ n1: old, n2: old, n3: old }), []);
});

test("a crash of corosync is reported although it is restarted before its peers notice", () => {
  const n3: Lines = [
    [100, "corosync-lost", ended],
    [101, "corosync-back"],
  ];
  assert.deepEqual(causes({ n1: [], n2: [], n3 }), ["crashed: n3"]);
});

test("a node that leaves three times in a row is reported as one fault with a count of 3", () => {
  const seen = [100, 170, 240].flatMap((seconds) => absence(seconds, "n3"));
  const found = causes({ n1: seen, n2: seen, n3: null });
  assert.deepEqual(found, ["vanished: n3 3x"]);
});

test("link failures for which no node left are reported for the node that they have in common", () => {
  const flap: Lines = [
    [100, "link-down", { nodeName: "n2", link: 1 }],
    [110, "link-up", { nodeName: "n2", link: 1 }],
  ];
  assert.deepEqual(causes({ n1: flap, n2: [], n3: flap }), ["link: n2"]);
});

test("expected votes that change are reported, also if quorum was kept", () => {
  const changed: Lines = [[100, "expected-votes-changed", { from: 3, to: 5 }]];
  const found = causes({ n1: changed, n2: changed, n3: changed });
  assert.deepEqual(found, ["expected: n1 n2 n3"]);
});

test("expected votes that are raised shortly before or after a node leaves are reported as a separate fault", () => {
  for (const seconds of [85, 121]) {
    const raised = { from: 3, to: 5 };
    const seen: Lines = [...left, [seconds, "expected-votes-changed", raised] as const].sort(([a], [b]) => a - b);
    const found = causes({ n1: seen, n2: seen, n3: null });
    assert.deepEqual([...found].sort(), ["expected: n1 n2", "vanished: n3"]);
  }
});

test("without link states, as with udpu, packet loss is not blamed when nodes lose each other", () => {
  const lost = (...names: readonly string[]): Lines =>
    names.map((nodeName) => [100, "node-left", { nodeName }] as const);
  const journals = { n1: lost("n3"), n2: lost("n3"), n3: lost("n1", "n2") };
  assert.deepEqual(causes(journals, udpu), ["isolated: n3"]);
});

test("if the quorum device withdraws its vote from one of two separated nodes, only the separation is reported", () => {
  const n2: Lines = [...absence(100, "n1"), [103, "qdevice-vote-lost"], [161, "qdevice-vote-gained"]];
  const found = causes({ n1: absence(100, "n2"), n2 });
  assert.deepEqual(found, ["apart: n1 n2"]);
});

test("nodes that were stopped before, have just booted, were paused or were added later do not count as having kept quorum", () => {
  const lost: Lines = [...left, [101, "quorum-lost"], [161, "quorum-gained"]];
  const nodes: Nodes = {
    n1: lost,
    n2: [[20, "corosync-lost", ended]],
    n3: null,
    n4: [[130, "exporter-started"]],
    n5: [[95, "host-booted", boot(60, true)]],
    n6: [[110, "corosync-paused", { seconds: 12 }]],
  };
  const incident = findIncidents(clusterOf(nodes, knet)).at(-1);
  assert.deepEqual(incident?.quorumLost, [1]);
  assert.equal(incident.isKept, false);
});

test("in a fast rolling restart, a corosync that stops while another node is still joining is not reported as crashed", () => {
  const down = (nodeName: string, since: number) => ({ ...{ nodeName, link: 0 }, since: timeOf(since) });
  const n1: Lines = [
    [100, "corosync-lost", ended],
    [105.6, "corosync-back"],
    [106.8, "node-joined", { nodeName: "n3" }],
    [111.6, "node-left", { nodeName: "n3" }],
    [112.6, "link-down", down("n3", 111.65)],
    [118.2, "node-joined", { nodeName: "n3" }],
  ];
  const n2: Lines = [
    [100.2, "node-left", { nodeName: "n1" }],
    [103.8, "link-down", down("n1", 100.25)],
    [105.6, "corosync-lost", ended],
    [111.4, "corosync-back"],
    [112.6, "node-joined", { nodeName: "n1" }],
    [118.2, "node-joined", { nodeName: "n3" }],
  ];
  const n3: Lines = [
    [100.2, "node-left", { nodeName: "n1" }],
    [103.7, "link-down", down("n1", 100.25)],
    [105.8, "node-left", { nodeName: "n2" }],
    [106.8, "node-joined", { nodeName: "n1" }],
    [106.9, "link-up", down("n1", 105.9)],
    [106.9, "link-down", down("n2", 105.9)],
    [111.4, "corosync-lost", ended],
    [117, "corosync-back"],
  ];
  assert.deepEqual(causes({ n1, n2, n3 }), ["stopped: n1", "stopped: n2", "stopped: n3"]);
  assert.deepEqual(causes({ n1: null, n2, n3 }).slice(-1), ["ended: n3"]);
});

test("packet loss is not blamed when nodes are shut down one after the other", () => {
  const off = (since: number): Lines => [
    [since - 1, "corosync-lost", ended],
    [150, "host-booted", boot(since, true)],
  ];
  const n1: Lines = [[100, "node-left", { nodeName: "n3" }], ...off(102)];
  const n2: Lines = [
    [100, "node-left", { nodeName: "n3" }],
    [101.4, "node-left", { nodeName: "n1" }],
    [102.8, "node-left", { nodeName: "n4" }],
    ...off(105),
  ];
  const found = causes({ n1, n2, n3: off(101), n4: null }, knet);
  assert.deepEqual(found, ["shut-down: n1 n3", "seems-hung: n4", "shut-down: n2"]);
});

test("a quorum loss because all nodes were paused is attributed to the pause", () => {
  const still = (peer: string): Lines => [
    [108, "corosync-paused", { seconds: 8 }],
    [108.1, "node-left", { nodeName: peer }],
    [108.2, "quorum-lost"],
    [111, "node-joined", { nodeName: peer }],
    [111, "quorum-gained"],
  ];
  const found = causes({ n1: still("n2"), n2: still("n1"), n3: null });
  assert.deepEqual(found, ["paused: n1 n2"]);
});

test("an exit of corosync on a node that had no other members is reported as an exit, not as a crash", () => {
  const stop = (seconds: number): Lines => [
    [seconds, "corosync-lost", ended],
    [seconds + 2, "corosync-back"],
  ];
  const joined = (seconds: number, nodeName: string) => [seconds, "node-joined", { nodeName }] as const;
  const n1 = [...stop(100), joined(117, "n2"), joined(131, "n3")];
  const gone = [100.2, "node-left", { nodeName: "n1" }] as const;
  const n2 = [gone, ...stop(114), joined(117, "n1"), joined(131, "n3")];
  const n3: Lines = [
    gone,
    [114.2, "node-left", { nodeName: "n2" }],
    ...stop(127),
    joined(131, "n1"),
    joined(131, "n2"),
  ];
  const found = causes({ n1, n2, n3 }, knet);
  assert.deepEqual(found, ["stopped: n1", "stopped: n2", "ended: n3"]);
});

test("a corosync that refuses the exporter is not reported as having exited", () => {
  const n1: Lines = [[100, "corosync-lost", { ...ended, code: "CS_ERR_ACCESS" }]];
  assert.deepEqual(causes({ n1, n2: [] }), []);
});

test("an exporter start without saved state does not change the reported end of an earlier incident", () => {
  const n1 = merged(cutOff(100, "n2", "n3"), [
    [0, "exporter-started"],
    [1_000, "ring-renewed", { ringId: "1.9" }],
    [9_000, "exporter-started"],
  ]);
  const [incident] = findIncidents(clusterOf({ n1, n2: null, n3: null }, totemOf(3)));
  assert.equal(incident?.endMs, START_MS + 160_000);
});
