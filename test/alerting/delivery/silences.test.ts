// A failure to read the silences of an Alertmanager is only reported. test/e2e/all/silences.test.ts has the real one.
import assert from "node:assert/strict";
import type { RequestListener } from "node:http";
import { test, type TestContext } from "node:test";
import { startAlertmanager } from "../../../src/alerting/delivery/alertmanager.ts";
import { testReceiver } from "../../../src/alerting/delivery/test-alert.ts";
import { readExporterConfig } from "../../../src/config/config.ts";
import { folderOf } from "../../helpers/folder.ts";
import { realDeps } from "../../helpers/receivers.ts";
import { startRecorder } from "../../helpers/recorder.ts";

const LABELS = { cluster_name: "shop", node_name: "node1" };

async function start(t: TestContext, answer: RequestListener, timeout = "60s", rules: readonly object[] = []) {
  const server = await startRecorder("127.0.0.1", answer);
  t.after(server.stop);
  const config = { alertmanagers: [{ url: server.url, timeout }], alerting: { alert_relabel_configs: rules } };
  const folder = folderOf(t, { "config.yml": JSON.stringify(config) });
  const { alertmanagers } = await readExporterConfig([`--config.file=${folder}/config.yml`], {});
  const alertmanager = startAlertmanager(alertmanagers[0] ?? assert.fail(), realDeps);
  t.after(alertmanager.close);
  return { alertmanager, requests: server.requests };
}

const failures: readonly (readonly [string, RequestListener, RegExp, string?])[] = [
  ["a proxy that refuses the path", (_, response) => response.writeHead(403).end("s3cret"), /^answered 403 Forbidden$/],
  ["an answer that is not a list", (_, response) => response.end("s3cret"), /^invalid response/],
  ["an answer without an end", (_, response) => response.write(" ".repeat(2 ** 21)), /larger than 1 MiB/],
  ["an Alertmanager that hangs", () => undefined, /no answer within 0.1 s/, "100ms"],
];

for (const [what, answer, expected, timeout] of failures) {
  test(`${what} is reported, and does not mark the Alertmanager as failing`, async (t) => {
    const { alertmanager } = await start(t, answer, timeout);
    const report = await alertmanager.silences(LABELS);
    assert.match(report?.error ?? "", expected);
    assert.doesNotMatch(report?.error ?? "", /s3cret/);
    const { error, failed } = alertmanager.status();
    assert.deepEqual({ error, failed }, { error: null, failed: 0 });
  });
}

test("an Alertmanager that has just failed its test is not asked for silences", async (t) => {
  const { alertmanager, requests } = await start(t, (_, response) => response.writeHead(500).end());
  await testReceiver(alertmanager, { severity: "critical", nodeLabels: LABELS, externalLabels: {}, startsAtMs: 0 });
  assert.equal(await alertmanager.silences(LABELS), undefined);
  assert.equal(requests.length, 1);
});

test("the silences are looked up by the cluster's name after relabelling", async (t) => {
  const rule = { source_labels: ["cluster_name"], target_label: "cluster_name", replacement: "eu-$1" };
  const { alertmanager, requests } = await start(t, (_, response) => response.end("[]"), "60s", [rule]);
  assert.equal((await alertmanager.silences(LABELS))?.count, 0);
  assert.equal(decodeURIComponent(requests[0]?.path ?? ""), '/api/v2/silences?filter=cluster_name="eu-shop"');
});
