// A receiver passes `test-alert` only if nothing in its answer speaks against that.
import assert from "node:assert/strict";
import { hostname } from "node:os";
import { test, type TestContext } from "node:test";
import { until } from "../../../lab/until.ts";
import { startAlertmanager } from "../../../src/alerting/delivery/alertmanager.ts";
import { startHeartbeat } from "../../../src/alerting/delivery/heartbeat.ts";
import { startNotifyReceiver } from "../../../src/alerting/delivery/notify.ts";
import type { Receiver } from "../../../src/alerting/delivery/receiver.ts";
import { type TestAlert, testReceiver } from "../../../src/alerting/delivery/test-alert.ts";
import { startWebhook } from "../../../src/alerting/delivery/webhook.ts";
import { readExporterConfig } from "../../../src/config/config.ts";
import { notifyUrlFormat } from "../../../src/config/receivers/notify-config.ts";
import { alertmanagerFromUrl } from "../../../src/config/receivers/receivers-file.ts";
import { webhookUrlFormat } from "../../../src/config/receivers/webhook-config.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { at, healthy } from "../../helpers/events.ts";
import { folderOf } from "../../helpers/folder.ts";
import { firingAlert, realDeps, toAll } from "../../helpers/receivers.ts";
import { startRecorder } from "../../helpers/recorder.ts";

const LOGIN_PAGE = "<!-- s3cret -->\n<!DOCTYPE html><html><title>Sign in</title></html>";
const alert: TestAlert = {
  severity: "critical",
  nodeLabels: { cluster_name: "shop", node_name: "node1" },
  externalLabels: {},
  startsAtMs: 0,
};
const deps = { ...realDeps, quorum: () => currentQuorumState(healthy, at(1_000)) };

const starters = {
  alertmanager: (url: string) => startAlertmanager(alertmanagerFromUrl(url) ?? assert.fail(), deps),
  notify: (url: string) => startNotifyReceiver(notifyUrlFormat.parse(`slack+${url}/s3cret`) ?? assert.fail(), deps),
  webhook: (url: string) => startWebhook(webhookUrlFormat.parse(`${url}/s3cret`) ?? assert.fail(), deps),
  heartbeat: (url: string) => startHeartbeat(webhookUrlFormat.parse(`${url}/s3cret`) ?? assert.fail(), deps),
};

function closedAfter<Kind extends Receiver>(t: TestContext, receiver: Kind): Kind {
  t.after(receiver.close);
  return receiver;
}

for (const [kind, start] of Object.entries(starters)) {
  test(`${kind}: status 200 with a login page or "ok": false fails the test, until the answer is right`, async (t) => {
    let body = "";
    using server = await startRecorder("127.0.0.1", (_, response) => response.end(body));
    const receiver = closedAfter(t, start(server.url));
    async function errorFor(answer: string): Promise<string> {
      body = answer;
      const { error = "" } = await testReceiver(receiver, alert);
      assert.doesNotMatch(error, /s3cret/);
      return error;
    }
    assert.match(await errorFor(LOGIN_PAGE), /^answered 200 with a web page/);
    assert.match(await errorFor('{"error":"s3cret","ok":false}'), /^answered 200 with "ok": false/);
    for (const right of ["", "ok", '{"ok":true}', '{"check":{"ok":false}}', '{"echo":"<html>"}'])
      assert.equal(await errorFor(right), "", right);
  });

  test(`${kind}: the status shows the result of the last test`, async (t) => {
    let status = 404;
    using server = await startRecorder("127.0.0.1", (_, response) => response.writeHead(status).end());
    const receiver = closedAfter(t, start(server.url));
    const { error = "passed" } = await testReceiver(receiver, alert);
    assert.deepEqual([receiver.status().error, receiver.status().failed], [error, 1]);
    status = 200;
    await testReceiver(receiver, alert);
    assert.deepEqual([receiver.status().error, receiver.status().sent], [null, 1]);
  });
}

test("a test that relabelling drops fails, but does not mark its Alertmanager as failing", async (t) => {
  const folder = folderOf(t, {
    "config.yml": JSON.stringify({
      alertmanagers: [{ url: "http://127.0.0.1:1" }],
      alerting: { alert_relabel_configs: [{ action: "drop", source_labels: ["severity"], regex: "critical" }] },
    }),
  });
  const { alertmanagers } = await readExporterConfig([`--config.file=${folder}/config.yml`], {});
  const receiver = closedAfter(t, startAlertmanager(alertmanagers[0] ?? assert.fail(), deps));
  assert.match((await testReceiver(receiver, alert)).error ?? "", /alert_relabel_configs drops it/);
  assert.equal(receiver.status().error, null);
});

test("a script that answers with HTML gets each alert and heartbeat once, and counts as working", async (t) => {
  using server = await startRecorder("127.0.0.1", (_, response) => response.end("<html>Thank you</html>"));
  const webhook = closedAfter(t, starters.webhook(server.url));
  const heartbeat = closedAfter(t, starters.heartbeat(server.url));
  webhook.update([firingAlert("CorosyncQuorumLost")], toAll(), []);
  heartbeat.update();
  for (const receiver of [webhook, heartbeat]) {
    await until("an attempt has ended", () => receiver.status().sent + receiver.status().failed > 0);
    const { sent, failed, pending, error, warning = "" } = receiver.status();
    assert.deepEqual({ sent, failed, pending, error }, { sent: 1, failed: 0, pending: 0, error: null });
    assert.match(warning, /web page/);
  }
  assert.equal(server.requests.length, 2);
});

test("a host that is in no cluster sends the test under its own name, and says so", async (t) => {
  using server = await startRecorder();
  const receiver = closedAfter(t, starters.notify(server.url));
  const { error, warning = "" } = await testReceiver(receiver, { ...alert, nodeLabels: undefined });
  assert.equal(error, undefined);
  assert.match(warning, /has not seen a cluster/);
  const body = server.requests[0]?.body ?? "";
  assert.ok(body.includes(`test from ${hostname()}`), body);
  assert.doesNotMatch(body, /undefined/);
  assert.equal((await testReceiver(receiver, alert)).warning, undefined);
});
