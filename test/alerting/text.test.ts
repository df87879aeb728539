// The alert names what a person has to look at.
import assert from "node:assert/strict";
import { test } from "node:test";
import { annotate } from "../../src/alerting/text.ts";
import { at, cmap, healthy, membership, run } from "../quorum/events.ts";

test("a missing node that has no name is told with its addresses", () => {
  const read = cmap(1100);
  const nodes = read.config.nodes.map((node) => {
    const name = String(node.nodeId);
    return { ...node, name, addresses: [`10.0.0.${name}`, `10.0.1.${name}`] };
  });
  const nameless = { ...read, config: { ...read.config, nodes } };
  const { state } = run([nameless, ...membership(1200, [1, 2])], healthy);
  const facts = { state, now: at(1300), history: [] };
  const { description } = annotate("CorosyncQuorumLost", {}, facts);
  assert.match(description, /Missing: 3 \(10\.0\.0\.3 10\.0\.1\.3\)\./);
});
