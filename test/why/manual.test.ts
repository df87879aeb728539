// docs/operate/why.md and the command say the same.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { causeCodes } from "../../src/api/incidents.ts";
import { readRecording } from "../robustness/chains/recording.ts";
import { replay } from "../robustness/chains/replay.ts";
import { assertExample } from "../helpers/example.ts";
import { why } from "./exporters.ts";
import { play } from "./simulated-cluster.ts";
import { absence, cutOff, merged, recorded, totemOf } from "../helpers/journals.ts";

const manual = readFileSync(new URL("../../docs/operate/why.md", import.meta.url), "utf8");

test("the manual explains each cause", () => {
  for (const cause of causeCodes) assert.ok(manual.includes(`\`${cause}\``), cause);
});

test("the documented example of a cut-off node matches the output of why", async () => {
  const left = absence(100, "node3");
  const node3 = merged(cutOff(100, "node1", "node2"), [[150, "host-booted", { since: 110, wasStopped: false }]]);
  const { text } = await why(
    [left, left, node3].map((lines) => ({ events: recorded(lines), totem: totemOf(3) })),
    { names: ["node1", "node2", "node3"] },
  );
  assertExample("why-isolated", text);
});

test("the documented example of a switch that is back except for one port matches the output of why", async () => {
  const { journals } = play(3, [
    [0, "cut", [1, 2, 3]],
    [20, "heal", [1, 2]],
  ]);
  const standIns = Object.values(journals).map((lines) => ({ events: recorded(lines), totem: totemOf(3) }));
  const { text } = await why(standIns, { names: ["node1", "node2", "node3"] });
  assertExample("why-one-port", text);
});

test("the documented example of a node that stays off after a power failure matches the output of why", async () => {
  const { journals } = play(3, [
    [0, "reset", [1, 2, 3]],
    [55, "start", [1, 2]],
  ]);
  const standIns = Object.values(journals).map((lines) => ({ events: recorded(lines), totem: totemOf(3) }));
  const { text } = await why(standIns, { names: ["node1", "node2", "node3"] });
  assertExample("why-node-off", text);
});

test("the example in src/why/README.md matches the output of why --debug", async () => {
  const recording = readRecording(new URL("recorded/chains/power-with-clock-ahead.jsonl", import.meta.url));
  assertExample("why-debug", await replay(recording, ["--debug"]));
});
