// Notifications of a real Alertmanager, while the exporter is killed and restarted.
// @needs lab prometheus
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { startAlertmanager, startWebhook } from "../../../lab/monitoring.ts";
import { startNetwork } from "../../../lab/network.ts";
import { until } from "../../../lab/until.ts";
import { alertmanagerFromUrl } from "../../../src/config/receivers/receivers-file.ts";
import type { Alert } from "../../../src/alerting/rules/alert.ts";
import { startAlertmanager as startSender } from "../../../src/alerting/delivery/alertmanager.ts";
import { firingAlert, realDeps, resolved, toAll } from "../../helpers/receivers.ts";

test("a quorum loss sends one firing and one resolved notification, even if the exporter is killed in between", async () => {
  const network = await startNetwork();
  after(() => network.hub.end());
  const webhook = await startWebhook(network.hostAddress);
  const config = {
    route: { receiver: "pager", group_wait: "3s", group_interval: "1s" },
    receivers: [{ name: "pager", webhook_configs: [{ url: webhook.url }] }],
  };
  // JSON is YAML.
  const text = JSON.stringify(config);
  const { url } = await startAlertmanager(network, text);

  /** Sends an alert from a new exporter, which is then killed. */
  async function send(...alerts: readonly Alert[]): Promise<void> {
    const sender = startSender(alertmanagerFromUrl(url) ?? assert.fail(), realDeps);
    for (const alert of alerts) sender.update([alert], toAll());
    await until("it is accepted", () => sender.status().pending === 0);
    await sender.close();
  }
  const firing = firingAlert("CorosyncQuorumLost");
  const updated = firingAlert("CorosyncQuorumLost", "newest");
  await send(firing, updated);
  await until("a page", () => webhook.notifications.length > 0);
  await send(updated);
  const endsAtMs = Date.now() - 60_000;
  const end = resolved(updated, endsAtMs);
  await send(end);
  await until("its end", () => webhook.notifications.length > 1);
  await send(end);
  assert.deepEqual(
    webhook.notifications.map(({ status, alerts }) => [
      status,
      alerts.map(({ annotations }) => annotations["description"]),
    ]),
    [
      ["firing", ["newest"]],
      ["resolved", ["newest"]],
    ],
  );
});

test("an alert that Alertmanager has is not called dropped, whatever characters its labels have", async () => {
  const network = await startNetwork();
  after(() => network.hub.end());
  const { url } = await startAlertmanager(network, '{"route":{"receiver":"x"},"receivers":[{"name":"x"}]}');
  const sender = startSender(alertmanagerFromUrl(url) ?? assert.fail(), realDeps);
  after(sender.close);
  const { annotations } = firingAlert("CorosyncQuorumLost").text ?? assert.fail();
  for (const site of ["rack\t1", "a\r\nb\n", '"a", \\t \\n \\', "Zürich\u0007"]) {
    await sender.test({
      labels: { alertname: "Test", site },
      annotations,
      startsAtMs: Date.now(),
      endsAtMs: undefined,
    });
  }
});
