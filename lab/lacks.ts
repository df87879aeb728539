import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const SCRIPT = fileURLToPath(new URL("../scripts/lacks.sh", import.meta.url));

/** The first thing that this machine lacks, such as "root". The script lists the needs. */
export function lacks(needs: readonly string[]): string | undefined {
  const { stdout } = spawnSync("sh", [SCRIPT, ...needs], { encoding: "utf8" });
  return stdout.trim() || undefined;
}
