// The timeline shows what was observed, and nothing else. Times are in seconds before now.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type TimeSpan, replayJournal, type TimelineSeriesKey } from "../../../src/service/pages/replay.ts";
import { event, NOW_MS, observing, returns, scene, type SceneOptions, vanishes } from "./scenes.ts";

const corosyncLost = { kind: "corosync-lost", call: "", code: "" } as const;

async function replay(options: SceneOptions) {
  const { events: history, status } = scene(options);
  const past = await replayJournal(history(), status(), { startMs: NOW_MS - 1_000_000, endMs: NOW_MS });
  const ago = (ms: number) => (NOW_MS - ms) / 1000;
  const text = (periods: readonly TimeSpan[]) =>
    periods.map(({ startMs, endMs }) => `${ago(startMs)}-${ago(endMs)}`).join(" ");
  return {
    up: (subject: TimelineSeriesKey) => text(past.periodsOf(subject).up),
    down: (subject: TimelineSeriesKey) => text(past.periodsOf(subject).down),
    unobserved: text(past.unobserved),
    nearMisses: text(past.nearMisses),
  };
}

test("outages of nodes and links keep their start and end, even if they began before the displayed range or are ongoing", async () => {
  const { up, down } = await replay({
    missing: [3],
    events: [observing(5000), ...vanishes(2000, 2), ...returns(800, 2), ...vanishes(60, 3)],
  });
  assert.equal(down("node 2"), "2000-800");
  assert.equal(up("node 2"), "800-0");
  assert.equal(down("node 3"), "60-0");
  assert.equal(down("link 1 to 3"), "63-0");
  assert.equal(up("quorum"), "5000-0");
});

test("forced votes are a period of their own, which goes on after a restart of the exporter", async () => {
  const resumed = { kind: "observation-started", quorate: true, members: [1], areVotesForced: true } as const;
  const { down } = await replay({
    events: [
      observing(5000),
      event(895, { kind: "votes-forced" }, 900),
      event(500, resumed, 510),
      event(100, { kind: "votes-restored" }),
    ],
  });
  assert.equal(down("votes"), "900-510 500-100");
});

test("an added node is not shown as missing before it was added, while a node that left keeps its downtime", async () => {
  const { up, down } = await replay({
    missing: [3],
    events: [
      observing(5000, 5000, 4),
      ...vanishes(2000, 3),
      event(300, { kind: "expected-votes-changed", from: 4, to: 5 }),
      ...returns(280, 5),
    ],
  });
  assert.equal(down("node 5"), "300-280");
  assert.equal(up("node 5"), "280-0");
  assert.equal(down("node 3"), "2000-0");
});

test("the timeline is unknown from a reset of this host until corosync answers again", async () => {
  const { up, down, unobserved } = await replay({
    events: [
      observing(900),
      event(710, { kind: "quorum-lost" }),
      event(600, { kind: "host-booted", wasStopped: false }, 700),
      event(600, { kind: "exporter-started" }, 700),
      event(500, { kind: "quorum-gained" }, 701),
      observing(500, 701),
    ],
  });
  assert.equal(up("quorum"), "900-710 500-0");
  assert.equal(down("quorum"), "710-700");
  assert.equal(up("node 2"), "900-700 500-0");
  assert.equal(unobserved, "700-500");
});

test("the timeline is unknown while the exporter was frozen, or since corosync stopped answering", async () => {
  const { up, unobserved } = await replay({
    status: { up: false, quorum: null },
    events: [observing(900), observing(600, 700), event(100, corosyncLost)],
  });
  assert.equal(up("quorum"), "900-700 600-100");
  assert.equal(unobserved, "700-600 100-0");
});

test("without an observation-started event, a state is inferred from its next change or the current status, but not across unobserved time", async () => {
  const { up, down } = await replay({
    missing: [4],
    events: [
      event(900, { kind: "exporter-started" }),
      ...returns(800, 2),
      event(500, corosyncLost),
      event(400, { kind: "corosync-back" }),
    ],
  });
  assert.equal(down("node 2"), "900-800");
  assert.equal(up("node 2"), "800-500 400-0");
  assert.equal(down("node 4"), "400-0");
  assert.equal(up("quorum"), "400-0");
});

test("a token loss is dated from the last token seen, and counts as a near miss unless a node was dropped", async () => {
  const { down, nearMisses, unobserved } = await replay({
    events: [
      observing(900),
      event(700, { kind: "token-late", count: 2, gapSeconds: 2, tokenTimeoutSeconds: 3 }, 750),
      event(500, { kind: "token-lost" }, 503),
      event(490, { kind: "token-back", gapSeconds: 13 }),
      ...vanishes(400, 4),
      event(104, { kind: "token-lost" }, 108),
      event(100, { kind: "token-back", gapSeconds: 8 }),
      ...vanishes(100, 2),
      ...vanishes(100, 3),
    ],
  });
  assert.equal(down("token"), "503-490 108-100");
  assert.equal(nearMisses, "750-700 503-490");
  assert.equal(unobserved, "");
});

test("a quorum loss stays visible if the clock is set back during it", async () => {
  const { down } = await replay({
    events: [observing(900), event(300, { kind: "quorum-lost" }), event(600, { kind: "quorum-gained" })],
  });
  assert.equal(down("quorum"), "600-600");
});

test("a new node that reuses an ID does not inherit the former node's timeline", async () => {
  const added = { nodeId: 2, nodeName: "fresh", isMember: false };
  const { up, down } = await replay({
    events: [observing(900), ...vanishes(800, 2), event(100, { kind: "node-added", ...added }), ...returns(90, 2)],
  });
  assert.deepEqual([down("node 2"), up("node 2")], ["100-90", "90-0"]);
});
