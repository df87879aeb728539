import assert from "node:assert/strict";
import { test } from "node:test";
import { type AlertName, alertNames } from "../../src/alerting/rules/alert.ts";
import { sampleAlertsByName } from "../../src/config/receivers/relabel-effects.ts";
import type { LabelSet } from "../../src/config/receivers/relabel.ts";

// Alerts that exist only in Prometheus' rules need no sample, because a node never relabels them.
test("the check of alert_relabel_configs knows every alert that nodes send", () => {
  // This does not compile while an alert is missing.
  const samples: Readonly<Record<AlertName, LabelSet | null>> = sampleAlertsByName;
  assert.deepEqual(Object.keys(samples).sort(), [...alertNames].sort());
  for (const [name, labels] of Object.entries(samples)) {
    if (labels !== null) assert.equal(labels["alertname"], name);
  }
});
