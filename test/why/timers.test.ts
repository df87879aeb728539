// It never lies, whatever the timeouts: windows follow the cluster's timers, and a stall is an incident.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import {
  absence,
  clusterOf,
  ended,
  faultLines,
  hung,
  type Lines,
  merged,
  type Nodes,
  stall,
  totemOf,
} from "../helpers/journals.ts";

const cloud = totemOf(30, "udpu");
const causes = (nodes: Nodes, totem = cloud) => faultLines(findIncidents(clusterOf(nodes, totem)));
const started: Lines = [
  [0, "exporter-started"],
  [1, "totem-configured", { ...cloud }],
];
const drops = (seconds: number, nodeName: string): Lines => [[seconds, "node-left", { nodeName }]];
const reset = (since: number, seconds: number): Lines => [[seconds, "host-booted", { since, wasStopped: false }]];
/** The token is last seen at 100 s, and n2 is dropped 66 s later. */
const timedOut = merged(started, stall(100, 166), drops(166, "n2"));

test("an incident is dated with the timeouts that were in force then, not today's", () => {
  const lowered: Lines = [[900, "totem-configured", { ...totemOf(1, "udpu") }]];
  const n1 = merged(timedOut, lowered);
  assert.deepEqual(causes({ n1, n2: merged(started, reset(95, 118)) }, totemOf(1)), ["reset: n2"]);
});

test("with unknown timeouts, a node that is dropped a minute after its reset is not reported as a network fault", () => {
  const n2 = merged([[0, "exporter-started"]], reset(95, 118));
  const incidents = findIncidents(clusterOf({ n1: drops(166, "n2"), n2 }, undefined));
  assert.deepEqual(faultLines(incidents), ["reset: n2", "vanished: n2"]);
});

test("with udpu, a node without a readable journal is reported as vanished if the token was lost, and otherwise as probably stopped", () => {
  assert.deepEqual(causes({ n1: timedOut, n2: null }), ["vanished: n2"]);
  assert.deepEqual(causes({ n1: merged(started, drops(166, "n2")), n2: null }), ["seems-stopped: n2"]);
});

test("a lost token rules out a clean stop, even if the links failed only later", () => {
  const n1 = merged(stall(93, 100), absence(100, "n2", "up"));
  assert.deepEqual(causes({ n1, n2: null }, totemOf(3)), ["vanished: n2"]);
});

test("an exit of corosync is reported as a crash if the token stopped with it, but not if the token was lost long before", () => {
  const exitAt = (seconds: number) => causes({ n1: timedOut, n2: [[seconds, "corosync-lost", ended]] });
  assert.deepEqual(exitAt(103), ["crashed: n2"]);
  assert.deepEqual(exitAt(125), ["stalled: n1", "ended: n2"]);
});

test("a node that recorded a token loss before its reset is reported as a network fault followed by a reset", () => {
  const n2 = merged([[130, "token-lost", { since: 100 }]], reset(140, 200));
  assert.deepEqual(causes({ n1: timedOut, n2 }), ["apart: n1 n2, reset: n2"]);
});

test("a restart of corosync and a reset just after rejoining are reported as two faults", () => {
  const n1 = merged(drops(95, "n2"), [[99, "node-joined", { nodeName: "n2" }]], timedOut);
  const n2 = merged(
    [
      [95, "corosync-lost", ended],
      [98, "corosync-back"],
    ],
    reset(101, 200),
  );
  assert.deepEqual(causes({ n1, n2 }), ["stopped: n2", "reset: n2"]);
});

test("hosts that fail 30 s apart are reported as two resets, not one power failure, although they are dropped together", () => {
  const n1 = merged(timedOut, drops(166, "n3"));
  assert.deepEqual(causes({ n1, n2: reset(98, 300), n3: reset(128, 300) }), ["reset: n2", "reset: n3"]);
});

test("hosts that are reset together while the token is lost are reported as reset, not as a power failure", () => {
  const lines = (since: number) => merged([[130, "token-lost", { since: 100 }]], reset(since, 300));
  assert.deepEqual(causes({ n1: lines(152), n2: lines(159) }), ["stalled: n1 n2", "reset: n1 n2"]);
});

test("a hang before a reset is reported, even if the host is back before anybody drops it", () => {
  const n2 = merged(
    [
      [103, "corosync-lost", hung],
      [141, "corosync-back"],
    ],
    reset(115, 140),
  );
  assert.deepEqual(causes({ n1: stall(100, 142), n2 }), ["hung: n2", "reset: n2"]);
});

test("a token stall is attributed to a pause if there is one, else to failed links, and otherwise reported as a plain stall", () => {
  const link = (nodeName: string): Lines => [
    [115, "link-down", { nodeName, link: 0 }],
    [145, "link-up", { nodeName, link: 0 }],
  ];
  const blocked = stall(100, 145);
  const seen = merged(blocked, link("n3"));
  const knet = totemOf(30);
  assert.deepEqual(causes({ n1: seen, n2: seen, n3: [[140, "corosync-paused", { seconds: 45 }]] }, knet), [
    "paused: n3",
  ]);
  assert.deepEqual(causes({ n1: seen, n2: seen, n3: blocked }, knet), ["interrupted: n3"]);
  assert.deepEqual(causes({ n1: seen, n2: seen, n3: blocked }, totemOf(30, "knet", [0, 1])), ["link: n3"]);
  assert.deepEqual(causes({ n1: blocked, n2: blocked }), ["stalled: n1 n2"]);
});

test("a late token that is written to the journal minutes afterwards is attributed to the pause that caused it", () => {
  const n1: Lines = [[900, "token-late", { since: 100, count: 1, gapSeconds: 25, tokenTimeoutSeconds: 30 }]];
  assert.deepEqual(causes({ n1, n2: [[125, "corosync-paused", { seconds: 28 }]] }), ["paused: n2"]);
});

test("later link, token and quorum faults are still reported while a node has been missing for hours", () => {
  const n1 = merged(
    drops(100, "n3"),
    [
      [2000, "link-down", { nodeName: "n2", link: 1 }],
      [4000, "qdevice-vote-lost"],
      [6000, "link-down", { nodeName: "n4", link: 0 }],
    ],
    stall(8000, 8040),
  );
  const n2: Lines = [[9000, "quorum-lost"]];
  assert.deepEqual(causes({ n1, n2, n3: null, n4: [] }, totemOf(30, "knet", [0, 1])), [
    "seems-hung: n3",
    "link: n1 n2",
    "qdevice: n1",
    "link: n1 n4",
    "stalled: n1",
    "quorum: n2",
  ]);
});

test("a clean stop is not reported as a crash just because the links are down while corosync starts again", () => {
  const n2: Lines = [
    [100, "corosync-lost", ended],
    [102, "corosync-back"],
    [118, "link-up", { nodeName: "n1", link: 0 }],
  ];
  const incidents = findIncidents(clusterOf({ n1: drops(100.3, "n2"), n2 }, undefined));
  assert.deepEqual(faultLines(incidents), ["stopped: n2"]);
});
