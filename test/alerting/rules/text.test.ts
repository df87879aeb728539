// The alert names what a person has to look at.
import assert from "node:assert/strict";
import { test } from "node:test";
import { idleAlert } from "../../../src/alerting/rules/alert.ts";
import { textOf } from "../../../src/alerting/rules/text.ts";
import { current } from "../../../src/state/quorum/current.ts";
import {
  at,
  cmap,
  healthy,
  membership,
  run,
} from "../../state/quorum/events.ts";
import { knowsNoCause } from "./explainers.ts";

test("a missing node that has no name is listed with its addresses", () => {
  const read = cmap(1100);
  const nodes = read.config.nodes.map((node) => {
    const name = String(node.nodeId);
    return { ...node, name, addresses: [`10.0.0.${name}`, `10.0.1.${name}`] };
  });
  const nameless = { ...read, config: { ...read.config, nodes } };
  const { state } = run([nameless, ...membership(1200, [1, 2])], healthy);
  const now = at(1300);
  const facts = {
    state,
    quorum: current(state, now),
    now,
    explainer: knowsNoCause,
    externalLabels: {},
  };
  const alert = idleAlert({ name: "CorosyncQuorumLost", peers: [] }, now);
  const text = textOf({ ...alert, phase: { kind: "firing" } }, facts);
  assert.match(
    text?.annotations.description ?? "",
    /Missing: 3 \(10\.0\.0\.3 10\.0\.1\.3\)\./,
  );
});
