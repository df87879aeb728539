// A longer run: HISTORIES=10000 SEED=2 node --import tsx --test test/histories/histories.test.ts
import { test } from "node:test";
import { assertHistories, assertRules } from "./property.ts";

test("in any history nobody is left untold, no all-clear is false, everything ends, and planned work is silent", () =>
  assertHistories(assertRules, 40));
