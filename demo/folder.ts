import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** For journals, sockets and corosync.conf, so that those of this host stay untouched. Removed at the exit. */
export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "votequorum-demo-"));
  process.on("exit", () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  return folder;
}
