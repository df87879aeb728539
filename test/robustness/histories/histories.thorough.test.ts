// A longer run: HISTORIES=10000 SEED=2 node --import tsx --test test/robustness/histories/histories.thorough.test.ts
import { test } from "node:test";
import { assertHistories, assertRules } from "./property.ts";

test("alerts keep all guarantees in random histories of faults", () => assertHistories(assertRules, 40));
