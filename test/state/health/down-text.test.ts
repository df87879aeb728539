import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { downReasonText } from "../../../src/state/health/down-text.ts";

test("a host without a cluster is led to the section of the manual that says when its exporter can go", () => {
  const text = downReasonText({ code: "no-cluster", conf: "missing" }, 998);
  assert.match(text, /"votequorum-exporter runbook cluster-setup#retire-a-node-or-a-cluster"/);
  assert.match(readFileSync("docs/operate/cluster-setup.md", "utf8"), /^## Retire a node or a cluster$/m);
});
