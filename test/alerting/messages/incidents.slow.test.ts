// The table of docs/alerting/alerts.md in simulated time. `npm run incidents` plays it on real clusters.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Fault, FaultKind, Mode } from "../../robustness/histories/history.ts";
import { PAGES_WITHIN_MS } from "../../robustness/histories/judge.ts";
import { judgeMessages } from "./judge.ts";
import { playMessages, type Route } from "./simulation.ts";

function fault(kind: FaultKind, nodeIds: readonly number[], forSeconds: number, more: Partial<Fault> = {}): Fault {
  const targets = nodeIds.map((nodeId) => nodeId - 1);
  return { kind, targets, afterSeconds: 30, forSeconds, pausesSeconds: [], ...more };
}

async function play(
  nodes: number,
  faults: readonly Fault[],
  route: Route = "management network",
  mode: Mode = "majority",
) {
  const played = await playMessages({ nodes, mode, faults }, route);
  assert.deepEqual(judgeMessages(played), []);
  const { moments, endMs } = played.recording;
  // Each history ends with one more cut.
  const messages = played.messages.filter(({ ms }) => ms < endMs - PAGES_WITHIN_MS);
  const loss = moments.find((each) => each.ms > 0 && each.nodes.some(({ corosync }) => corosync === "no quorum"));
  return {
    titles: messages.map(({ priority, title }) => `${priority} ${title}`),
    bodies: messages.map(({ body }) => body),
    firstBody: messages[0]?.body ?? "",
    lastBody: messages.at(-1)?.body ?? "",
    delayMs: (messages[0]?.ms ?? NaN) - (loss?.ms ?? NaN),
  };
}

const LOST = "5 prod: node3 has lost quorum";
const DOWN = "4 prod: node3 is down or cut off";

for (const nodes of [3, 7]) {
  const all = Array.from({ length: nodes }, (_, index) => index + 1);
  const BACK = `3 prod: all ${nodes} nodes are back`;

  test(`${nodes} nodes: cutting off a node sends one urgent message and one all-clear`, async () => {
    const { titles, firstBody, lastBody } = await play(nodes, [fault("cut", [3], 100)]);
    assert.deepEqual(titles, [LOST, BACK]);
    assert.match(firstBody, new RegExp(`^It cannot reach node1.*, has 1 of ${nodes} votes, and may be fenced`));
    assert.match(lastBody, /^node3 was away for 9\d s\.$/);
  });

  test(`${nodes} nodes: partitions whose exporters cannot reach each other send one message each, the urgent one within 2 s`, async () => {
    const { titles, delayMs } = await play(nodes, [fault("cut", [3], 100)], "ring");
    assert.deepEqual(titles, [LOST, DOWN, BACK]);
    assert.ok(delayMs < 2_000);
  });

  test(`${nodes} nodes: the all-clear after a power loss says that the node was reset, whatever its clock`, async () => {
    for (const clock of ["clock ahead", "clock behind"] as const) {
      const { titles, lastBody } = await play(nodes, [fault("power off", [3], 100), fault(clock, [3], 90)]);
      assert.deepEqual(titles, [DOWN, BACK]);
      assert.match(lastBody, /^node3 was away for 9\d s and was reset\.$/);
    }
  });

  test(`${nodes} nodes: a dead switch sends one urgent message and one all-clear`, async () => {
    const { titles } = await play(nodes, [fault("cut", all, 300)]);
    assert.deepEqual(titles, ["5 prod: no node has quorum", BACK]);
  });

  test(`${nodes} nodes: flaps that are 90 s apart are one incident, and are counted`, async () => {
    const flaps = fault("cut", [3], 20, { pausesSeconds: [90, 10, 90, 45, 90, 90] });
    const { titles, lastBody } = await play(nodes, [flaps], "ring");
    assert.deepEqual(titles, [LOST, DOWN, BACK]);
    assert.match(lastBody, /^node3 was away 7 times/);
  });

  test(`${nodes} nodes: a rolling reboot sends no message`, async () => {
    const reboots = all.map((id) => fault("shut down", [id], 75, { afterSeconds: 90 }));
    assert.deepEqual((await play(nodes, reboots)).titles, []);
  });

  test(`${nodes} nodes: a receiver that was unreachable for a whole incident gets one summary afterwards`, async () => {
    const { titles, lastBody } = await play(nodes, [fault("refuses", [1], 400), fault("cut", [3], 100)]);
    assert.deepEqual(titles, ["3 prod: node3 was away and is back"]);
    assert.match(lastBody, /^node3 was away for 9\d s\./);
  });

  test(`${nodes} nodes: another node sends the messages if the exporter with the lowest ID is dead`, async () => {
    const { titles } = await play(nodes, [fault("kill exporter", [1], 600), fault("power off", [3], 100)]);
    assert.deepEqual(titles, [DOWN, BACK]);
  });

  test(`${nodes} nodes: restarting all exporters during an incident repeats no message, and the all-clear is still sent`, async () => {
    const { titles } = await play(nodes, [fault("cut", [3], 100), fault("kill exporter", all, 5)]);
    assert.deepEqual(titles, [LOST, BACK]);
  });

  test(`${nodes} nodes: a power failure of the whole cluster is reported afterwards, once`, async () => {
    const { titles } = await play(nodes, [fault("power off", all, 300)]);
    assert.deepEqual(titles, [`3 prod: all ${nodes} nodes were reset and are back`]);
  });
}

test("a second node failure that costs quorum sends an urgent message after the one about the first", async () => {
  const { titles } = await play(3, [fault("power off", [3], 130), fault("power off", [2], 100)]);
  assert.deepEqual(titles, [DOWN, "5 prod: node1 has lost quorum", "3 prod: all 3 nodes are back"]);
});

test("a partition sends one message within 2 s, even if its first exporter is dead", async () => {
  const { titles, delayMs } = await play(7, [fault("kill exporter", [5], 600), fault("split", [5, 6, 7], 100)]);
  assert.deepEqual(titles, ["5 prod: node5, node6 and node7 have lost quorum", "3 prod: all 7 nodes are back"]);
  assert.ok(delayMs < 2_000, String(delayMs));
});

test("while one node stays down, each outage of another node gets its own message and all-clear", async () => {
  const { titles } = await play(5, [fault("power off", [5], 900), fault("cut", [3], 30, { pausesSeconds: [300] })]);
  const BACK = "3 prod: node3 is back";
  assert.deepEqual(titles, [
    "4 prod: node5 is down or cut off",
    LOST,
    BACK,
    LOST,
    BACK,
    "3 prod: all 5 nodes are back",
  ]);
});

test("each node that loses quorum says so once, however many others flap", async () => {
  const nodeIds = [3, 4, 5, 6, 7];
  const flaps = nodeIds.map((id) => fault("cut", [id], 15, { afterSeconds: 60, pausesSeconds: [15] }));
  const { titles } = await play(7, flaps);
  assert.deepEqual(titles, [
    ...nodeIds.map((id) => `5 prod: node${id} has lost quorum`),
    "3 prod: all 7 nodes are back",
  ]);
});

for (const nodes of [3, 5]) {
  test(`${nodes} nodes: a quorum loss sends an urgent message even if another node has been off for hours`, async () => {
    const { titles } = await play(nodes, [
      ...[1, 2, 3].map((id) => fault("cut", [id], 15)),
      fault("power off", [3], 9_000, { afterSeconds: 40 }),
      fault("cut", [2], 50, { afterSeconds: 7_200 }),
    ]);
    assert.match(titles.at(-3) ?? "", /^5 prod: .*node2 ha\w+ lost quorum$/);
  });
}

test("a partition reports within 2 s even if all exporters but its last are dead", async () => {
  const { delayMs } = await play(9, [fault("kill exporter", [6, 7, 8], 600), fault("split", [6, 7, 8, 9], 100)]);
  assert.ok(delayMs < 2_000, String(delayMs));
});

test("after a node is fenced and stays off, the others say that they have quorum", async () => {
  const { titles, bodies } = await play(3, [fault("cut", [3], 60), fault("power off", [3], 200, { afterSeconds: 55 })]);
  assert.deepEqual(titles, [LOST, DOWN, "3 prod: all 3 nodes are back"]);
  assert.match(bodies[1] ?? "", /The cluster has quorum with 2 of 3 votes/);
});

test("a fenced node that returns after two quorum losses sends no urgent message", async () => {
  const faults = [fault("cut", [3], 15, { pausesSeconds: [20] }), fault("power off", [3], 300, { afterSeconds: 80 })];
  const { titles } = await play(3, faults, "ring");
  assert.deepEqual(titles, [LOST, DOWN, "3 prod: all 3 nodes are back"]);
});

test("repeated failures that are too short to be announced send one message, which is not urgent", async () => {
  const blips = fault("cut", [3], 7, { pausesSeconds: [30, 30, 30] });
  const { titles } = await play(3, [fault("stop exporter", [3], 600), blips]);
  assert.deepEqual(titles, ["4 prod: node3 keeps failing", "3 prod: all 3 nodes are back"]);
});

test("a node that stays off is not announced again after another incident", async () => {
  const { titles } = await play(3, [fault("power off", [3], 9_000), fault("cut", [2], 200, { afterSeconds: 3_600 })]);
  assert.equal(titles.filter((title) => title === DOWN).length, 1);
});

for (const awaySeconds of [900, 200_000]) {
  test(`an exporter that returns after ${awaySeconds} s does not repeat the all-clear, although the others were restarted`, async () => {
    const { titles } = await play(3, [
      fault("cut", [3], 100),
      fault("stop exporter", [1], awaySeconds, { afterSeconds: 60 }),
      fault("stop exporter", [2, 3], 90, { afterSeconds: 600 }),
    ]);
    const quiet = awaySeconds > 1_800 ? ["2 prod: the exporter of a node does not report"] : [];
    assert.deepEqual(titles, [LOST, "3 prod: all 3 nodes are back", ...quiet]);
  });
}

test("a shutdown of all nodes is reported as a shutdown, when it begins and when it is over", async () => {
  const { titles, firstBody, lastBody } = await play(
    3,
    [1, 2, 3].map((id) => fault("shut down", [id], 330 - 30 * id)),
  );
  assert.deepEqual(titles, [LOST, "3 prod: all 3 nodes are back"]);
  assert.match(firstBody, /node1 and node2 were stopped cleanly/);
  assert.match(lastBody, /^Each node was down after a clean stop/);
});

test("a service that stores messages without confirming them is not flooded, however large the cluster", async () => {
  const countOf = async (nodes: number, seconds: number) => {
    const faults = [fault("swallows", [1], seconds), fault("cut", [3], 30)];
    const { titles } = await play(nodes, faults);
    const quiet = titles.filter((title) => title.startsWith("2 ")).length;
    // That notifications are failing is one more message, which has six attempts at most.
    assert.ok(quiet <= 6, titles.join("\n"));
    return titles.length - quiet;
  };
  // Two attempts from each side while it lasts, and six for the all-clear.
  assert.deepEqual([await countOf(3, 20_000), await countOf(7, 200_000)], [10, 10]);
});

const NOT_VOTING = "3 prod: the quorum device is not voting";
const VOTES_AGAIN = "3 prod: the quorum device votes again";

test("a quorum device that is back for only 45 s gets no all-clear, and its next failure belongs to the same incident", async () => {
  const relapse = fault("stop qnetd", [1], 700, { pausesSeconds: [45] });
  const { titles, lastBody } = await play(2, [relapse], "ring", "qdevice ffsplit");
  assert.deepEqual(titles, [NOT_VOTING, VOTES_AGAIN]);
  assert.match(lastBody, /2 times \(23 min in all\)/);
});

test("restarting the exporters with a stale journal sends no all-clear while the quorum device is still dead", async () => {
  const faults = [
    fault("stop qnetd", [1], 3_000),
    fault("disk full", [1, 2], 100, { afterSeconds: 700 }),
    fault("stop exporter", [1, 2], 5, { afterSeconds: 20 }),
  ];
  const { titles } = await play(2, faults, "ring", "qdevice ffsplit");
  assert.deepEqual(titles, [NOT_VOTING, VOTES_AGAIN]);
});

test("a stopped node and a dead quorum device are reported after 10 minutes", async () => {
  assert.deepEqual((await play(3, [fault("shut down", [3], 900)])).titles, [
    "3 prod: node3 has not come back",
    "3 prod: all 3 nodes are back",
  ]);
  const { titles } = await play(2, [fault("stop qnetd", [1], 900)], "ring", "qdevice ffsplit");
  assert.deepEqual(titles, [NOT_VOTING, VOTES_AGAIN]);
});

test("if exporters cannot query each other, each of them sends the message", async () => {
  const { titles } = await play(3, [fault("power off", [3], 100)], "nowhere");
  assert.deepEqual(titles.slice(0, 2), [DOWN, DOWN]);
});

test("a node that missed the all-clear of the others reports its next outage", async () => {
  const faults = [
    fault("cut", [1, 2, 3], 30),
    // It has to wait for its own all-clear again.
    fault("stop corosync", [1], 5, { afterSeconds: 130 }),
    fault("kill corosync", [1, 2, 3], 300),
  ];
  const { titles } = await play(3, faults, "nowhere");
  assert.ok(titles.includes("5 prod: node1 has no working corosync"));
});

test("no false all-clear: a node that regained quorum first waits until the others have been back for 2 minutes", async () => {
  const faults = [
    fault("stop qnetd", [1], 22),
    fault("cut", [1, 2, 3], 88, { afterSeconds: 4 }),
    fault("cut", [2, 3], 20, { afterSeconds: 188 }),
  ];
  const { titles } = await play(3, faults, "nowhere", "qdevice lms");
  // Each node reports its loss first. None has an all-clear before the second cut is reported.
  assert.equal(titles[3], "4 prod: node2 and node3 are down or cut off");
});
