// For a single test that needs more than its file does. The tag `@needs` states the needs of a whole file.
import type { TestOptions } from "node:test";
import { lacks, type Need } from "../../lab/lacks.ts";
import { allowLongWaits } from "../../lab/until.ts";

/** Options that skip a test where it cannot run: `test("title", needs("lab"), …)`. */
export function needs(...all: readonly Need[]): TestOptions {
  allowLongWaits();
  return { skip: skipReason(all) ?? false };
}

/** Such as "needs root", or undefined if nothing is missing. */
export function skipReason(all: readonly Need[]): string | undefined {
  const isUnitRun = process.env["TEST_UNIT"] === "1";
  const needsMore = all.some((need) => need !== process.env["TEST_UNIT_ALLOWS"]);
  const missing = isUnitRun && needsMore ? "more than Node.js" : lacks(all);
  return missing === undefined ? undefined : `needs ${missing}`;
}
