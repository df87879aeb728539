// What tests may need beyond Node.js, and whether this machine has it.
import { spawnSync } from "node:child_process";
import type { TestOptions } from "node:test";
import { fileURLToPath } from "node:url";

/** scripts/lacks.sh describes them. */
export type Need =
  | "addon"
  | "corosync"
  | "lab"
  | "root"
  | "prometheus"
  | "journal-remote"
  | "openssl";

const LACKS = fileURLToPath(new URL("../scripts/lacks.sh", import.meta.url));
const probed = new Map<Need, string>();

/** Options that skip a test where it cannot run: `test("title", needs("lab"), …)`. */
export function needs(...all: readonly Need[]): TestOptions {
  return { skip: skipReason(all) ?? false };
}

/** Such as "needs root", or undefined if nothing is missing. */
export function skipReason(all: readonly Need[]): string | undefined {
  const missing = all.map(lacks).find((what) => what !== "");
  return missing === undefined ? undefined : `needs ${missing}`;
}

function lacks(need: Need): string {
  if (process.env["TEST_UNIT"] === "1") return "more than Node.js";
  const what =
    probed.get(need) ??
    spawnSync("sh", [LACKS, need], { encoding: "utf8" }).stdout.trim();
  probed.set(need, what);
  return what;
}
