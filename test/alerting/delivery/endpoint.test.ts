// What all receivers share: renewed secrets, and what an answer means.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { until } from "../../../lab/until.ts";
import { alertmanagerFromUrl } from "../../../src/config/receivers/receivers-file.ts";
import { readExporterConfig } from "../../../src/config/config.ts";
import { notifyUrlFormat } from "../../../src/config/receivers/notify-config.ts";
import { webhookUrlFormat } from "../../../src/config/receivers/webhook-config.ts";
import type { HttpResponse } from "../../../src/net/client.ts";
import { startAlertmanager } from "../../../src/alerting/delivery/alertmanager.ts";
import { startHeartbeat } from "../../../src/alerting/delivery/heartbeat.ts";
import { createNotifyTransport } from "../../../src/alerting/delivery/notify-transport.ts";
import { startWebhook } from "../../../src/alerting/delivery/webhook.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { folderOf } from "../../helpers/folder.ts";
import { at, healthy } from "../../helpers/events.ts";
import { firingAlert, realDeps, toAll } from "../../helpers/receivers.ts";
import { startRecorder } from "../../helpers/recorder.ts";
import { respond } from "../../robustness/histories/receivers.ts";

const message = { title: "shop", body: "ü", priority: "urgent" } as const;
const alert = firingAlert("CorosyncQuorumLost");
const notification = { ...(alert.text ?? assert.fail()), startsAtMs: 0, endsAtMs: undefined };

/** Makes no connection. */
function answering(response: Partial<HttpResponse>): typeof realDeps {
  return { ...realDeps, createClient: () => () => respond(response) };
}

test("after url_file changes, messages go to the new URL and the status shows it, although the old URL still works", async (t) => {
  using old = await startRecorder();
  using next = await startRecorder();
  const folder = folderOf(t, {
    url: `ntfy+${old.url}/a`,
    yml: `notify: [{ url_file: url }, { url: "ntfy+${next.url}/other" }]`,
  });
  const { notifiers } = await readExporterConfig([`--alertmanager.config.file=${folder}/yml`], {});
  const notifier = createNotifyTransport(notifiers[0] ?? assert.fail(), realDeps);
  await notifier.send(message);
  writeFileSync(`${folder}/url`, `ntfy+${next.url}/b`);
  // A request does not wait for a slow disk.
  const { path, headers, body } = await until("the new URL is used", async () => {
    await notifier.send(message);
    return next.requests[0];
  });
  assert.deepEqual([path, headers["title"], body], ["/b", "shop", "ü"]);
  assert.equal(notifier.endpoint.status().name, `${next.url} (2)`);
});

test("while the disk is stuck, only one read of a receiver's files is started, and no message is lost", async (t) => {
  using receiver = await startRecorder();
  const reload = t.mock.fn(() => new Promise<never>(() => undefined));
  const target = notifyUrlFormat.parse(`ntfy+${receiver.url}/a`) ?? assert.fail();
  const notifier = createNotifyTransport({ ...target, reload }, realDeps);
  await notifier.send(message);
  await notifier.send(message);
  assert.deepEqual([receiver.requests.length, reload.mock.callCount()], [2, 1]);
});

test("a login page with status 200 does not count as delivered, but Slack's ok does", async () => {
  const target = notifyUrlFormat.parse("slack+http://chat/a") ?? assert.fail();
  const kindOf = async (text: string) =>
    (await createNotifyTransport(target, answering({ contentType: "text/html", text })).send(message)).kind;
  assert.equal(await kindOf("<!DOCTYPE html>"), "rejected");
  assert.equal(await kindOf("ok"), "accepted");
});

test("a heartbeat test fails if Healthchecks answers 200 with 'OK (not found)' for an unknown UUID", async (t) => {
  using receiver = await startRecorder("127.0.0.1", (_, response) => response.end("OK (not found)"));
  const heartbeat = startHeartbeat(webhookUrlFormat.parse(receiver.url) ?? assert.fail(), {
    ...realDeps,
    quorum: () => currentQuorumState(healthy, at(1_000)),
  });
  t.after(heartbeat.close);
  await assert.rejects(heartbeat.test(notification), /check the UUID/);
});

test("nodes that get quorum together send their heartbeats apart, each once a minute", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let second = 0;
  const secondsByNode = [[], [1], [1, 2]].map((lowerIds) => {
    const seconds: number[] = [];
    const heartbeat = startHeartbeat(webhookUrlFormat.parse("http://kuma") ?? assert.fail(), {
      ...realDeps,
      now: () => at(second * 1_000),
      quorum: () => currentQuorumState(healthy, at(1_000)),
      lowerMemberIds: () => lowerIds,
      createClient: () => () => {
        seconds.push(second);
        return respond({});
      },
    });
    t.after(heartbeat.remove);
    heartbeat.update();
    return seconds;
  });
  while (second < 130) {
    await settled();
    second += 1;
    t.mock.timers.tick(1_000);
  }
  assert.deepEqual(secondsByNode, [
    [0, 60, 120],
    [1, 61, 121],
    [2, 62, 122],
  ]);
});

test("Slack's redirect asks for the whole URL, and that of another server for the right one", async () => {
  const reasonOf = async (url: string) => {
    const target = notifyUrlFormat.parse(url) ?? assert.fail();
    return (await createNotifyTransport(target, answering({ status: 302 })).send(message)).reason ?? "";
  };
  assert.match(await reasonOf("https://hooks.slack.com/services/T0/B0"), /copy the webhook's whole URL again$/);
  assert.match(await reasonOf("slack+http://mattermost/hooks/a"), /use the URL that it redirects to/);
});

test("test-alert warns if the URL of a chat is configured as a webhook", async (t) => {
  for (const [url, status] of [
    ["https://a.westeurope.logic.azure.com/workflows/a", 202],
    ["https://discord.com/api/webhooks/1/a", 400],
    ["https://chat.example/a", 400],
  ] as const) {
    const webhook = startWebhook(webhookUrlFormat.parse(url) ?? assert.fail(), answering({ status }));
    t.after(webhook.close);
    await assert.rejects(webhook.test(notification), /format/);
  }
});

for (const [retryAfterMs, expected] of [
  [20_000, [0, 20]],
  [3_600_000, [0, 30]],
] as const) {
  test(`after Retry-After of ${retryAfterMs} ms, Alertmanager gets no request for ${expected[1]} s`, async (t) => {
    t.mock.timers.enable({ apis: ["setTimeout"] });
    let second = 0;
    const requests: number[] = [];
    const alertmanager = startAlertmanager(alertmanagerFromUrl("http://am") ?? assert.fail(), {
      ...realDeps,
      now: () => at(second * 1_000),
      createClient: () => () => {
        requests.push(second);
        return respond({ status: 429, retryAfterMs });
      },
    });
    alertmanager.update([alert], toAll());
    while (second < 35) {
      await settled();
      second += 1;
      t.mock.timers.tick(1_000);
    }
    await alertmanager.close();
    assert.deepEqual(requests, expected);
  });
}

test("an internal error at the end of a webhook's test alert is reported, and does not end the process", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const bug = new Error("a bug");
  const errors: unknown[] = [];
  const now = t.mock.fn(realDeps.now);
  const webhook = startWebhook(webhookUrlFormat.parse("https://hooks.example/a") ?? assert.fail(), {
    ...answering({ status: 200 }),
    now,
    onError: (error) => errors.push(error),
  });
  t.after(webhook.remove);
  await webhook.test(notification);
  now.mock.mockImplementationOnce(() => {
    throw bug;
  });
  t.mock.timers.tick(30_000);
  assert.deepEqual(errors, [bug]);
});
