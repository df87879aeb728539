// Webhooks over real connections: their format, their settings and their secrets.
// @needs lab prometheus
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { startAlertmanager } from "../../../lab/monitoring.ts";
import { startNetwork } from "../../../lab/network.ts";
import { until } from "../../../lab/until.ts";
import { alertmanagerFromUrl } from "../../../src/config/receivers/receivers-file.ts";
import { type Config, readExporterConfig, loggableSettings } from "../../../src/config/config.ts";
import { webhookUrlFormat } from "../../../src/config/receivers/webhook-config.ts";
import { createAlertmanagerApi } from "../../../src/alerting/delivery/alertmanager-api.ts";
import { createReceiverEndpoint } from "../../../src/alerting/delivery/endpoint.ts";
import { startWebhook, type Webhook } from "../../../src/alerting/delivery/webhook.ts";
import { folderOf } from "../../helpers/folder.ts";
import { firingAlert, realDeps, resolved, toAll } from "../../helpers/receivers.ts";
import { type Received, startRecorder } from "../../helpers/recorder.ts";

/** Go leaves out trailing zeros in times. */
function comparable({ method, headers, body }: Received): unknown {
  const message: unknown = JSON.parse(body, (key, value: unknown) => {
    // Alertmanager 0.33 sends it and 0.28 does not, so no receiver can rely on it.
    if (key === "notification_reason") return undefined;
    return key.endsWith("At") ? String(value).replace(/(\.\d*[1-9])0+Z|\.0+Z/, "$1Z") : value;
  });
  return { method, type: headers["content-type"], message };
}

test("a firing and a resolved message equal those of a real Alertmanager in every field", async (t) => {
  const network = await startNetwork();
  t.after(() => network.hub.end());
  using theirs = await startRecorder(network.hostAddress);
  using ours = await startRecorder();
  const receiver = "votequorum-exporter";
  const routes = JSON.stringify({
    route: { receiver, group_by: ["..."], group_wait: "0s", group_interval: "1s" },
    receivers: [{ name: receiver, webhook_configs: [{ url: theirs.url }] }],
  });
  const flags = ["--cluster.listen-address=", `--web.external-url=${realDeps.generatorUrl()}`];
  const { url } = await startAlertmanager(network, routes, 9093, flags);
  const api = createAlertmanagerApi(
    createReceiverEndpoint("alertmanager", alertmanagerFromUrl(url) ?? assert.fail(), realDeps),
    realDeps,
  );
  const webhook = startWebhook(webhookUrlFormat.parse(ours.url) ?? assert.fail(), realDeps);
  t.after(webhook.close);

  const alert = firingAlert("CorosyncQuorumLost");
  const { labels, annotations } = alert.text ?? assert.fail();
  const posted = {
    labels: { ...labels, instance: labels["node_name"] ?? "" },
    annotations,
    startsAtMs: alert.openedAtMs,
  };
  webhook.update([alert], toAll(), []);
  await api.post({ ...posted, endsAtMs: undefined });
  await until("both fire", () => webhook.status().pending === 0 && theirs.requests[0]);
  const endsAtMs = Date.now();
  webhook.update([], toAll(), [resolved(alert, endsAtMs)]);
  await api.post({ ...posted, endsAtMs });
  await until("both resolve", () => ours.requests[1] && theirs.requests[1]);
  assert.deepEqual(ours.requests.map(comparable), theirs.requests.map(comparable));
});

test("a webhook URL with an unescaped slash in its login is refused with the advice to write %2F", () => {
  const nameOf = (url: string) => webhookUrlFormat.parse(url)?.name;
  assert.throws(() => nameOf("https://to/ken@example.org/hook"), /%2F/);
  assert.throws(() => nameOf("https://user:12/34@example.org/hook"), /%2F/);
  assert.equal(nameOf("https://to%2Fken@example.org/"), "https://example.org");
  assert.equal(nameOf("https://example.org/a@b/hook"), "https://example.org");
  assert.equal(nameOf("http://ntfy/topic?email=a@example.org"), "http://ntfy");
});

function configOf(folder: string, yaml: string, ...flags: readonly string[]): Promise<Config> {
  const path = join(folder, "receivers.yml");
  writeFileSync(path, yaml);
  return readExporterConfig([`--alertmanager.config.file=${path}`, ...flags], {});
}

async function webhookOf(t: TestContext, folder: string, settings: string): Promise<Webhook> {
  const { webhooks } = await configOf(folder, `webhooks: [{ ${settings} }]`);
  const webhook = startWebhook(webhooks[0] ?? assert.fail(), realDeps);
  t.after(webhook.close);
  return webhook;
}

test("a page is not lost if url_file and the token were renewed since the start", async (t) => {
  using receiver = await startRecorder("127.0.0.1", ({ url, headers }, response) => {
    const isRight = url === "/new?a=b" && headers.authorization === "Bearer new";
    response.writeHead(isRight ? 200 : 401, { "content-type": "text/html" }).end("ok");
  });
  const folder = folderOf(t);
  const renew = (secret: string) => {
    writeFileSync(join(folder, "url"), `\ufeff${receiver.url}/${secret}?a=b\r\n`);
    writeFileSync(join(folder, "token"), secret);
  };
  renew("old");
  const webhook = await webhookOf(
    t,
    folder,
    "url_file: url, http_config: { authorization: { credentials_file: token } }",
  );
  renew("new");
  webhook.update([firingAlert("CorosyncQuorumLost")], toAll(), []);
  await until("it is done", () => webhook.status().pending === 0);
  assert.equal(webhook.status().sent, 1);
});

test("a webhook request that times out is retried with its headers, proxy and login, and send_resolved: false is obeyed", async (t) => {
  let isFirst = true;
  using proxy = await startRecorder("127.0.0.1", (_request, response) => {
    if (!isFirst) response.end();
    isFirst = false;
  });
  const target = `${new URL(proxy.url).host}/topic`;
  const webhook = await webhookOf(
    t,
    folderOf(t),
    `url: "http://ops:p%40ss@${target}", proxy_url: "${proxy.url}", timeout: 500ms, send_resolved: false, http_headers: { Priority: { values: [high] } }`,
  );
  const alert = firingAlert("CorosyncQuorumLost");
  webhook.update([alert], toAll(), []);
  await until("it is done", () => webhook.status().pending === 0);
  const { path, headers } = proxy.requests[1] ?? assert.fail("no retry");
  assert.equal(path, `http://${target}`);
  assert.equal(headers.authorization, `Basic ${btoa("ops:p@ss")}`);
  assert.equal(headers["priority"], "high");
  webhook.update([], toAll(), [resolved(alert, Date.now())]);
  assert.equal(webhook.status().pending, 0);
});

test("a page whose response was lost is resolved, even if other nodes report the incident too", async (t) => {
  let isAnswering = false;
  using receiver = await startRecorder("127.0.0.1", (_request, response) => {
    if (isAnswering) response.end();
    else response.destroy();
  });
  const webhook = await webhookOf(t, folderOf(t), `url: "${receiver.url}"`);
  const alert = firingAlert("CorosyncQuorumLost");
  webhook.update([alert], toAll("peers"), []);
  await until("an attempt has failed", () => webhook.status().failed > 0);
  webhook.update([], toAll("peers"), [resolved(alert, Date.now())]);
  isAnswering = true;
  await until("it is done", () => webhook.status().pending === 0);
  assert.match(receiver.requests.at(-1)?.body ?? "", /"status":"resolved"/);
});

test("a page that was never sent gets no resolved message if other nodes report the incident", async (t) => {
  const closed = await startRecorder();
  closed[Symbol.dispose]();
  const webhook = await webhookOf(t, folderOf(t), `url: "${closed.url}"`);
  const alert = firingAlert("CorosyncQuorumLost");
  webhook.update([alert], toAll("peers"), []);
  await until("an attempt has failed", () => webhook.status().failed > 0);
  webhook.update([], toAll("peers"), [resolved(alert, Date.now())]);
  assert.equal(webhook.status().pending, 0);
});

test("a page counts as delivered at status 200, even if the response body never arrives", async (t) => {
  using receiver = await startRecorder("127.0.0.1", (_request, response) => response.flushHeaders());
  const webhook = await webhookOf(t, folderOf(t), `url: "${receiver.url}"`);
  webhook.update([firingAlert("CorosyncQuorumLost")], toAll(), []);
  await until("a result", () => webhook.status().sent + webhook.status().failed > 0);
  assert.equal(webhook.status().failed, 0);
});

test("webhook URLs that differ only in their path get different IDs, and so separate delivery state", async (t) => {
  const idOf = async (topic: string) => (await webhookOf(t, folderOf(t), `url: "https://push.example/${topic}"`)).id();
  assert.equal(await idOf("first"), await idOf("first"));
  assert.notEqual(await idOf("first"), await idOf("second"));
});

test("receivers are named by their host, and a URL in both flag and file is one receiver", async (t) => {
  const url = "https://s3cret:s3cret@push.example/s3cret?s3cret";
  const config = await configOf(
    folderOf(t),
    `webhooks: [{ url: "${url}" }, { url: "${url}2" }]\nheartbeats: [{ url: "${url}" }]`,
    `--webhook.url=${url}`,
  );
  const settings = loggableSettings(config);
  assert.deepEqual(settings["webhooks"], ["https://push.example", "https://push.example (2)"]);
  assert.deepEqual(settings["heartbeats"], ["https://push.example"]);
  assert.doesNotMatch(JSON.stringify(settings), /s3cret/);
});

test("the error for an invalid receiver URL names the flag or line, and does not quote the URL", async (t) => {
  const cases = [
    { flag: "--webhook.url=push.example/s3cret", message: /^--webhook.url.*https:/ },
    { flag: "--webhook.url=http://a/s3cret,http://b/s3cret", message: /one URL/ },
    { flag: "--heartbeat.url=http://a:99999/s3cret", message: /^--heartbeat.url/ },
    { yaml: "webhooks:\n- url: ftp://a/s3cret", message: /:2: url: expected one URL/ },
    { yaml: "webhooks:\n- http://a/s3cret", message: /:2: webhooks: expected "- url: URL"/ },
    { yaml: "webhooks:\n- url_file: http://a/s3cret", message: /:2: url_file: / },
    { yaml: "webhooks:\n- url_file: receivers.yml # s3cret", message: /a file with one URL/ },
    { yaml: "heartbeats:\n- url: http://a/s3cret\n  url_file: x", message: /:3: .*either url or url_file/ },
    { yaml: "heartbeats:\n- timeout: 1s", message: /:2: .*either url or url_file/ },
  ];
  for (const { yaml = "", flag = "--config.check", message } of cases) {
    const reading = configOf(folderOf(t), yaml, flag);
    await assert.rejects(reading, { message });
    await assert.rejects(reading, (error) => !String(error).includes("s3cret"));
  }
});
