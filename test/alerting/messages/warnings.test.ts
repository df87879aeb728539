import assert from "node:assert/strict";
import { test } from "node:test";
import { dueMessage } from "../../../src/alerting/messages/due.ts";
import { emptyMessageLog, recordDelivered } from "../../../src/alerting/messages/log.ts";
import { noWarnings, updateWarnings, type Warning } from "../../../src/alerting/messages/warnings.ts";
import type { FindingCode } from "../../../src/state/health/table.ts";
import type { CorosyncEvent } from "../../../src/state/quorum/corosync-event.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { at, cmap, config, healthy, membership, poll, run } from "../../helpers/events.ts";
import { type Phase, traceOf } from "../../state/ring/trace.ts";
import { working } from "../delivery/views.ts";

function warningsAfter(...events: readonly CorosyncEvent[]): readonly string[] {
  const { state } = run(events, healthy);
  const now = at(1500);
  return updateWarnings(noWarnings, state, currentQuorumState(state, now), now).present.map(
    ({ finding }) => finding.code,
  );
}

function withExpectedVotes(votes: number): CorosyncEvent {
  return { ...cmap(1400), config: { ...config([1, 2, 3]), quorum: { "quorum.expected_votes": String(votes) } } };
}

test("votes that do not fit the configuration, are tracked for a quiet message", () => {
  const raised = poll(1300, [1, 2, 3], { expectedVotes: 5, quorum: 3 });
  assert.deepEqual(warningsAfter(raised, cmap(1400)), ["expected-votes-raised"]);
  assert.deepEqual(warningsAfter(poll(1300, [1, 2, 3], { quorum: 3 }), cmap(1400)), ["quorum-raised"]);
  const twoNode = poll(1300, [1, 2, 3], { flags: flagBits.quorate | flagBits.two_node });
  assert.deepEqual(warningsAfter(twoNode, cmap(1400)), ["two-node-misused"]);
  assert.deepEqual(warningsAfter(withExpectedVotes(1)), ["expected-votes-overridden"]);
});

test("a missing node and a harmless expected_votes cause no quiet message", () => {
  assert.deepEqual(warningsAfter(...membership(1200, [1, 2]), cmap(1400)), []);
  assert.deepEqual(warningsAfter(withExpectedVotes(2)), []);
});

test("a quiet message about votes has none of the steps that mend them, because those can cost quorum later", () => {
  const { state } = run([withExpectedVotes(1)], healthy);
  const { present } = updateWarnings(noWarnings, state, currentQuorumState(state, at(1500)), at(1500));
  assert.deepEqual(
    present.map(({ finding }) => finding.nextSteps),
    [[]],
  );
});

/** The titles of the quiet messages that a phone gets about a link. */
function quietMessagesDuring(...phases: readonly Phase[]): readonly string[] {
  const titles: string[] = [];
  let [state, warnings, log] = [healthy, noWarnings, emptyMessageLog];
  for (const event of traceOf([{ seconds: 60 }, ...phases])) {
    ({ state } = run([event], state));
    const nowMs = event.at.monotonicMs;
    warnings = updateWarnings(warnings, state, currentQuorumState(state, event.at), event.at);
    const input = { view: working, log, warnings: warnings.present, peerProblems: [], sending: [], nowMs };
    const message = dueMessage("warning", input);
    if (message === undefined) continue;
    titles.push(message.text.title.replace(/^.*: /, ""));
    log = recordDelivered(log, message.entries, nowMs);
  }
  return titles;
}

test("a link that both flaps and loses pings causes one quiet message, whichever comes first", () => {
  const lossy = { seconds: 840, losesEvery: 10 };
  assert.deepEqual(quietMessagesDuring({ seconds: 840, flaps: 5 }, lossy), ["a link is flapping"]);
  assert.deepEqual(quietMessagesDuring(lossy, { ...lossy, flaps: 5 }), ["a link has been losing packets"]);
});

type FindingPeriod = readonly [code: FindingCode, fromMinute: number, untilMinute: number];

/** The quiet messages of an hour with these findings, each as its minute and the codes that it reports. */
function quietMessagesFor(...periods: readonly FindingPeriod[]): readonly string[] {
  const messages: string[] = [];
  let log = emptyMessageLog;
  for (let minute = 0; minute < 60; minute += 1) {
    const nowMs = minute * 60_000;
    const warnings = periods
      .filter(([, from, until]) => from <= minute && minute < until)
      .map(([code, from]): Warning => {
        const finding = { code, severity: "warning", message: `[${code}]`, nextSteps: [] } as const;
        return { subject: `warning/${code}`, finding, sinceMs: from * 60_000 };
      });
    const message = dueMessage("warning", { view: working, log, warnings, peerProblems: [], sending: [], nowMs });
    if (message === undefined) continue;
    messages.push(
      `${minute}: ${JSON.stringify(message.text)
        .match(/(?<=\[)[a-z-]+(?=\])/g)
        ?.join(" ")}`,
    );
    log = recordDelivered(log, message.entries, nowMs);
  }
  return messages;
}

test("a fault that has only just begun when another is reported gets its own quiet message once it lasts", () => {
  for (const code of ["link-down", "receiver-failing"] as const) {
    assert.deepEqual(quietMessagesFor(["link-flapping", 0, 15], [code, 9, 11], [code, 20, 60]), [
      "10: link-flapping",
      `30: ${code}`,
    ]);
  }
});

test("faults that begin at about the same time share one quiet message", () => {
  assert.deepEqual(quietMessagesFor(["link-down", 0, 60], ["receiver-failing", 2, 60]), [
    "10: link-down receiver-failing",
  ]);
});

test("the measurements that a lossy link causes one after the other share one quiet message", () => {
  assert.deepEqual(quietMessagesFor(["link-loss", 0, 60], ["retransmits", 7, 60], ["token-late", 10, 60]), [
    "10: link-loss retransmits token-late",
  ]);
});
