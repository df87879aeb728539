// The token, with a timeout of 1 s and a consensus timeout of 3.6 s.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseTokenSample, tokenSamplingOptions } from "../../../src/state/cmap/token-sample.ts";
import type { Change } from "../../../src/state/quorum/change.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { detectAllFindings, quorumSummaryText } from "../../../src/state/health/explain.ts";
import type { State } from "../../../src/state/quorum/state.ts";
import { longestGapMs } from "../../../src/state/ring/token-gaps.ts";
import {
  at,
  cmap,
  connected,
  disconnected,
  healthy,
  kinds,
  membership,
  nodelist,
  poll,
  quorum as quorumCallback,
  run,
  tokenArrived,
  tokenAway,
} from "../../helpers/events.ts";

const ALL = [1, 2, 3];
const HOUR_MS = 3_600_000;
const sampled = run([cmap(1000), tokenArrived(1100, 1000)], healthy).state;
const timedOut = { gathers: 2, timeouts: 1 };

function stall(fromMs: number, gapMs: number): readonly CorosyncEvent[] {
  return [tokenAway(fromMs + gapMs, fromMs), tokenArrived(fromMs + gapMs + 50, fromMs)];
}

/** Over 25%, 50%, 75% and 100% of the timeout. */
function gapCounts({ tokenGaps }: State): readonly number[] {
  return tokenGaps.counts.map(({ count }) => count);
}

function aboutToken(changes: readonly Change[]): readonly Change[] {
  return changes.filter(({ kind }) => kind.startsWith("token-"));
}

/** The summary, and each finding with its severity. */
function said(before: State, ms: number): string {
  const { state } = run([poll(ms, ALL)], before);
  const quorum = currentQuorumState(state, at(ms));
  assert.ok(quorum !== undefined);
  const found = detectAllFindings(state, quorum, at(ms)).map(({ severity, message }) => `${severity}: ${message}`);
  return [quorumSummaryText(quorum), ...found].join("\n");
}

test("token delays are counted in buckets by their share of the token timeout, and the longest is shown for five minutes", () => {
  const { state } = run([...stall(2000, 300), ...stall(3000, 800), ...stall(4000, 600)], sampled);
  assert.deepEqual(gapCounts(state), [3, 2, 1, 0]);
  assert.equal(longestGapMs(state.tokenGaps, at(300_000)), 800);
  assert.equal(longestGapMs(state.tokenGaps, at(310_000)), 0);
});

test("late tokens are reported for an hour: as info at first, and as a warning from the third on", () => {
  const once = run(stall(2000, 600), sampled).state;
  assert.match(said(once, 3000), /^info: The token was late once in the last hour: 0\.6 of 1\.0 s\.$/m);
  const { state } = run([...stall(3000, 800), ...stall(4000, 700)], once);
  assert.match(said(state, 5000), /^warning: The token was late 3 times in the last hour, at worst 0\.8 of 1\.0 s\.$/m);
  assert.doesNotMatch(said(state, HOUR_MS + 5000), /token/);
});

test("a late token every minute for a day is batched into 30 journal events that count all 1,440", () => {
  const day = Array.from({ length: 1440 }, (_, minute) => stall(2000 + minute * 60_000, 600));
  const { changes } = run([...day.flat(), poll(26 * HOUR_MS, ALL)], sampled);
  const reports = changes.filter((change) => change.kind === "token-late");
  assert.deepEqual(reports[0]?.at, at(2650));
  assert.equal(reports.length, 30);
  assert.equal(
    reports.reduce((sum, { count }) => sum + count, 0),
    1440,
  );
});

test("late tokens that are waiting to be batched are recorded just before a token-lost event", () => {
  const { changes } = run([...stall(2000, 600), ...stall(3000, 700), tokenAway(5000, 4000)], sampled);
  assert.deepEqual(kinds(changes), ["token-late", "token-late", "token-lost"]);
});

test("the summary says when the token is overdue or lost, although corosync still reports quorum", () => {
  const after = (awayMs: number) => said(run([tokenAway(2000 + awayMs, 2000)], sampled).state, 2000 + awayMs);
  assert.equal(after(400), "quorate, 3 of 3 votes, tolerates 1 failure");
  assert.match(after(600), /^quorate, but the token is overdue\nwarning:/);
  assert.match(after(1000), /^quorate, but services are blocked: the token is lost\ncritical:/);
});

test("the summary says when all links to a member are down, but not those to a node that has just joined", () => {
  const { state } = run([cmap(2000, { connected: false })], sampled);
  assert.match(said(state, 2000), /^quorate, but all links to node2 are down\nwarning:/);
  const joined = run([...membership(2100, [1, 3]), ...membership(2200, ALL)], state);
  assert.doesNotMatch(said(joined.state, 2200), /links/);
});

test("a token loss in which a node leaves is dated from the last token, and is not counted as a token delay", () => {
  const { state, changes } = run(
    [
      tokenAway(2950, 2000, timedOut),
      poll(4000, ALL),
      ...membership(6600, [1, 2]),
      tokenArrived(6700, 2000, { ...timedOut, memberships: 2 }),
      poll(7000, [1, 2]),
    ],
    sampled,
  );
  assert.deepEqual(kinds(changes), ["token-lost", "token-back", "node-left", "total-votes-changed"]);
  assert.deepEqual(changes[0]?.since, at(1950));
  assert.deepEqual(gapCounts(state), [0, 0, 0, 0]);
});

test("on a node that kept receiving resent tokens, token-lost is dated one token timeout before totem began to gather members", () => {
  const gathering = { gathers: 2 };
  const { changes } = run([tokenArrived(3000, 2800, gathering), tokenAway(4000, 3000, gathering)], sampled);
  assert.deepEqual(changes, [{ kind: "token-lost", since: at(2000), at: at(4000) }]);
});

test("a token loss after which no node left is counted once, in whatever order samples and callbacks arrive", () => {
  const back = tokenArrived(3200, 2000, { ...timedOut, memberships: 2 });
  const met = membership(3150, ALL);
  const lost = tokenAway(3000, 2000);
  for (const events of [
    [lost, ...met, back],
    [lost, back, ...met],
    [...met, back],
    [back, ...met],
  ]) {
    const { state, changes } = run([...events, poll(4000, ALL)], sampled);
    assert.deepEqual(kinds(changes), ["token-lost", "token-back"]);
    assert.deepEqual(gapCounts(state), [1, 1, 1, 1]);
    assert.match(said(state, 4000), /^warning: .* beyond its timeout of 1\.0 s, but the cluster recovered\.$/m);
  }
});

test("a clean stop and a slow join count neither as a token loss nor as a gap", () => {
  const { state, changes } = run(
    [
      tokenArrived(2000, 1900, { gathers: 2 }),
      ...membership(2050, [1, 2]),
      tokenArrived(2100, 2000, { gathers: 2, memberships: 2 }),
      tokenAway(3700, 3000, { gathers: 3, memberships: 2 }),
      tokenArrived(3800, 3000, { gathers: 3, memberships: 3 }),
      ...membership(3790, ALL),
    ],
    sampled,
  );
  assert.deepEqual(aboutToken(changes), []);
  assert.deepEqual(gapCounts(state), [0, 0, 0, 0]);
});

test("cleared statistics, a restart of corosync and a paused exporter do not count as token gaps", () => {
  const cleared = [
    tokenArrived(2000, 1900, { gathers: 0, memberships: 0 }),
    tokenArrived(9000, 8900, { gathers: 0, memberships: 0 }),
  ];
  const restarted = [
    tokenAway(2600, 2000),
    disconnected(2700),
    connected(9000, "boot/2"),
    tokenArrived(9100, 9100, timedOut),
  ];
  const paused = [tokenArrived(60_000, 1100)];
  for (const events of [cleared, restarted, paused]) {
    const { state, changes } = run([...events, poll(61_000, ALL)], sampled);
    assert.deepEqual(aboutToken(changes), []);
    assert.deepEqual(gapCounts(state), [0, 0, 0, 0]);
  }
});

test("the state of the token is unknown without samples, and while cmap does not answer", () => {
  const silent = run([{ kind: "cmap-timeout", at: at(2000) }], sampled).state;
  const unsampled = run([cmap(1000)], healthy).state;
  const states = [sampled, silent, unsampled].map((state) => currentQuorumState(state, at(2000))?.token?.state);
  assert.deepEqual(states, ["circulating", undefined, undefined]);
});

test("with corosync 2's lagging counters, a token loss is recorded if the new membership took seconds to form while the exporter watched", () => {
  const gathering = tokenArrived(3000, 1500, { gathers: 2, lagMs: 2000 });
  const after = (...events: readonly CorosyncEvent[]) =>
    kinds(aboutToken(run([poll(3000, ALL), gathering, ...events], sampled).changes));
  assert.deepEqual(after(...membership(5200, [1, 2])), ["token-lost", "token-back"]);
  assert.deepEqual(after(...membership(3100, [1, 2])), []);
  // The exporter was paused.
  assert.deepEqual(after(...membership(60_000, [1, 2])), []);
});

test("token-lost is recorded when gathering members takes most of the consensus timeout, even if stray tokens arrive", () => {
  const after = (ms: number) =>
    kinds(run([tokenArrived(3000, 2800, { gathers: 2 }), tokenArrived(ms, ms - 200, { gathers: 2 })], sampled).changes);
  assert.deepEqual(after(5600), []);
  assert.deepEqual(after(5700), ["token-lost"]);
});

test("token losses are not recorded while the node is the only member", () => {
  const alone = run(membership(2000, [1]), sampled).state;
  const { state, changes } = run([tokenAway(4000, 3000, timedOut), ...membership(4200, [1])], alone);
  assert.deepEqual(changes, []);
  assert.deepEqual(gapCounts(state), [0, 0, 0, 0]);
});

test("a token that was lost because a member booted within the timeouts does not count as late", () => {
  const ring = (ms: number, ringSequence: number) => [{ ...nodelist(ms, ALL), ringSequence }, quorumCallback(ms, true)];
  function lostTokensWith(nextSequence: number): number | undefined {
    const lost = [...ring(1200, 0x16), poll(1300, ALL), poll(2900, ALL), tokenAway(3000, 1900, timedOut)];
    return gapCounts(run([...lost, ...ring(4000, nextSequence), poll(4100, ALL)], sampled).state).at(-1);
  }
  // The sequences are from a node that Pacemaker had fenced, and from a ring that formed again.
  assert.equal(lostTokensWith(0x1f), 0);
  assert.equal(lostTokensWith(0x1a), 1);
});

test("a membership without a ring sequence is no sign that a member has booted, so its lost token counts", () => {
  const known = [{ ...nodelist(1200, ALL), ringSequence: 0x16 }, quorumCallback(1200, true), poll(1300, ALL)];
  const lost = [poll(2900, ALL), tokenAway(3000, 1900, timedOut)];
  const formed = [nodelist(4000, ALL), quorumCallback(4000, true), poll(4100, ALL)];
  assert.equal(gapCounts(run([...known, ...lost, ...formed], sampled).state).at(-1), 1);
});

test("a node that fails is one loss and no survived gap, between whichever two keys of a sample the token times out", () => {
  const config = { "runtime.config.totem.token": 1000 };
  const { names } = tokenSamplingOptions(config) ?? assert.fail();
  function valueOf(name: string, hasTimedOut: boolean): number {
    if (name.endsWith(".gather_entered")) return hasTimedOut ? timedOut.gathers : 1;
    if (name.endsWith(".operational_token_lost")) return hasTimedOut ? timedOut.timeouts : 0;
    return 1;
  }
  for (const [firstLateKey, key] of names.entries()) {
    const values = Object.fromEntries(names.map((name, index) => [name, valueOf(name, index >= firstLateKey)]));
    // A resent copy of the token has just arrived.
    const sample =
      parseTokenSample(config, { values, movedAt: at(2800), stillMs: 0, isStalled: false }) ?? assert.fail();
    const { state, changes } = run(
      [
        { kind: "token", at: at(3000), sample },
        tokenAway(3400, 3000, timedOut),
        poll(3500, ALL),
        ...membership(6600, [1, 2]),
      ],
      sampled,
    );
    assert.deepEqual(gapCounts(state), [0, 0, 0, 0], key);
    assert.deepEqual(kinds(aboutToken(changes)), ["token-lost", "token-back"], key);
  }
});
