// `why` claims no more than the journals show, and loses nothing that they do show.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findIncidents } from "../../src/why/incidents/incidents.ts";
import type { ClusterRecords } from "../../src/why/records.ts";
import { incidentHeadline } from "../../src/why/text/headline.ts";
import {
  absence,
  clusterOf,
  cutOff,
  faultLines,
  type Lines,
  merged,
  type Nodes,
  shortName,
  stall,
  START_MS,
  totemOf,
} from "../helpers/journals.ts";

function explain(nodes: Nodes, settings: Partial<ClusterRecords> = {}) {
  const incidents = findIncidents({ ...clusterOf(nodes, totemOf(3)), ...settings });
  return { faults: faultLines(incidents), headline: incidents.map((each) => incidentHeadline(each, shortName)).join() };
}

const drop: Lines = [...stall(93, 100), [100, "node-left", { nodeName: "n2", isTokenLost: true }]];

test("each dropout of a flapping link names its node", () => {
  const dropouts = (...peers: readonly string[]) =>
    merged(
      ...[100, 125, 150].flatMap((at): readonly Lines[] => [
        [[at + 12, "token-late", { since: at, gapSeconds: 12, tokenTimeoutSeconds: 16, count: 1 }]],
        peers.map((nodeName) => [at + 3, "link-down", { nodeName, link: 0 }]),
        peers.map((nodeName) => [at + 13, "link-up", { nodeName, link: 0 }]),
      ]),
    );
  const nodes = { n1: dropouts("n3"), n2: dropouts("n3"), n3: dropouts("n1", "n2") };
  assert.deepEqual(explain(nodes, { totem: totemOf(16) }).faults, Array(3).fill("interrupted: n3"));
});

test("the blocked time includes a wait for the quorum device that ran out, and is otherwise a lower bound", () => {
  const headline = (n1: Lines, hasQdevice: boolean) => explain({ n1, n2: null }, { hasQdevice }).headline;
  assert.match(headline([...drop, [130, "qdevice-vote-lost"]], true), /blocked for at least 37 s/);
  assert.match(headline(drop, true), /blocked for at least 7 s/);
  assert.match(headline(drop, false), /blocked for 7 s/);
});

test("links count as up only if they were read after the drop", () => {
  const lastUpAt = (since: number): Lines => [...drop, [130, "link-down", { nodeName: "n2", link: 0, since }]];
  assert.deepEqual(explain({ n1: lastUpAt(93), n2: null }).faults, ["vanished: n2"]);
  assert.deepEqual(explain({ n1: lastUpAt(125), n2: null }).faults, ["seems-hung: n2"]);
  const duringSync = { hasQdevice: true, nowMs: START_MS + 120_000 };
  assert.deepEqual(explain({ n1: drop, n2: null }, duringSync).faults, ["vanished: n2"]);
});

test("with last_man_standing, falling expected votes are no sign of a removal", () => {
  const remaining = merged(absence(100, "n3"), [[101, "expected-votes-changed", { from: 3, to: 2 }]]);
  const nodes = { n1: remaining, n2: remaining, n3: cutOff(100, "n1", "n2") };
  assert.deepEqual(explain(nodes, { hasLastManStanding: true }).faults, ["isolated: n3"]);
  assert.deepEqual(explain(nodes).faults, ["removed: n3"]);
});
