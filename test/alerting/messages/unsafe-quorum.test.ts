// Messages about forced quorum and a split brain. The random histories have a split brain, but force no votes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dueMessage } from "../../../src/alerting/messages/due.ts";
import {
  emptyMessageLog,
  exportMessageLog,
  importMessageLog,
  recordDelivered,
  updateMessageLog,
} from "../../../src/alerting/messages/log.ts";
import { noFailureStartTimes } from "../../../src/alerting/messages/onsets.ts";
import type { ClusterView, Symptom } from "../../../src/alerting/messages/view.ts";
import { messageTopics, type TrackedProblem } from "../../../src/api/messages.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { at, healthy as healthyState } from "../../state/quorum/events.ts";
import { working } from "../delivery/views.ts";

const MINUTE = 60_000;
const healthy: ClusterView = { ...working, quorum: currentQuorumState(healthyState, at(0)) };
const lost: Symptom = { ...healthy.self, kind: "no-quorum", firingSinceMs: 0 };
const forced: Symptom = { subject: "votes", name: "quorum", kind: "forced", firingSinceMs: 0 };
const withoutQuorum: ClusterView = { ...healthy, isWorking: false, isSteady: false, symptoms: [lost] };
const withForcedQuorum: ClusterView = {
  ...healthy,
  forcedVotes: { message: "Expected votes are 1.", nextSteps: [] },
  symptoms: [forced],
};

function startPhone() {
  let log = emptyMessageLog;
  let nowMs = 0;
  return {
    log: () => log,
    /** Delivers what is due in each of these minutes, and returns the priorities and titles. */
    during(minutes: number, view: ClusterView, peerProblems: readonly TrackedProblem[] = []): readonly string[] {
      const lines: string[] = [];
      for (const endMs = nowMs + minutes * MINUTE; nowMs < endMs; nowMs += MINUTE) {
        log = updateMessageLog(log, view, noFailureStartTimes, nowMs);
        for (const topic of messageTopics) {
          const message = dueMessage(topic, { view, log, warnings: [], peerProblems, sending: [], nowMs });
          if (message !== undefined) lines.push(`${message.priority} ${message.text.title.replace(/^\w+: /, "")}`);
          log = recordDelivered(log, message?.entries ?? [], nowMs);
        }
      }
      return lines;
    },
  };
}

test("forced quorum is one message of high priority, and the all-clear for the quorum loss waits until it ends", () => {
  const phone = startPhone();
  assert.match(phone.during(1, withoutQuorum).join(), /^urgent /);
  assert.match(phone.during(60, withForcedQuorum).join("\n"), /^high quorum is forced on [^\n]*$/);
  assert.match(phone.during(5, healthy).join("\n"), /^normal [^\n]* back$/);
});

test("no all-clear is sent while quorum is forced on another node", () => {
  const other = startPhone();
  other.during(1, withForcedQuorum);
  const phone = startPhone();
  phone.during(1, withoutQuorum);
  assert.deepEqual(phone.during(10, healthy, other.log().problems), []);
  assert.equal(phone.during(1, healthy).length, 1);
});

test("the list that earlier releases read has no kind of problem that they refuse, and a new one reads all", () => {
  const phone = startPhone();
  phone.during(1, { ...withoutQuorum, symptoms: [lost, forced] });
  const exported = exportMessageLog(phone.log(), MINUTE);
  const kinds = (problems: readonly TrackedProblem[]) => problems.map(({ kind }) => kind);
  assert.deepEqual(kinds(exported.problems), ["no-quorum"]);
  assert.deepEqual(kinds(importMessageLog(exported, MINUTE).problems), ["no-quorum", "forced"]);
});
