// A sample of the table of planned work. ROWS is a pattern for the names of other rows, so this plays all of them:
//   ROWS=. node --import tsx --test test/e2e/all/planned-work.test.ts
// @needs lab root
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { rows } from "../../robustness/planned-work/table.ts";

const SAMPLE = "ffsplit-pair/both-in-containers|last_man_standing/host";

const pattern = new RegExp(process.env["ROWS"] ?? SAMPLE);
const chosen = rows.filter(({ name }) => pattern.test(name));
assert.ok(chosen.length > 0, `ROWS matches none of ${rows.map(({ name }) => name).join(", ")}`);

describe(
  "a restart or a reboot of one node is no quorum loss and no change of expected votes",
  { concurrency: 2 },
  () => {
    for (const { name, play } of chosen) test(name, play);
  },
);
