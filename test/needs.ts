// What tests may need beyond Node.js, and whether this machine has it.
import type { TestOptions } from "node:test";
import { lacks } from "../lab/lacks.ts";

/** scripts/lacks.sh describes them. */
export type Need =
  | "addon"
  | "corosync"
  | "lab"
  | "root"
  | "prometheus"
  | "journal-remote"
  | "openssl";

const probed = new Map<Need, string | undefined>();

/** Options that skip a test where it cannot run: `test("title", needs("lab"), …)`. */
export function needs(...all: readonly Need[]): TestOptions {
  return { skip: skipReason(all) ?? false };
}

/** Such as "needs root", or undefined if nothing is missing. */
export function skipReason(all: readonly Need[]): string | undefined {
  const missing = all.map(probe).find((what) => what !== undefined);
  return missing === undefined ? undefined : `needs ${missing}`;
}

function probe(need: Need): string | undefined {
  if (process.env["TEST_UNIT"] === "1") return "more than Node.js";
  if (!probed.has(need)) probed.set(need, lacks([need]));
  return probed.get(need);
}
