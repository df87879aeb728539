// Alerts in the journal: what earlier versions saved is restored, and damage raises nothing.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import type { Alert } from "../../../src/alerting/rules/alert.ts";
import { type AlertEvaluation, evaluateAlerts } from "../../../src/alerting/rules/evaluation.ts";
import { mergeEvaluations, saveEvaluation } from "../../../src/alerting/rules/saved.ts";
import { restorePager } from "../../../src/alerting/delivery/saved.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import { at, cmap, healthy, membership, run } from "../../helpers/events.ts";
import { ALL, LOSS, scriptedNode, VANISHED } from "./scripted-node.ts";
import { knowsNoCause } from "./explainers.ts";

const NOW_MS = 10_000;
const startsAtMs = at(2_000).realtimeMs;

function labelsOf(alertname: string) {
  return { alertname, cluster_name: "before-renaming", node_name: "node1" };
}

/** With the fields of the second release. */
function released(alertname: string, fields: object) {
  const annotations = { summary: "", description: "" };
  return { [alertname]: { labels: labelsOf(alertname), annotations, startsAtMs, isLasting: false, ...fields } };
}

function restore(saved: unknown): AlertEvaluation {
  return restorePager(saved, { isStale: false }, at(NOW_MS)).evaluation;
}

function after(evaluation: AlertEvaluation, members: readonly number[], ms = NOW_MS): AlertEvaluation {
  const { state } = run([...membership(ms, members), cmap(ms)], healthy);
  return evaluateAlerts(evaluation, {
    changes: [],
    state,
    quorum: currentQuorumState(state, at(ms)),
    now: at(ms),
    explainer: knowsNoCause,
    externalLabels: {},
    hasAlertmanagers: true,
  }).evaluation;
}

function firing({ alerts }: AlertEvaluation): readonly Alert[] {
  return alerts.filter(({ phase }) => phase.kind === "firing");
}

const openLoss = { startsAtMs, life: "boot/1", acceptedLabels: labelsOf("CorosyncQuorumLost"), isLasting: true };

for (const [release, saved] of Object.entries({
  first: { loss: { ...openLoss, lostAt: at(2_000) }, missed: 3 },
  second: { alerts: released("CorosyncQuorumLost", { ...openLoss, beganAt: at(2_000) }), missed: 3 },
})) {
  test(`an open quorum alert saved by the ${release} release is restored with its start time, labels and count of missed losses`, () => {
    const evaluation = after(restore(saved), [1]);
    assert.deepEqual(
      firing(evaluation).map(({ text, beganAt }) => [text?.labels, beganAt.realtimeMs]),
      [[openLoss.acceptedLabels, startsAtMs]],
    );
    assert.equal(evaluation.missed, 3);
  });
}

test("saved alerts keep their text and labels, although the journal also has a damaged and an unknown alert", () => {
  const acceptedLabels = labelsOf("CorosyncMembershipStuck");
  const alerts = {
    CorosyncQuorumLost: null,
    ...released("CorosyncMembershipStuck", { endsAtMs: startsAtMs, acceptedLabels }),
    ...released("CorosyncNodeReset", { details: "was reset at noon." }),
    ...released("CorosyncOfTheFuture", { life: "boot/1" }),
  };
  const evaluation = after(restore({ alerts, missed: "many" }), [1, 2, 3]);
  assert.deepEqual(
    firing(evaluation).map(({ text }) => text?.annotations.description),
    ["Node node1 of cluster prod was reset at noon."],
  );
  assert.deepEqual(evaluation.alerts.map((alert) => alert.acceptedLabels).filter(Boolean), [acceptedLabels]);
  assert.equal(evaluation.missed, 0);
});

test("restoring randomly damaged alerts on a healthy node never fires an alert or counts a missed loss", () => {
  const names = ["CorosyncQuorumLost", "CorosyncMembershipStuck", "CorosyncNodeReset", "CorosyncPeerVanished"];
  const fields = ["startsAtMs", "endsAtMs", "labels", "acceptedLabels", "life", "details", "peers", "isPending"];
  const junk = fc.oneof(fc.jsonValue({ maxDepth: 3 }), fc.constantFrom(undefined, null, 1e300, -1));
  const damaged = fc
    .tuple(fc.constantFrom(...names), fc.constantFrom(...fields), junk)
    .map(([name, field, value]) => ({ alerts: released(name, { endsAtMs: startsAtMs, [field]: value }) }));
  const foreign = fc.record({ alerts: junk, loss: junk, webhooks: junk });
  fc.assert(
    fc.property(fc.oneof(junk, damaged, foreign), (saved) => {
      const first = after(restore(saved), [1, 2, 3]);
      assert.deepEqual(firing(first), []);
      const later = after(first, [1, 2, 3], NOW_MS + 60_000);
      assert.deepEqual(saveEvaluation(later), { alerts: {}, missed: 0 });
    }),
    { seed: 1, numRuns: 2_000 },
  );
});

test("an alert keeps the labels that Alertmanager accepted across a restart, until 4 hours after it resolved", () => {
  for (const [seconds, name] of [
    [14_300, "prod"],
    [14_500, "new"],
  ] as const) {
    const node = scriptedNode();
    node.cutTo([1]);
    node.accept(LOSS);
    node.form(ALL);
    node.wait(seconds);
    node.configure({ settings: { clusterName: "new" } });
    node.restartExporter();
    node.wait(4);
    assert.deepEqual(node.open(), []);
    assert.equal(node.alert(LOSS).text?.labels["cluster_name"], name);
  }
});

test("a journal that is read late adds its open alerts and missed losses, without replacing alerts that opened meanwhile", () => {
  const earlier = scriptedNode();
  earlier.cutTo([1, 2]);
  earlier.cutTo([1]);
  const restored = restore({ ...saveEvaluation(earlier.evaluation()), missed: 2 });
  const node = scriptedNode();
  const merged = () => saveEvaluation(mergeEvaluations({ ...node.evaluation(), missed: 1 }, restored));
  assert.equal(merged().alerts[LOSS]?.openedAtMs, at(0).realtimeMs);
  node.wait(10);
  node.cutTo([1]);
  const { alerts, missed } = merged();
  assert.deepEqual(
    [alerts[LOSS]?.openedAtMs, alerts[VANISHED]?.isForWebhooks, missed],
    [at(10_000).realtimeMs, true, 3],
  );
});
