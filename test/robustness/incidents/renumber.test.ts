import assert from "node:assert/strict";
import { test } from "node:test";
import { incidents } from "./incidents.ts";
import { renumberIncident, renumberStep } from "./renumber.ts";

test("a step gets other nodes, but keeps its times, votes and sizes", () => {
  const steps = {
    "split 1 2": "split 2 3",
    "wait 2": "wait 2",
    "fence 1 2": "fence 2 2",
    "expected 1 1": "expected 1 2",
    "loss 3% 3 ring1": "loss 3% 4 ring1",
    "on 1 corosync-quorumtool -v 2": "on 2 corosync-quorumtool -v 2",
    "on 1 ip route add blackhole 10.0.1.3/32": "on 2 ip route add blackhole 10.0.1.4/32",
  };
  for (const [written, played] of Object.entries(steps))
    assert.equal(
      renumberStep(written, (id) => id + 1),
      played,
    );
});

test("each node is isolated by some seed, and the page is expected to name that node", () => {
  const row = incidents.find(({ name }) => name === "isolated") ?? assert.fail();
  const played = Array.from({ length: 30 }, (_, seed) => renumberIncident(row, seed));
  assert.deepEqual(
    new Set(played.map(({ steps, names }) => `${steps[0]} ${names?.join()}`)),
    new Set([1, 2, 3, 4, 5].map((id) => `cut ${id} node${id}`)),
  );
});
