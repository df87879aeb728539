// What one line says about a node: who is affected, whether it works, and how corosync exited.
import assert from "node:assert/strict";
import { test } from "node:test";
import { healthOf, healthSummary } from "../../../src/api/health.ts";
import { conditionOfAnswer, workingSideOfAnswer } from "../../../src/api/verdict.ts";
import { statusPageVerdict } from "../../../src/service/pages/verdict.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { connected, disconnected, nodelist, poll } from "../../helpers/events.ts";
import { END_MS, type Situation, statusIn } from "./situations.ts";

test("the line names the nodes and links that it is about", () => {
  const line = (situation: Situation) => healthSummary(statusIn(situation));
  assert.match(line({ missing: [3] }), /, but a node is missing: node3$/);
  assert.match(line({ missing: [3, 4] }), /tolerates no failure; missing: node3 and node4$/);
  assert.match(line({ size: 3, missing: [2, 3] }), /^no quorum, .*; missing: node2 and node3$/);
  assert.match(line({ link: (link) => ({ connected: link === 0 }) }), /, but a link is down: link 1 to node2$/);
});

test("a node whose membership is changing with too few votes is blocked, although its flag is still quorate", () => {
  const withFlags = (flags: number) =>
    statusIn({ last: [nodelist(END_MS, [1, 2]), poll(END_MS, [1, 2], { flags, expectedVotes: 4, quorum: 3 })] });
  assert.equal(healthOf(withFlags(flagBits.quorate)), "CRITICAL");
  assert.equal(conditionOfAnswer(withFlags(flagBits.quorate)), "blocked");
  const withTieBreaker = withFlags(flagBits.quorate | flagBits.auto_tie_breaker);
  assert.equal(conditionOfAnswer(withTieBreaker), "syncing", "half of the votes can be enough with auto_tie_breaker");
  assert.equal(workingSideOfAnswer(withTieBreaker), undefined, "a node in a sync is no side of a split brain");
});

function refused(afterMs: number, hasPidFile?: boolean, code = "CS_ERR_LIBRARY"): CorosyncEvent {
  const event = { ...disconnected(END_MS + afterMs), call: "votequorum_initialize", code };
  return hasPidFile === undefined ? event : { ...event, hasPidFile };
}

const exit = { ...disconnected(END_MS), hasPidFile: true };

test("the status says when and how corosync exited, as far as the exporter saw it", () => {
  const summary = (...last: readonly CorosyncEvent[]) => statusIn({ last }).summary;
  assert.match(summary(exit, refused(1000, false)), /^corosync was stopped cleanly at .* 08:02:00 UTC$/);
  assert.match(summary(exit, refused(11_000, true)), /^corosync crashed or was killed at .*journalctl/);
  assert.match(summary(disconnected(END_MS), refused(1000)), /^corosync exited at /);
  assert.equal(statusPageVerdict(statusIn({ last: [exit, refused(1000, false)] })).headline, "corosync was stopped");
});

test("an exit that the exporter did not see, or that a new corosync may have followed, leaves the possibilities open", () => {
  const stopped = [exit, refused(1000, false)];
  for (const [last, expected] of [
    [[connected(END_MS), refused(1000)], /^corosync is not reachable: see/],
    [[...stopped, refused(2000, true)], /^corosync is not reachable: see/],
    [[...stopped, refused(2000, true, "CS_ERR_ACCESS")], /^corosync refuses user ID/],
  ] as const) {
    const { summary, lastExit } = statusIn({ last });
    assert.match(summary, expected);
    assert.equal(lastExit, undefined);
  }
});
