// No answer to the request for silences does harm. test/e2e/all/silence*.test.ts have a real Alertmanager.
import assert from "node:assert/strict";
import type { RequestListener } from "node:http";
import { test, type TestContext } from "node:test";
import { startAlertmanager } from "../../../src/alerting/delivery/alertmanager.ts";
import { pageLabels, testReceiver } from "../../../src/alerting/delivery/test-alert.ts";
import { readExporterConfig } from "../../../src/config/config.ts";
import { createReceiverEndpoint } from "../../../src/alerting/delivery/endpoint.ts";
import { findSilences } from "../../../src/alerting/delivery/silences.ts";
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
  const settings = alertmanagers[0] ?? assert.fail();
  const alertmanager = startAlertmanager(settings, realDeps);
  t.after(alertmanager.close);
  return { alertmanager, settings, requests: server.requests };
}

const failures: readonly (readonly [string, RequestListener, RegExp, string?])[] = [
  ["a proxy that refuses the path", (_, response) => response.writeHead(403).end("s3cret"), /^answered 403 Forbidden$/],
  ["an answer that is not a list", (_, response) => response.end("s3cret"), /^invalid response/],
  ["an answer without an end", (_, response) => response.write(" ".repeat(2 ** 25 + 1)), /larger than 32 MiB/],
  ["a list of something else", (_, response) => response.end('["s3cret"]'), /^invalid response/],
  ["a list that stalls", (_, response) => response.write("["), /no answer within 0.1 s/, "100ms"],
  ["an Alertmanager that hangs", () => undefined, /no answer within 0.1 s/, "100ms"],
];

for (const [what, answer, expected, timeout] of failures) {
  test(`${what} is reported, and does not mark the Alertmanager as failing`, async (t) => {
    const { alertmanager } = await start(t, answer, timeout);
    const report = await alertmanager.silences([LABELS]);
    assert.match(report?.error ?? "", expected);
    assert.doesNotMatch(report?.error ?? "", /s3cret/);
    const { error, failed } = alertmanager.status();
    assert.deepEqual({ error, failed }, { error: null, failed: 0 });
  });
}

test("an Alertmanager that has just failed its test is not asked for silences", async (t) => {
  const { alertmanager, requests } = await start(t, (_, response) => response.writeHead(500).end());
  await testReceiver(alertmanager, { severity: "critical", nodeLabels: LABELS, externalLabels: {}, startsAtMs: 0 });
  assert.equal(await alertmanager.silences([LABELS]), undefined);
  assert.equal(requests.length, 1);
});

function stored(id: string, matchers: readonly object[], state = "active"): object {
  return { id, matchers, comment: "work", endsAt: "2099-01-01T00:00:00Z", status: { state } };
}

const equal = (name: string, value: string) => ({ name, value, isRegex: false });
const regex = (name: string, value: string) => ({ name, value, isRegex: true });

function listing(silences: readonly object[]): RequestListener {
  return (_, response) => response.end(JSON.stringify(silences));
}

test("a silence names the cluster by its name after relabelling", async (t) => {
  const rule = { source_labels: ["cluster_name"], target_label: "cluster_name", replacement: "eu-$1" };
  const silences = ["shop", "eu-shop"].map((id) => stored(id, [equal("cluster_name", id), equal("job", "x")]));
  const { alertmanager } = await start(t, listing(silences), "60s", [rule]);
  const report = await alertmanager.silences([LABELS]);
  assert.deepEqual(
    report?.silences.map(({ id }) => id),
    ["eu-shop"],
  );
});

test("a silence of either page is found, and none of a ticket or of a page that relabelling drops", async (t) => {
  const names = ["CorosyncQuorumLost", "CorosyncMembershipStuck", "CorosyncNodeReset", "CorosyncTestAlert"];
  const answer = listing(names.map((name) => stored(name, [equal("alertname", name)])));
  const pages = pageLabels({ severity: "info", nodeLabels: LABELS, externalLabels: {}, startsAtMs: 0 });
  async function found(rules: readonly object[]): Promise<readonly string[] | undefined> {
    const { alertmanager } = await start(t, answer, "60s", rules);
    return (await alertmanager.silences(pages))?.silences.map(({ id }) => id);
  }
  assert.deepEqual(await found([]), ["CorosyncQuorumLost", "CorosyncMembershipStuck"]);
  assert.deepEqual(await found([{ action: "drop", source_labels: ["alertname"], regex: ".*Stuck" }]), [
    "CorosyncQuorumLost",
  ]);
});

test("of 10,000 silences, mostly expired, only the active one that covers the node is found", async (t) => {
  const others = Array.from({ length: 9_999 }, (_, index) =>
    index % 10 === 0
      ? stored(`other${index}`, [regex("node_name", `web${index}|db.*`)])
      : stored(`expired${index}`, [equal("cluster_name", "shop")], "expired"),
  );
  const { alertmanager } = await start(t, listing([...others, stored("ours", [regex("node_name", "node.")])]));
  const { silences, count, error } = (await alertmanager.silences([LABELS])) ?? assert.fail();
  assert.deepEqual([silences.map(({ id }) => id), count, error], [["ours"], 1, undefined]);
});

const refusedExpressions: readonly (readonly [string, string, RegExp])[] = [
  ["that re2js refuses", "(?=node)", /unsupported Perl syntax/],
  ["of many characters", "a".repeat(5_001), /too large/],
  ["of many repetitions", "(abcdef){1000}", /too large/],
  ["of many repetitions in a row", ".{0,1000}".repeat(5), /too large/],
  ["of nested repetitions", "((abcdef){30}){30}", /too large/],
  ["whose count follows an empty quotation", String.raw`(abcdef)\Q\E{1000}`, /too large/],
];

for (const [what, expression, expected] of refusedExpressions) {
  test(`an expression ${what} puts only its own silence in doubt, unless another matcher rules that out`, async (t) => {
    const refused = regex("node_name", expression);
    const silences = [
      stored("doubtful", [refused]),
      stored("elsewhere", [refused, regex("cluster_name", "lab")]),
      stored("ours", [regex("node_name", "node.")]),
    ];
    const { alertmanager } = await start(t, listing(silences));
    const report = (await alertmanager.silences([LABELS])) ?? assert.fail();
    assert.deepEqual(
      report.silences.map(({ id }) => id),
      ["ours", "doubtful"],
    );
    assert.equal(report.silences[0]?.doubt, undefined);
    assert.match(report.silences[1]?.doubt ?? "", expected);
  });
}

const ordinaryExpressions: readonly (readonly [string, string, string])[] = [
  ["addresses", String.raw`(\d{1,3}\.){3}\d{1,3}:\d{1,5}`, "192.0.2.7:9100"],
  ["host names", String.raw`([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.){1,10}[a-z]{2,63}`, "db-1.example.com"],
  ["UUIDs", "[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}", "123e4567-e89b-12d3-a456-426614174000"],
  ["names in any script", String.raw`(?i)[а-я]{2,20}-\pL{1,20}`, "Узел-süd"],
];

for (const [what, expression, name] of ordinaryExpressions) {
  test(`a silence with an expression for ${what} is named without doubt, and only if it matches`, async (t) => {
    const { alertmanager } = await start(t, listing([stored("theirs", [regex("node_name", expression)])]));
    assert.deepEqual((await alertmanager.silences([LABELS]))?.silences, []);
    const report = await alertmanager.silences([{ ...LABELS, node_name: name }]);
    assert.deepEqual(
      report?.silences.map(({ id, doubt }) => [id, doubt]),
      [["theirs", undefined]],
    );
  });
}

test("a megabyte of nested brackets is skipped with a warning, and the silence after it is found", async (t) => {
  const ours = JSON.stringify(stored("ours", [equal("node_name", "node1")]));
  const body = `[${"[".repeat(2 ** 19)}${"]".repeat(2 ** 19)},${ours}]`;
  const { alertmanager } = await start(t, (_, response) => response.end(body));
  const { count, error } = (await alertmanager.silences([LABELS])) ?? assert.fail();
  assert.deepEqual({ count, error }, { count: 1, error: "a silence has more than 32000 characters" });
});

test("the event loop runs between any two expressions, so that a page need not wait for all", async (t) => {
  const matchers = Array.from({ length: 500 }, () => regex("node_name", ".*"));
  const { alertmanager } = await start(t, listing([stored("ours", matchers)]));
  const { RE2JS } = await import("re2js");
  const compile = RE2JS.compile.bind(RE2JS);
  let inThisTurn = 0;
  let most = 0;
  t.mock.method(RE2JS, "compile", (expression: string) => {
    inThisTurn += 1;
    most = Math.max(most, inThisTurn);
    setImmediate(() => (inThisTurn = 0));
    return compile(expression);
  });
  await alertmanager.silences([LABELS]);
  assert.equal(most, 1);
});

test("Retry-After in the answer about silences holds back no page", async (t) => {
  const { settings } = await start(t, (_, response) => response.writeHead(429, { "Retry-After": "30" }).end());
  const endpoint = createReceiverEndpoint("alertmanager", settings, realDeps);
  assert.equal((await findSilences(endpoint, [LABELS])).error, "answered 429 Too Many Requests");
  assert.equal(endpoint.waitMs(), 0);
});
