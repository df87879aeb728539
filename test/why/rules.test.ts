// The smallest journals for the rules that no recording reaches, and for planned steps that are seconds apart.
import assert from "node:assert/strict";
import { test } from "node:test";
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
  totemOf,
} from "../helpers/journals.ts";

interface Example {
  readonly what: string;
  readonly nodes: Nodes;
  readonly told: readonly string[];
  /** Default: 3 */
  readonly tokenSeconds?: number;
}

const stopOfN3: Lines = [[100, "node-left", { nodeName: "n3", isTokenLost: false }]];

/** By the name that `why --debug` shows. */
const examples: Readonly<Record<string, Example>> = {
  "host-shut-down": {
    what: "a host whose exporter was refused by corosync is rebooted cleanly",
    nodes: {
      n1: absence(100, "n2", "up"),
      n2: [
        [0, "corosync-lost", { call: "votequorum_initialize", code: "CS_ERR_ACCESS" }],
        [150, "host-booted", { since: 101, wasStopped: true }],
        [155, "corosync-back"],
      ],
    },
    told: ["shut-down: n2"],
  },
  "unseen-reboot-with-trouble": {
    what: "both hosts lose power while the exporter of one is stopped",
    nodes: {
      n1: [[400, "host-booted", { since: 300, wasStopped: false }]],
      n2: [[400, "host-booted", { since: 100, wasStopped: true }]],
    },
    told: ["vanished: n2", "reset: n1"],
  },
  "device-stayed-away": {
    what: "a node that was cut off comes back without the vote of the device",
    nodes: {
      n1: absence(100, "n3"),
      n2: absence(100, "n3"),
      n3: merged(cutOff(100, "n1", "n2"), [[100, "qdevice-vote-lost"]]),
    },
    told: ["isolated: n3", "qdevice: n3"],
  },
  "of-another-absence": {
    what: "corosync crashes just after its node is back from an absence that it has not recorded",
    nodes: {
      n1: [
        [98, "link-down", { nodeName: "n2", link: 0 }],
        [100, "node-left", { nodeName: "n2", isTokenLost: true }],
        [102, "link-up", { nodeName: "n2", link: 0 }],
        [102, "node-joined", { nodeName: "n2" }],
      ],
      n2: [
        [114, "corosync-lost", ended],
        [115, "corosync-exited", { hasCrashed: true }],
        [116, "corosync-back"],
      ],
    },
    told: ["vanished: n2", "crashed: n2"],
  },
  "freeze-too-short": {
    what: "a hang of 2 s precedes a power failure, with a token timeout of 30 s",
    tokenSeconds: 30,
    nodes: {
      n1: absence(100, "n2"),
      n2: [
        [30, "corosync-lost", hung],
        [32, "corosync-back"],
        [150, "host-booted", { since: 34, wasStopped: false }],
      ],
    },
    told: ["hung: n2", "reset: n2"],
  },
  "stayed-with-witness": {
    what: "two nodes split off, and the exporter of one does not answer",
    nodes: {
      n1: merged(absence(100, "n4"), absence(100, "n5")),
      n2: merged(absence(100, "n4"), absence(100, "n5")),
      n3: merged(absence(100, "n4"), absence(100, "n5")),
      n4: cutOff(100, "n1", "n2", "n3"),
      n5: null,
    },
    told: ["split: n4 n5"],
  },
  "left-as-votes-fell": {
    what: "a node is stopped, and removed from the node list before its links are read as down",
    nodes: { n1: [...stopOfN3, [104, "expected-votes-changed", { from: 3, to: 2 }]], n2: stopOfN3 },
    told: ["removed: n3"],
  },
  "left-like-clean-stop": {
    what: "a node without votes is stopped, and removed from the node list before its links are read as down",
    nodes: { n1: stopOfN3, n2: stopOfN3 },
    told: ["seems-stopped: n3"],
  },
};

for (const [rule, { what, nodes, told, tokenSeconds = 3 }] of Object.entries(examples)) {
  test(`if ${what}, the rule ${rule} applies and why reports ${told.join(", ")}`, () => {
    const incidents = findIncidents(clusterOf(nodes, totemOf(tokenSeconds)));
    assert.deepEqual(faultLines(incidents), told);
    const decisions = incidents.flatMap(({ faults }) => faults).flatMap((fault) => fault.decisions);
    assert.match(JSON.stringify(decisions), new RegExp(rule));
  });
}

test("a quorum loss from stopping corosync-qdevice is not reported if corosync stops seconds later, but is if minutes pass", () => {
  const lostQuorum = (qdeviceSeconds: number) => {
    const n3: Lines = [
      [qdeviceSeconds, "quorum-lost", { mayBeQdeviceStop: true }],
      [qdeviceSeconds, "qdevice-vote-lost"],
      [100, "corosync-lost", ended],
    ];
    return findIncidents(clusterOf({ n1: stopOfN3, n3 }, totemOf(3))).flatMap(({ quorumLost }) => quorumLost);
  };
  assert.deepEqual(lostQuorum(97), []);
  assert.deepEqual(lostQuorum(-100), [3]);
});
