// The table of docs/notifications.md in simulated time. `npm run incidents` plays it on real clusters.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Fault, FaultKind, Mode } from "../../histories/history.ts";
import { PAGES_WITHIN_MS } from "../../histories/judge.ts";
import { playMessages, type Route } from "./simulation.ts";

function fault(
  kind: FaultKind,
  nodeIds: readonly number[],
  forSeconds: number,
  more: Partial<Fault> = {},
): Fault {
  const targets = nodeIds.map((nodeId) => nodeId - 1);
  return {
    kind,
    targets,
    afterSeconds: 30,
    forSeconds,
    pausesSeconds: [],
    ...more,
  };
}

async function play(
  nodes: number,
  faults: readonly Fault[],
  route: Route = "management network",
  mode: Mode = "majority",
) {
  const played = await playMessages({ nodes, mode, faults }, route);
  const { moments, endMs } = played.recording;
  // Each history ends with one more cut.
  const messages = played.messages.filter(
    ({ ms }) => ms < endMs - PAGES_WITHIN_MS,
  );
  const loss = moments.find(
    (each) =>
      each.ms > 0 &&
      each.nodes.some(({ corosync }) => corosync === "no quorum"),
  );
  return {
    titles: messages.map(({ priority, title }) => `${priority} ${title}`),
    firstBody: messages[0]?.body ?? "",
    lastBody: messages.at(-1)?.body ?? "",
    delayMs: (messages[0]?.ms ?? NaN) - (loss?.ms ?? NaN),
  };
}

const LOST = "5 prod: node3 has lost quorum";
const DOWN = "3 prod: node3 is down or cut off";

for (const nodes of [3, 7]) {
  const all = Array.from({ length: nodes }, (_, index) => index + 1);
  const BACK = `3 prod: all ${nodes} nodes are back`;

  test(`${nodes} nodes: a node that is cut off is one urgent message and one all-clear`, async () => {
    const { titles, firstBody, lastBody } = await play(nodes, [
      fault("cut", [3], 100),
    ]);
    assert.deepEqual(titles, [LOST, BACK]);
    assert.ok(
      firstBody.startsWith(
        `It sees 1 of ${nodes} votes and may be fenced. Missing: node1, node2`,
      ),
      firstBody,
    );
    assert.match(lastBody, /^node3 was away for 9\d s\.$/);
  });

  test(`${nodes} nodes: sides that cannot ask each other send one message each, the urgent one within 2 s`, async () => {
    const { titles, delayMs } = await play(
      nodes,
      [fault("cut", [3], 100)],
      "ring",
    );
    assert.deepEqual(titles, [LOST, DOWN, BACK]);
    assert.ok(delayMs < 2_000);
  });

  test(`${nodes} nodes: the all-clear after a power loss says that the node was reset, whatever its clock`, async () => {
    for (const clock of ["clock ahead", "clock behind"] as const) {
      const { titles, lastBody } = await play(nodes, [
        fault("reset", [3], 100),
        fault(clock, [3], 90),
      ]);
      assert.deepEqual(titles, [DOWN, BACK]);
      assert.match(lastBody, /^node3 was away for 9\d s and was reset\.$/);
    }
  });

  test(`${nodes} nodes: a dead switch is one incident`, async () => {
    const { titles } = await play(nodes, [fault("cut", all, 300)]);
    assert.deepEqual(titles, ["5 prod: no node has quorum", BACK]);
  });

  test(`${nodes} nodes: flaps that are 90 s apart are one incident, and are counted`, async () => {
    const flaps = fault("cut", [3], 20, {
      pausesSeconds: [90, 10, 90, 45, 90, 90],
    });
    const { titles, lastBody } = await play(nodes, [flaps], "ring");
    assert.deepEqual(titles, [LOST, DOWN, BACK]);
    assert.match(lastBody, /^node3 was away 7 times/);
  });

  test(`${nodes} nodes: a rolling reboot is silent`, async () => {
    const reboots = all.map((id) =>
      fault("reboot", [id], 75, { afterSeconds: 90 }),
    );
    assert.deepEqual((await play(nodes, reboots)).titles, []);
  });

  test(`${nodes} nodes: a receiver that was unreachable throughout learns what happened, once`, async () => {
    const { titles, lastBody } = await play(nodes, [
      fault("refuses", [1], 400),
      fault("cut", [3], 100),
    ]);
    assert.deepEqual(titles, ["3 prod: node3 was away and is back"]);
    assert.match(lastBody, /^node3 was away for 9\d s\./);
  });

  test(`${nodes} nodes: the next in line sends if the first exporter is dead`, async () => {
    const { titles } = await play(nodes, [
      fault("kill exporter", [1], 600),
      fault("reset", [3], 100),
    ]);
    assert.deepEqual(titles, [DOWN, BACK]);
  });

  test(`${nodes} nodes: a restart of all exporters repeats nothing and keeps the all-clear`, async () => {
    const { titles } = await play(nodes, [
      fault("cut", [3], 200),
      fault("kill exporter", all, 5),
    ]);
    assert.deepEqual(titles, [LOST, BACK]);
  });

  test(`${nodes} nodes: a power failure of the whole cluster is reported afterwards, once`, async () => {
    const { titles } = await play(nodes, [fault("reset", all, 300)]);
    assert.deepEqual(titles, [
      `3 prod: all ${nodes} nodes were reset and are back`,
    ]);
  });
}

test("an incident that gets worse is one more message", async () => {
  const { titles } = await play(3, [
    fault("reset", [3], 130),
    fault("reset", [2], 100),
  ]);
  assert.deepEqual(titles, [
    DOWN,
    "5 prod: node1 has lost quorum",
    "3 prod: all 3 nodes are back",
  ]);
});

test("a partition is one message within 2 s, even if its first exporter is dead", async () => {
  const { titles, delayMs } = await play(7, [
    fault("kill exporter", [5], 600),
    fault("split", [5, 6, 7], 100),
  ]);
  assert.deepEqual(titles, [
    "5 prod: node5, node6 and node7 have lost quorum",
    "3 prod: all 7 nodes are back",
  ]);
  assert.ok(delayMs < 2_000, String(delayMs));
});

test("a node that stays away hides neither the end nor the repetition of another incident", async () => {
  const { titles } = await play(5, [
    fault("reset", [5], 900),
    fault("cut", [3], 30, { pausesSeconds: [300] }),
  ]);
  const BACK = "3 prod: node3 is back";
  assert.deepEqual(titles, [
    "3 prod: node5 is down or cut off",
    LOST,
    BACK,
    LOST,
    BACK,
    "3 prod: all 5 nodes are back",
  ]);
});

test("nodes that flap in turn are at most three messages", async () => {
  const flaps = [3, 4, 5, 6, 7].map((id) =>
    fault("cut", [id], 15, { afterSeconds: 60, pausesSeconds: [15] }),
  );
  const { titles } = await play(7, flaps);
  assert.deepEqual(titles.slice(3), ["3 prod: all 7 nodes are back"]);
});

test("a stopped node and a dead quorum device are reported after 10 minutes", async () => {
  assert.deepEqual((await play(3, [fault("reboot", [3], 900)])).titles, [
    "3 prod: node3 has not come back",
    "3 prod: all 3 nodes are back",
  ]);
  const { titles } = await play(
    2,
    [fault("stop qnetd", [1], 900)],
    "ring",
    "qdevice ffsplit",
  );
  assert.deepEqual(titles, [
    "3 prod: the quorum device is not voting",
    "3 prod: the quorum device votes again",
  ]);
});

test("exporters that cannot ask each other all send", async () => {
  const { titles } = await play(3, [fault("reset", [3], 100)], "nowhere");
  assert.deepEqual(titles.slice(0, 2), [DOWN, DOWN]);
});

test("a node that missed the all-clear of the others reports its next outage", async () => {
  const faults = [
    fault("cut", [1, 2, 3], 30),
    // It has to wait for its own all-clear again.
    fault("stop corosync", [1], 5, { afterSeconds: 130 }),
    fault("crash corosync", [1, 2, 3], 300),
  ];
  const { titles } = await play(3, faults, "nowhere");
  assert.ok(titles.includes("5 prod: node1 has no working corosync"));
});
