// Never a wrong value, whatever corosync-qnetd answers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import fc from "fast-check";
import { parseConnectedClusters } from "../../src/qnetd/parse.ts";
import { type Clusters, list, status } from "./answers.ts";

const south = { nodeId: 3, configured: "3 (2), 4294967295 (1)" };
const clusters: Clusters = { north: [{ nodeId: 1 }, { nodeId: 2, vote: "ACK (ACK)" }], 'so"uth': [south] };

const voting = { isConnected: true, hasVote: true };
const missing = { isConnected: false, hasVote: false };

test("clusters and their configured nodes are parsed, even with data center IDs or a quote in the cluster name", () => {
  assert.deepEqual(parseConnectedClusters(list(clusters), status(clusters)), [
    {
      name: "north",
      nodes: [
        { nodeId: 1, ...voting },
        { nodeId: 2, ...voting },
      ],
    },
    {
      name: 'so"uth',
      nodes: [
        { nodeId: 3, ...voting },
        { nodeId: 4294967295, ...missing },
      ],
    },
  ]);
  assert.deepEqual(parseConnectedClusters(list({}), status({})), []);
});

test("a node has the vote only if qnetd lists it as ACK or No change (ACK)", () => {
  const votes = {
    "ACK (ACK)": true,
    "No change (ACK)": true,
    "NACK (NACK)": false,
    "No change (NACK)": false,
    "No change": false,
    // It stops to vote until the next answer.
    "Wait for reply (ACK)": false,
    "Ask later": false,
    "Unknown vote value (ACK)": undefined,
    "": undefined,
  };
  for (const [vote, hasVote] of Object.entries(votes)) {
    const one = { north: [{ nodeId: 1, vote }] };
    const found = parseConnectedClusters(list(one), status(one));
    assert.equal(found?.[0]?.nodes[0]?.hasVote, hasVote, vote);
  }
});

test("an answer that is truncated at any point is refused, or leaves only the last vote unknown", () => {
  const whole = { list: list(clusters), status: status(clusters) };
  const withoutVote = { ...clusters, 'so"uth': [{ ...south, vote: "" }] };
  const partial = parseConnectedClusters(list(withoutVote), whole.status);
  for (let end = 0; end < whole.list.length; end += 1) {
    const cut = whole.list.slice(0, end);
    const found = parseConnectedClusters(cut, whole.status);
    if (found !== undefined) assert.deepEqual(found, partial, cut);
  }
  for (let end = 0; end < whole.status.indexOf("Maximum"); end += 1) {
    const cut = whole.status.slice(0, end);
    assert.equal(parseConnectedClusters(whole.list, cut), undefined, cut);
  }
});

test("unknown lines and their indented details change no value, wherever they are", () => {
  const lines = list(clusters).trimEnd().split("\n");
  const expected = parseConnectedClusters(list(clusters), status(clusters));
  const place = fc.nat({ max: lines.length - 1 });
  const depth = fc.constantFrom(0, 4, 8, 12);
  const text = fc.constantFrom("Weight:\t2", "Vote of others:\tNACK", "Site 3:");
  fc.assert(
    fc.property(place, depth, text, (index, spaces, words) => {
      // A line that begins something new ends what was above it.
      const next = /^ */.exec(lines[index + 1] ?? "")?.[0].length ?? 0;
      fc.pre(spaces >= next);
      const added = [`${" ".repeat(spaces)}${words}`, `${" ".repeat(spaces + 4)}Vote:\tNACK (NACK)`];
      const more = lines.toSpliced(index + 1, 0, ...added).join("\n");
      const found = parseConnectedClusters(`${more}\n`, status(clusters));
      assert.deepEqual(found, expected, more);
    }),
    { seed: 1 },
  );
});

test("an idle connection to qnetd, such as a port check, does not change the parsed clusters even while a node is missing", () => {
  const expected = parseConnectedClusters(list(clusters), status(clusters));
  assert.equal(expected?.length, 2);
  assert.deepEqual(parseConnectedClusters(list(clusters), status(clusters, 1)), expected);
});

test("a node that has not sent its configuration yet is not connected, and hides no other cluster", () => {
  const connecting = { nodeId: 2, configured: "", vote: "" };
  const both = { north: [{ nodeId: 1 }, connecting], south: [connecting] };
  const nodes = [
    { nodeId: 1, ...voting },
    { nodeId: 2, ...missing },
  ];
  assert.deepEqual(parseConnectedClusters(list(both), status(both)), [{ name: "north", nodes }]);
});

test("a parsed cluster does not keep qnetd's whole reply in memory", () => {
  setFlagsFromString("--expose-gc");
  function heapBytes(): number {
    runInNewContext("gc()");
    return process.memoryUsage().heapUsed;
  }
  const many = Object.fromEntries(
    Array.from({ length: 1000 }, (_, index) => [`a-cluster-with-a-long-name-${index}`, [{ nodeId: 1 }, { nodeId: 2 }]]),
  );
  const before = heapBytes();
  const remembered = Array.from(
    { length: 50 },
    (_, index) => parseConnectedClusters(list(many), status(many))?.[index],
  );
  const keptAnswers = (heapBytes() - before) / list(many).length;
  assert.ok(keptAnswers < 5, `as much memory as ${keptAnswers} answers`);
  assert.equal(remembered.at(-1)?.name, "a-cluster-with-a-long-name-49");
});
