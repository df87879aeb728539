// Loss, latency, MTU and retransmits, with a link that keeps its statistics as knet does.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSamples } from "../../../lab/samples.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { ringFindings } from "../../../src/state/health/ring-findings.ts";
import type { State } from "../../../src/state/quorum/state.ts";
import { assessLinks } from "../../../src/state/ring/degradation.ts";
import { metricsOf } from "../../helpers/metrics-of.ts";
import { at, cmap, healthy, run, tokenAway } from "../../helpers/events.ts";
import { type Phase, traceOf } from "./trace.ts";

/** Long enough for knet's average to become as slow as it gets. */
const WARM: Phase = { seconds: 2100 };
const CUT = { losesEvery: 1 };

function play(...phases: readonly Phase[]): State {
  return run(traceOf(phases), healthy).state;
}

function said(state: State): string {
  const quorum = currentQuorumState(state, state.countedUntil);
  assert.ok(quorum !== undefined);
  return ringFindings(state, quorum, state.countedUntil)
    .map(({ message }) => message)
    .join(" ");
}

async function linkMetric(state: State, name: string): Promise<number | undefined> {
  const text = await metricsOf(() => state, state.countedUntil.monotonicMs).render();
  return parseSamples(text).value(`corosync_knet_link_${name}`);
}

async function lostPings(state: State): Promise<number> {
  const sent = await linkMetric(state, "pings_sent_total");
  return Number(sent) - Number(await linkMetric(state, "pings_answered_total"));
}

/** The signs that are recorded if the token is lost now. */
function signsAtLoss(state: State): readonly string[] {
  const ms = state.countedUntil.monotonicMs;
  const { changes } = run([tokenAway(ms + 1000, ms)], state);
  assert.deepEqual(changes.at(-1), { kind: "token-lost", since: at(ms), at: at(ms + 1000) });
  return changes.flatMap((change) => (change.kind === "ring-degraded" ? change.signs : []));
}

test("lost pings are counted in the metrics, and reported as a finding until five minutes after the loss ends", async () => {
  const lossy = { seconds: 310, losesEvery: 10 };
  assert.equal(await lostPings(play(lossy)), 30);
  assert.equal(said(play(lossy)), "Link 0 to node2 lost 10% of its recent pings.");
  assert.equal(said(play({ seconds: 610, losesEvery: 50 })), "Link 0 to node2 lost 2% of its recent pings.");
  assert.equal(said(play(lossy, { seconds: 300 })), "");
});

test("pings to a crashed node, or over a link that is down for long, are not counted as lost", async () => {
  const crash = [
    { ...CUT, seconds: 8 },
    { ...CUT, seconds: 5, members: [1, 3] },
  ];
  for (const outage of [crash, [{ ...CUT, seconds: 303 }]]) {
    assert.equal(await lostPings(play({ seconds: 62 }, ...outage, { seconds: 60 })), 0);
  }
});

test("one short outage is not called packet loss", () => {
  assert.equal(said(play({ seconds: 62 }, { ...CUT, seconds: 6 }, { seconds: 32 })), "");
});

test("a link is flapping while it has gone down 5 times in the last 15 minutes, also between two reads", () => {
  const flapping = "Link 0 to node2 went down at least 5 times in the last 15 minutes.";
  const after = (flaps: number, seconds: number) => said(play({ seconds: 60 }, { flaps, seconds }));
  assert.deepEqual([after(4, 10), after(5, 10), after(1000, 890), after(1000, 910)], ["", flapping, flapping, ""]);
});

test("each finding that a paused node can cause on its links names such a node among the things to look for", () => {
  const state = play(WARM, { seconds: 310, flaps: 5, losesEvery: 10, roundTripMs: 100 });
  const quorum = currentQuorumState(state, state.countedUntil) ?? assert.fail();
  const naming = ringFindings(state, quorum, state.countedUntil).filter(({ nextSteps }) =>
    nextSteps.join().includes("overloaded or paused nodes"),
  );
  assert.deepEqual(
    naming.map(({ code }) => code),
    ["link-flapping", "link-loss", "link-slow"],
  );
});

test("a link is not called flapping for outages before the exporter started, or for restarts of its peer", () => {
  assert.equal(said(run([cmap(60_000, { downCount: 9, upCount: 9 })], healthy).state), "");
  const restart = [
    { ...CUT, seconds: 10, members: [1, 3] },
    { flaps: 1, seconds: 30 },
  ];
  assert.equal(said(play({ seconds: 60 }, ...Array.from({ length: 8 }, () => restart).flat())), "");
});

test("the recent latency metric is within 2 ms of a changed round-trip time after 80 s, however long the link has been up", async () => {
  for (const before of [{ seconds: 60 }, WARM, { ...WARM, roundTripMs: 30 }]) {
    for (const roundTripMs of [0.2, 10, 50]) {
      const state = play(before, { seconds: 80, roundTripMs });
      const ms = 1e3 * Number(await linkMetric(state, "recent_latency_seconds"));
      assert.ok(Math.abs(ms - roundTripMs) <= 2.05, `${ms} for ${roundTripMs}`);
    }
  }
});

test("the recent latency is unknown, and not NaN, while no ping has been measured", () => {
  const state = run(
    traceOf([{ seconds: 60 }])
      .filter(({ kind }) => kind === "cmap")
      .slice(0, 1),
    healthy,
  ).state;
  const latencies = assessLinks(state, 60_000, state.countedUntil).map((link) => link.recentLatencySeconds);
  assert.deepEqual(latencies, [undefined]);
});

test("a link is reported as slow if its latency rises above its usual level, but not if it is always high or one reply is late", () => {
  assert.match(
    said(play(WARM, { seconds: 80, roundTripMs: 20 })),
    /^Link 0 to node2 has slowed to a round trip of 1[89] ms\.$/,
  );
  assert.equal(said(play({ ...WARM, roundTripMs: 20 })), "");
  assert.equal(said(play(WARM, { seconds: 1, roundTripMs: 1500 }, { seconds: 19 })), "");
  assert.equal(said(play(WARM, { seconds: 7 * 3600, roundTripMs: 20 })), "");
});

test("a drop in MTU is reported, and no longer after ten minutes in which no link had a higher one", () => {
  const after = (seconds: number) => said(play({ seconds: 60 }, { seconds, mtuBytes: 1146 }));
  assert.equal(after(60), "Link 0 to node2 has an MTU of 1146 instead of 1446 bytes.");
  assert.equal(after(700), "");
});

test("a smaller MTU is reported only relative to links with the same link number", () => {
  const beside = (link: number) => {
    const { stats, ...event } = cmap(1000);
    assert.ok(stats !== undefined);
    const other = stats.links.map((each) => ({ ...each, nodeId: 3, link, mtuBytes: 8946 }));
    return said(run([{ ...event, stats: { ...stats, links: [...stats.links, ...other] } }], healthy).state);
  };
  assert.equal(beside(0), "Link 0 to node2 has an MTU of 1446 instead of 8946 bytes.");
  assert.equal(beside(1), "");
});

test("constant retransmits are reported as a finding, but a short burst is not", () => {
  assert.match(said(play({ seconds: 120, retransmitsPerSecond: 2 })), /retransmitted 120 messages in the last minute/);
  assert.equal(said(play({ seconds: 60 }, { seconds: 5, retransmitsPerSecond: 8 })), "");
});

test("clearing corosync's statistics causes no false packet loss, latency or retransmits", async () => {
  const state = play({ seconds: 600, losesEvery: 10, retransmitsPerSecond: 2 }, WARM, { seconds: 20, isCleared: true });
  assert.equal(await lostPings(state), 60);
  assert.equal(await linkMetric(state, "recent_latency_seconds"), 0.0002);
  assert.equal(said(state), "");
});

test("link metrics are omitted if corosync does not provide their statistics", async () => {
  const lacking = { pings: undefined, latencySamples: undefined, mtuBytes: undefined };
  const { state } = run([cmap(900, lacking), cmap(1000, lacking)], healthy);
  assert.equal(await linkMetric(state, "connected"), 1);
  for (const name of ["pings_sent_total", "recent_latency_seconds", "mtu_bytes"]) {
    assert.equal(await linkMetric(state, name), undefined, name);
  }
});

test("a token loss is recorded with signs of degradation after congestion or a wrong MTU, and with none after a cut cable", () => {
  const signs = (phase: Phase) => signsAtLoss(play({ seconds: 122 }, phase));
  assert.deepEqual(signs({ ...CUT, seconds: 8 }), []);
  assert.deepEqual(signs({ seconds: 63, losesEvery: 4, roundTripMs: 80 }), ["loss", "latency"]);
  assert.deepEqual(signs({ seconds: 8, mtuBytes: 1146, retransmitsPerSecond: 500 }), ["mtu", "retransmits"]);
});

test("pings between two reads are not counted if a read in between was missed, because the peer may have been down", async () => {
  const lostWithout = (missedMs: number) => {
    const trace = traceOf([{ seconds: 20 }, { seconds: 10, losesEvery: 5 }, { seconds: 20 }]);
    return lostPings(
      run(
        trace.filter(({ kind, at }) => kind !== "cmap" || at.monotonicMs !== missedMs),
        healthy,
      ).state,
    );
  };
  assert.equal(await lostWithout(15_000), 2);
  assert.equal(await lostWithout(30_000), 0);
});
