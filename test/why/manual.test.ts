// docs/why.md and the rules say the same.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { causes } from "../../src/api/incidents.ts";
import { assertExample } from "../docs/example.ts";
import { why } from "./exporters.ts";
import { absence, cutOff, merged, recorded, totemOf } from "./journals.ts";

const manual = readFileSync(
  new URL("../../docs/why.md", import.meta.url),
  "utf8",
);
const rows = [...manual.matchAll(/^\|.+\|.+\|(.+)\| `(\w+)` *\|$/gm)];

test("each row of the tables is a function, and each cause has a row", () => {
  const folder = new URL("../../src/why/", import.meta.url);
  const source = readdirSync(folder)
    .filter((name) => name.endsWith("-rules.ts"))
    .map((name) => readFileSync(new URL(name, folder), "utf8"))
    .join();
  for (const [, , rule] of rows)
    assert.ok(source.includes(`function ${rule}(`), rule);
  const documented = rows.flatMap(
    ([, codes]) => codes?.match(/[a-z-]+(?=`)/g) ?? [],
  );
  assert.deepEqual(new Set(documented), new Set(causes));
});

test("the example is what the command prints", async () => {
  const left = absence(100, "node3");
  const node3 = merged(cutOff(100, "node1", "node2"), [
    [150, "host-booted", { since: 110, wasStopped: false }],
  ]);
  const { text } = await why(
    [left, left, node3].map((lines) => ({
      events: recorded(lines),
      totem: totemOf(3),
    })),
    { names: ["node1", "node2", "node3"] },
  );
  assertExample("why-isolated", text);
});
