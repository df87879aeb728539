// `alert_relabel_configs` beside a real Prometheus, and with a real Alertmanager.
// @needs lab prometheus
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { after, test, type TestContext } from "node:test";
import { parse } from "yaml";
import { startAlertmanager, startPrometheus } from "../../../lab/monitoring.ts";
import { startNetwork } from "../../../lab/network.ts";
import { until } from "../../../lab/until.ts";
import { type AlertmanagerApi, createAlertmanagerApi } from "../../../src/alerting/delivery/alertmanager-api.ts";
import { createReceiverEndpoint } from "../../../src/alerting/delivery/endpoint.ts";
import { createPager, type Pager } from "../../../src/alerting/delivery/pager.ts";
import type { Labels, Notification } from "../../../src/alerting/rules/alert.ts";
import { readExporterConfig } from "../../../src/config/config.ts";
import { alertmanagerFromUrl } from "../../../src/config/receivers/receivers-file.ts";
import { relabel } from "../../../src/config/receivers/relabel.ts";
import { readRules, rulesText } from "../../config/relabel-rules.ts";
import { folderOf } from "../../helpers/folder.ts";
import { cmap, healthy, membership, run } from "../../helpers/events.ts";
import { realDeps } from "../../helpers/receivers.ts";

const network = await startNetwork();
after(() => network.hub.end());
const { url } = await startAlertmanager(
  network,
  JSON.stringify({ route: { receiver: "a" }, receivers: [{ name: "a" }] }),
);

/** The labels of the alerts that fire in this cluster. */
async function firing(cluster: string): Promise<readonly Labels[]> {
  const filter = encodeURIComponent(`cluster_name="${cluster}"`);
  const response = await fetch(`${url}/api/v2/alerts?filter=${filter}`);
  const alerts = (await response.json()) as readonly Notification[];
  return alerts.map(({ labels }) => labels);
}

async function connect(t: TestContext, rules: readonly string[]): Promise<AlertmanagerApi> {
  const config = alertmanagerFromUrl(url) ?? assert.fail();
  const endpoint = createReceiverEndpoint("alertmanager", config, realDeps);
  const parsed = await readRules(t, rules);
  return createAlertmanagerApi(endpoint, realDeps, () => parsed);
}

function page(cluster: string, node = "node1"): Notification {
  return {
    labels: { alertname: "CorosyncQuorumLost", cluster_name: cluster, node_name: node, severity: "critical" },
    annotations: { summary: "A summary.", description: "A description." },
    startsAtMs: Date.now(),
    endsAtMs: undefined,
  };
}

function resolved(notification: Notification): Notification {
  return { ...notification, endsAtMs: Date.now() - 1 };
}

const severityTo = (value: string) =>
  `source_labels: [severity], regex: critical, target_label: severity, replacement: ${value}`;

/** Every action, the defaults, and what differs between Go and JavaScript. */
const everyAction = [
  severityTo("page"),
  "action: drop, source_labels: [text], regex: drop.*",
  "action: Keep, source_labels: [alertname, text], regex: 'A\\d+;[^!]*'",
  "action: dropequal, source_labels: [text], target_label: alertname",
  "source_labels: [text], target_label: copy",
  "source_labels: [text], regex: other, target_label: copy, replacement: ''",
  "action: keepequal, source_labels: [text], target_label: copy",
  "source_labels: [text, missing, severity], target_label: joined",
  "source_labels: [text, severity], separator: , target_label: unseparated",
  "source_labels: [text], regex: , target_label: empty, replacement: yes",
  "source_labels: [text], regex: a.*, target_label: joined, replacement: ",
  "source_labels: [text], regex: 'b|ab', target_label: anchored, replacement: yes",
  "source_labels: [text], regex: '(a|ab)(c|bcd)?(.*)', target_label: first, replacement: '$1,$2,$3'",
  "source_labels: [text], regex: '(?P<head>.)(.*)', target_label: template, replacement: '$head ${2}x $2x $1é $0 $01 $9 $$1 ${1 $ $&'",
  "source_labels: [text], regex: '(?i)[[:alpha:]]\\pL+\\z', target_label: syntax, replacement: ok",
  "action: lowercase, source_labels: [text], target_label: lower",
  "action: uppercase, source_labels: [text], target_label: upper",
  "action: hashmod, source_labels: [text], modulus: 1000000000000037, target_label: hash",
  "action: labelmap, regex: '(low|upp)er', replacement: 'case_${1}'",
  "action: labeldrop, regex: lower|repl",
  "action: labelkeep, regex: '[^u].*|un.*'",
];

const texts = [...["", "ab", "abcd", "cab", "Straße", "İΣΑΣ", '😀 "a" \\'], ...["drop this", "keep!", "A9", "other"]];

test("the exporter's alert_relabel_configs produces the same labels as a real Prometheus, for every action", async (t) => {
  const alerts = texts.map((text, index) => ({
    alert: `A${index}`,
    expr: "vector(1)",
    labels: { cluster_name: "both", severity: "critical", text },
  }));
  // Prometheus sends alerts in the order of their rules.
  const last = { alert: "A99", expr: "vector(1)", labels: { cluster_name: "last" } };
  await writeFile(
    network.hub.path("/run/rules.yml"),
    JSON.stringify({ groups: [{ name: "a", rules: [...alerts, last] }] }),
  );
  await startPrometheus(
    network,
    {
      global: { evaluation_interval: "1s", external_labels: { replica: "a" } },
      rule_files: ["rules.yml"],
      alerting: {
        alert_relabel_configs: parse(rulesText(everyAction)) as unknown,
        alertmanagers: [{ static_configs: [{ targets: [new URL(url).host] }] }],
      },
    },
    ["--rules.alert.resend-delay=1s"],
  );
  const rules = await readRules(t, everyAction);
  const ours = alerts
    .map(({ alert, labels }) => relabel({ ...labels, alertname: alert, replica: "a" }, rules))
    .filter((labels) => labels !== undefined);
  assert.equal(ours.length, texts.length - 4);
  const theirs = await until("Prometheus has sent its alerts", async () => {
    if ((await firing("last")).length === 0) return undefined;
    const sent = await firing("both");
    return sent.length >= ours.length ? sent : undefined;
  });
  assert.deepEqual(new Set(ours), new Set(theirs));
});

test("a relabelled alert can be looked up and resolved in Alertmanager by its original labels", async (t) => {
  const api = await connect(t, [severityTo("page")]);
  const alert = page("found");
  await api.post(alert);
  assert.deepEqual(await firing("found"), [{ ...alert.labels, severity: "page" }]);
  assert.equal(await api.hasAlert(alert.labels), true);
  await api.post(resolved(alert));
  assert.deepEqual(await firing("found"), []);
});

test("another node's alert is found in Alertmanager even if a relabel rule copies node_name to another label", async (t) => {
  const rules = [severityTo("page"), "source_labels: [node_name], target_label: instance, replacement: '$1:10064'"];
  const [first, second] = [await connect(t, rules), await connect(t, rules)];
  const { labels } = page("copied", "node2");
  assert.equal(await second.hasAlert(labels, "node_name"), false);
  await first.post(page("copied"));
  assert.equal(await second.hasAlert(labels), false);
  assert.equal(await second.hasAlert(labels, "node_name"), true);
});

test("an alert that relabelling drops is not sent, and test-alert says why", async (t) => {
  const api = await connect(t, ["action: keep, source_labels: [job], regex: a"]);
  const alert = page("dropped");
  assert.equal(api.drops(alert.labels), true);
  await assert.rejects(api.post(alert), /alert_relabel_configs drops it/);
  assert.deepEqual(await firing("dropped"), []);
});

for (const [cluster, newRule, nextSeverities] of [
  ["changed", severityTo("p1"), ["p1"]],
  ["silenced", "action: drop", []],
] as const) {
  test(`an open alert keeps its labels until it resolves, if the rules become { ${newRule} }`, async (t) => {
    const severities = async () => (await firing(cluster)).map(({ severity }) => severity);
    const alert = page(cluster);
    const before = await connect(t, [severityTo("page")]);
    await before.post(alert);

    const api = await connect(t, [newRule]);
    api.restore(JSON.parse(JSON.stringify(before.saved())) as ReturnType<typeof api.saved>);
    await api.post(alert);
    assert.deepEqual(await severities(), ["page"]);
    await api.post(resolved(alert));
    assert.deepEqual(await severities(), []);

    if (!api.drops(alert.labels)) await api.post(page(cluster));
    assert.deepEqual(await severities(), nextSeverities);
  });
}

test("after an alert has expired, the next one is relabelled with the current rules", async (t) => {
  const { labels } = page("expired");
  const api = await connect(t, [severityTo("p1")]);
  api.restore({ CorosyncQuorumLost: { ...labels, severity: "page" } });
  assert.equal(await api.hasAlert(labels), false);
  await api.post(page("expired"));
  assert.deepEqual(await firing("expired"), [{ ...labels, severity: "p1" }]);
});

test("relabelling rules apply in Prometheus' order, and an open page keeps its labels after a restart with other rules", async (t) => {
  const quorate = run([cmap(2_000)], healthy).state;
  const lost = run(membership(2_000, [1]), quorate);

  async function pageWith(rank: number, saved?: unknown): Promise<Pager> {
    const folder = folderOf(t, {
      yml: `
        global: { external_labels: { level: p } }
        alerting:
          alert_relabel_configs:
            - { source_labels: [level], target_label: severity, replacement: '\${1}${rank}' }
            - { target_label: cluster_name, replacement: restarted }
          alertmanagers:
            - url: ${url}
              alert_relabel_configs: [{ action: labeldrop, regex: level }]`,
    });
    const flags = [`--alertmanager.config.file=${folder}/yml`];
    const pager = createPager(await readExporterConfig(flags, {}), {
      ...realDeps,
      now: () => ({ realtimeMs: Date.now(), monotonicMs: 2_500 }),
    });
    t.after(() => pager.close());
    pager.restore(saved, { isStale: false });
    pager.update(lost.changes, lost.state);
    await until("the page is accepted", () => pager.alertmanagers().some(({ sent }) => sent > 0));
    await pager.close();
    return pager;
  }

  const first = await pageWith(1);
  await pageWith(2, JSON.parse(JSON.stringify(first.saved())));
  assert.deepEqual(
    (await firing("restarted")).map(({ severity, level }) => [severity, level]),
    [["p1", undefined]],
  );
});
