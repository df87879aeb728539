// Prometheus knows what `status` knows: each finding is a series for as long as it holds.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { MetricsSources } from "../../src/metrics/section.ts";
import { configFindings } from "../../src/state/health/exporter-findings.ts";
import type { CorosyncEvent } from "../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../src/state/quorum/flags.ts";
import { cmap, config, disconnected, healthy, membership, poll, run } from "../helpers/events.ts";
import { metricsOf } from "../helpers/metrics-of.ts";

/** The series after these events, each as "CODE SEVERITY VALUE". */
async function findingsAfter(events: readonly CorosyncEvent[], sources?: Partial<MetricsSources>): Promise<string[]> {
  const { state } = run(events, healthy);
  const text = await metricsOf(() => state, events.at(-1)?.at.monotonicMs ?? 1000, sources).render();
  const series = text.matchAll(/^votequorum_finding\{code="(.*?)",severity="(.*?)",.*\} (.*)$/gm);
  return [...series].map((match) => match.slice(1).join(" "));
}

const alone = [cmap(1100), ...membership(1200, [1])];
const forcedVotes = { flags: flagBits.quorate, expectedVotes: 1, highestExpected: 1, quorum: 1 };
const forced = [...alone, poll(1300, [1], forcedVotes), cmap(2400)];

test("a healthy cluster has no series of votequorum_finding", async () => {
  assert.deepEqual(await findingsAfter([cmap(1100)]), []);
});

test("votequorum_finding shows a quorum loss, then forced quorum, and nothing once the nodes are back", async () => {
  assert.deepEqual(await findingsAfter(alone), ["no-quorum critical 1", "node-missing warning 1"]);
  assert.deepEqual(await findingsAfter(forced), [
    "expected-votes-lowered warning 1",
    "quorum-at-risk warning 1",
    "node-missing warning 1",
  ]);
  assert.deepEqual(await findingsAfter([...forced, ...membership(2500, [1, 2, 3])]), []);
});

test("Debian's default cluster lacks a margin only on a host on which it has not replaced a real cluster", async () => {
  const stock = { ...config([], "debian"), nodes: [{ nodeId: 1, name: "node1", votes: 1, addresses: ["127.0.0.1"] }] };
  const votes = { flags: flagBits.quorate, expectedVotes: 1, highestExpected: 1, quorum: 1 };
  const polled = poll(1300, [1], votes);
  const single: CorosyncEvent = { ...polled, nodes: [polled.nodes[0]] };
  const start = [...membership(1200, [1]), single, { ...cmap(1400), config: stock }];
  assert.deepEqual(await findingsAfter(start), ["no-margin warning 1"]);
  assert.deepEqual(await findingsAfter([cmap(1100), ...start]), []);
});

test("a detector that throws costs neither the other metrics nor the findings about the exporter", async (t) => {
  const bug = new TypeError("injected");
  const state = Object.defineProperty({ ...run(alone, healthy).state }, "tokenGaps", { get: () => assert.fail(bug) });
  const onError = t.mock.fn();
  const text = await metricsOf(() => state, 1200, {
    onError,
    exporterFindings: () => configFindings(["A typo."]),
  }).render();
  assert.match(text, /^votequorum_quorate\{.*\} 0$/m);
  assert.deepEqual(text.match(/(?<=^votequorum_finding\{code=")[^"]+/gm), ["config-invalid"]);
  assert.deepEqual(onError.mock.calls[0]?.arguments, [bug]);
});

test("expected_votes in corosync.conf is a warning only if it allows a split brain", async () => {
  const withExpected = (votes: number) => {
    const read = { ...config([1, 2, 3]), quorum: { "quorum.expected_votes": String(votes) } };
    return findingsAfter([{ ...cmap(1100), config: read }]);
  };
  assert.deepEqual(await withExpected(1), ["expected-votes-overridden warning 1"]);
  assert.deepEqual(await withExpected(2), ["expected-votes-overridden info 1"]);
});

test("without corosync only the exporter's findings remain, and a code that holds twice is one series of 1", async () => {
  const exporterFindings = () => configFindings(["One file is invalid.", "So is another."]);
  const series = await findingsAfter([...forced, disconnected(2500)], { exporterFindings });
  assert.deepEqual(series, ["config-invalid warning 1"]);
});

test("expected_votes is a warning if exactly half of the votes are enough for quorum", async () => {
  const read = { ...config([1, 2, 3, 4]), quorum: { "quorum.expected_votes": "3" } };
  assert.ok((await findingsAfter([{ ...cmap(1100), config: read }])).includes("expected-votes-overridden warning 1"));
});

test("a code that holds with two severities has that of the first finding, because the worst comes first", async () => {
  const [finding = assert.fail()] = configFindings(["A typo."]);
  const exporterFindings = () => [finding, { ...finding, severity: "info" } as const];
  assert.deepEqual(await findingsAfter([cmap(1100)], { exporterFindings }), ["config-invalid warning 1"]);
});

test("expected_votes overrides nothing if there is no node list", async () => {
  const read = { ...config([]), quorum: { "quorum.expected_votes": "3" } };
  assert.deepEqual(await findingsAfter([{ ...cmap(1100), config: read }]), []);
});
