// When webhooks and heartbeats are sent and retried, in simulated time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { endpointUrlFormat } from "../../../src/config/receivers/webhook-config.ts";
import { startHeartbeat } from "../../../src/alerting/delivery/heartbeat.ts";
import { emptyOutbox, enqueueResolvedMessage } from "../../../src/alerting/delivery/outbox.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { at, healthy } from "../../helpers/events.ts";
import { realDeps } from "../../helpers/receivers.ts";
import { respond } from "../../robustness/histories/receivers.ts";
import { type ScriptedCluster, startScriptedCluster } from "../../robustness/histories/scripted-cluster.ts";

const FIRING = "node1: firing CorosyncQuorumLost";

/** Three nodes, and an exporter on the first only. */
async function startOne(): Promise<ScriptedCluster> {
  const cluster = await startScriptedCluster({ nodes: 3 });
  await cluster.play("kill-exporter 2 3");
  return cluster;
}

function secondsBetween(times: readonly number[]): readonly number[] {
  return times.slice(1).map((ms, index) => (ms - (times[index] ?? 0)) / 1_000);
}

for (const answer of ["refuse", { status: 503 }, { status: 429 }, { status: 408 }] as const) {
  test(`${JSON.stringify(answer)} is retried with backoff until the message is accepted`, async () => {
    using cluster = await startOne();
    if (answer === "refuse") await cluster.play("receiver down");
    else cluster.answerWith(answer);
    await cluster.play("cut 1", "wait 100");
    assert.deepEqual(secondsBetween(cluster.attempts), [0.25, 0.5, 1, 2, 4, 8, 16, 30, 30]);
    await cluster.play("receiver up", "wait 300");
    assert.deepEqual(cluster.lines, [FIRING]);
  });
}

for (const [retryAfterMs, seconds] of [
  [90_000, 90],
  [1e15, 120],
] as const) {
  test(`Retry-After of ${retryAfterMs} ms delays the next request by ${seconds} s`, async () => {
    using cluster = await startOne();
    cluster.answerWith({ status: 429, retryAfterMs });
    await cluster.play("cut 1", "wait 7", "receiver up", `wait ${seconds + 5}`);
    assert.deepEqual(secondsBetween(cluster.attempts), [seconds]);
  });
}

test("status 403 is reported and retried once a minute, so that the page is not lost", async () => {
  using cluster = await startOne();
  const status = () =>
    cluster
      .pager(1)
      .receivers()
      .find(({ kind }) => kind === "webhook");
  cluster.answerWith({ status: 403 });
  await cluster.play("cut 1", "wait 100");
  assert.deepEqual(secondsBetween(cluster.attempts), [60]);
  assert.match(status()?.error ?? "", /403 Forbidden/);
  await cluster.play("receiver up", "wait 60");
  assert.deepEqual(cluster.lines, [FIRING]);
  const { id, ...rest } = status() ?? assert.fail();
  assert.doesNotMatch(id, /secret/);
  assert.deepEqual(rest, { kind: "webhook", name: "http://webhook", error: null, pending: 0, sent: 1, failed: 2 });
});

test("a page does not wait for a hanging request about another alert", async () => {
  using cluster = await startOne();
  await cluster.play("receiver hangs", "off 3", "wait 7", "receiver up");
  await cluster.play("off 2", "wait 7");
  assert.deepEqual(cluster.lines, [FIRING]);
});

test("a page does not wait for the hanging resolved message of the previous one", async () => {
  using cluster = await startOne();
  await cluster.play("cut 1", "wait 10", "heal 1", "wait 20", "receiver hangs");
  await cluster.play("wait 13", "receiver up", "stop 2 3", "wait 2");
  assert.equal(cluster.attempts.length, 3);
  assert.deepEqual(cluster.lines, [FIRING, FIRING]);
});

test("a page that gets no answer is repeated every 10 minutes until the webhook is back", async () => {
  using cluster = await startOne();
  await cluster.play("receiver hangs", "cut 1", "wait 9000", "receiver up", "wait 600");
  assert.deepEqual(new Set(secondsBetween(cluster.attempts).slice(3)), new Set([600]));
  assert.deepEqual(cluster.lines, [FIRING]);
});

test("a warning that gets no answer is repeated five times, ever more slowly", async () => {
  using cluster = await startOne();
  await cluster.play("receiver hangs", "off 3", "wait 17000");
  const timeout = 9;
  assert.deepEqual(
    secondsBetween(cluster.attempts).map((seconds) => seconds - timeout),
    [1, 30, 120, 900, 7_200],
  );
});

test("SIGTERM does not drop a message that is about to be sent", async () => {
  using cluster = await startOne();
  await cluster.play("stop 2 3", "wait 1");
  assert.deepEqual(cluster.lines, []);
  await cluster.pager(1).close();
  assert.deepEqual(cluster.lines, [FIRING]);
});

test("resolved messages of earlier incidents do not resolve the alert that is firing when the receiver is back", async () => {
  using cluster = await startOne();
  const incident = ["cut 1", "wait 10", "heal 1", "wait 40"];
  await cluster.play("receiver down", ...incident, ...incident, "cut 1", "wait 7", "receiver up", "wait 100");
  assert.deepEqual(cluster.lines, [FIRING]);
});

test("a webhook's outbox keeps only the latest 32 resolved messages", () => {
  const annotations = { summary: "", description: "" };
  const messages = Array.from({ length: 100 }, (_, index) => ({
    key: String(index),
    labels: {},
    annotations,
    startsAtMs: 0,
    endsAtMs: 1,
  }));
  assert.deepEqual(messages.reduce(enqueueResolvedMessage, emptyOutbox).resolved, messages.slice(-32));
});

for (const step of ["wait 1", "restart 1"]) {
  test(`a critical test alert reaches every receiver, and resolves after "${step}"`, async () => {
    using cluster = await startOne();
    const results = await cluster.pager(1).test("critical");
    assert.deepEqual(
      results.map(({ kind, error }) => error ?? kind),
      ["alertmanager", "webhook", "heartbeat"],
    );
    assert.equal(cluster.heartbeats.length, 1);
    await cluster.play(step, "wait 60");
    assert.deepEqual(
      cluster.messages.map(({ status, alerts }) => `${status} ${alerts[0]?.labels["severity"]}`),
      ["firing critical", "resolved critical"],
    );
    const [{ startsAt, endsAt } = assert.fail()] = cluster.alertmanagerPosts;
    assert.equal(Date.parse(endsAt) - Date.parse(startsAt), 60_000);
  });
}

for (const [fault, repair] of [
  ["cut 1", "heal 1"],
  ["stop 1", "start 1"],
  ["block", "unblock"],
] as const) {
  test(`the heartbeat is sent once a minute, but between "${fault}" and "${repair}" not even test-alert sends one`, async () => {
    using cluster = await startOne();
    await cluster.play("wait 200", fault, "wait 200");
    const results = await cluster.pager(1).test("info");
    assert.match(results.at(-1)?.error ?? "", /^not sent, because/);
    assert.deepEqual(secondsBetween(cluster.heartbeats), [60, 60]);
    await cluster.play(repair, "wait 20");
    assert.equal(cluster.heartbeats.length, 4);
  });
}

test("no heartbeat is sent while the token is lost, although corosync still reports quorum", async (t) => {
  const quorate = currentQuorumState(healthy, at(1_000)) ?? assert.fail();
  const requests = (["circulating", "lost"] as const).map((state) => {
    const send = t.mock.fn(() => respond());
    const heartbeat = startHeartbeat(endpointUrlFormat.parse("http://receiver") ?? assert.fail(), {
      ...realDeps,
      createClient: () => send,
      quorum: () => ({ ...quorate, token: { state, ageSeconds: 5, timeoutSeconds: 3 } }),
    });
    heartbeat.update();
    void heartbeat.close();
    return send.mock;
  });
  await settled();
  assert.deepEqual(
    requests.map((each) => each.callCount()),
    [1, 0],
  );
});

test("a failed heartbeat is retried, but not once quorum is lost", async () => {
  using cluster = await startOne();
  await cluster.play("receiver down", "wait 66");
  assert.deepEqual(secondsBetween(cluster.heartbeats), [0.25, 0.5, 1, 2, 4]);
  await cluster.play("cut 1", "receiver up", "wait 200");
  assert.equal(cluster.heartbeats.length, 6);
});
