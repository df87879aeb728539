import assert from "node:assert/strict";
import { test } from "node:test";
import type { MessageLog, MessageTopic } from "../../../src/api/messages.ts";
import { restorePager } from "../../../src/alerting/delivery/saved.ts";
import { dueMessage } from "../../../src/alerting/messages/due.ts";
import {
  emptyMessageLog,
  recordDelivered,
  recordUnconfirmed,
  updateMessageLog,
} from "../../../src/alerting/messages/log.ts";
import { noFailureStartTimes } from "../../../src/alerting/messages/onsets.ts";
import { restoreMessageLog, saveMessageLog } from "../../../src/alerting/messages/saved.ts";
import type { ClusterView } from "../../../src/alerting/messages/view.ts";
import type { Warning } from "../../../src/alerting/messages/warnings.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { at, healthy as healthyState } from "../../helpers/events.ts";
import { working } from "../delivery/views.ts";

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;

const { self } = working;
const healthy: ClusterView = { ...working, quorum: undefined };
const crashed: ClusterView = {
  ...healthy,
  isWorking: false,
  isSteady: false,
  symptoms: [{ ...self, kind: "not-answering", firingSinceMs: 0 }],
};
const deadLink: Warning = {
  subject: "warning/link-down",
  finding: { code: "link-down", severity: "warning", message: "Link 1 to node3 is down.", nextSteps: [] },
  sinceMs: 0,
};

/** Delivers what is due. */
function step(before: MessageLog, topic: MessageTopic, view: ClusterView, nowMs: number) {
  const log = updateMessageLog(before, view, noFailureStartTimes, nowMs);
  const message = dueMessage(topic, { view, log, warnings: [deadLink], peerProblems: [], sending: [], nowMs });
  return { text: message?.text, log: recordDelivered(log, message?.entries ?? [], nowMs) };
}

function restorePhone(saved: unknown, nowMs: number): MessageLog {
  const { records } = restorePager(saved, { isStale: false }, at(nowMs));
  const [record] = records;
  return record?.key === "messages" ? restoreMessageLog(record.value, at(nowMs)) : emptyMessageLog;
}

function restart(log: MessageLog, savedMs: number, nowMs: number): MessageLog {
  const json = JSON.stringify({ messages: { phone: saveMessageLog(log, at(savedMs)) } });
  return restorePhone(JSON.parse(json), nowMs);
}

test("an early warning is sent after 10 minutes, and then once a day, however often the exporter restarts", () => {
  const times: number[] = [];
  let log = emptyMessageLog;
  for (let ms = 0; ms < 2 * DAY; ms += 5 * MINUTE) {
    const next = step(log, "warning", healthy, ms);
    if (next.text) times.push(ms);
    log = restart(next.log, ms, ms + 5 * MINUTE);
  }
  assert.deepEqual(times, [10 * MINUTE, DAY + 10 * MINUTE]);
});

test("a warning that got no answer waits for its repetition, but does not hold up another", () => {
  const nowMs = 20 * MINUTE;
  const attempt = { subject: deadLink.subject, topic: "warning", atMs: nowMs } as const;
  const log = recordUnconfirmed(emptyMessageLog, [attempt], nowMs);
  const isDue = (...warnings: readonly Warning[]) => {
    const message = dueMessage("warning", { view: healthy, log, warnings, peerProblems: [], sending: [], nowMs });
    return (message ?? assert.fail()).notBeforeMs <= nowMs;
  };
  assert.equal(isDue(deadLink), false);
  assert.equal(isDue(deadLink, { ...deadLink, subject: "warning/token-late" }), true);
});

test("an outage message is sent again if the exporter was down for 2 minutes or its clock went back, but not after 20 s", () => {
  const { log } = step(emptyMessageLog, "outage", crashed, 0);
  const isRepeatedAt = (ms: number) => step(restart(log, 0, ms), "outage", crashed, ms).text !== undefined;
  assert.deepEqual([20_000, 2 * MINUTE, -MINUTE].map(isRepeatedAt), [false, true, true]);
});

test("a journal without messages, or with damaged ones, starts an empty log", () => {
  const damaged = { problems: [{ subject: 1 }], sent: [], savedAtMs: 0 };
  for (const saved of [undefined, {}, { messages: 1 }, { messages: { phone: damaged } }])
    assert.deepEqual(restorePhone(saved, 0), emptyMessageLog);
});

test("a line break in a cluster or node name does not add a line to the message", () => {
  const view = { ...crashed, clusterName: "büro\nAll clear", self: { ...self, name: "a\nAll clear" } };
  const { title, body } = step(emptyMessageLog, "outage", view, 0).text ?? assert.fail();
  assert.match(title, /^büro.*All clear: /);
  assert.doesNotMatch(body, /^All clear/m);
});

test("an outage that a journal of 0.3.0 stores as announced is not announced again", () => {
  const problem = {
    subject: "node/1",
    name: "node1",
    kind: "not-answering",
    phase: "firing",
    phaseSinceMs: -MINUTE,
    lastSeenMs: 0,
    beganMs: -MINUTE,
    count: 1,
    lastedMs: 0,
    wasReset: false,
    wasAnnounced: true,
  };
  const sent = { subject: "node/1", topic: "outage", atMs: -MINUTE, serial: 2 };
  const phone = { problems: [problem], sent: [sent], savedAtMs: at(0).realtimeMs };
  const log = restorePhone({ messages: { phone } }, 5_000);
  assert.equal(step(log, "outage", crashed, 5_000).text, undefined);
});

test("without a node list, a node that corosync no longer lists gets no all-clear while its vote is still expected", () => {
  const quorum = currentQuorumState(healthyState, at(1_000)) ?? assert.fail();
  const vanished = { subject: "node/3", name: "node3", kind: "vanished", firingSinceMs: 0 } as const;
  const { log } = step(emptyMessageLog, "fault", { ...healthy, quorum, symptoms: [vanished] }, 0);
  const allClearWith = (unknownVotes: number) => {
    const view = { ...healthy, quorum: { ...quorum, unknownVotes } };
    const later = step(log, "all-clear", view, MINUTE).log;
    return step(later, "all-clear", view, 10 * MINUTE).text?.title;
  };
  assert.deepEqual([1, 0].map(allClearWith), [undefined, "shop: node3 was removed"]);
});

test("a dead quorum device that is removed is not said to vote again, although it stays registered", () => {
  const current = currentQuorumState(healthyState, at(1_000)) ?? assert.fail();
  const view = { ...healthy, quorum: { ...current, qdevice: { ...current.qdevice, isRegistered: true } } };
  const dead = { subject: "qdevice", name: "the quorum device", kind: "qdevice", firingSinceMs: 0 } as const;
  const { log } = step(emptyMessageLog, "fault", { ...view, symptoms: [dead] }, 0);
  const later = step(log, "all-clear", view, MINUTE).log;
  assert.equal(step(later, "all-clear", view, 10 * MINUTE).text?.title, "shop: the quorum device was removed");
});
