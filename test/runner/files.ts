// What a test file needs as a whole follows from the helpers that it imports.
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Need } from "../needs.ts";

/** For these files, and for all that import them. */
const NEEDS: Readonly<Record<string, Need>> = {
  "lab/machine.ts": "lab",
  "lab/launcher.ts": "addon",
  "lab/monitoring.ts": "prometheus",
  "lab/certificates.ts": "openssl",
  "test/alerts/promtool.ts": "prometheus",
  "test/service/http/tls.test.ts": "openssl",
  "test/native/standin.ts": "addon",
  "test/native/process.test.ts": "addon",
  "test/process/main.test.ts": "addon",
};

/** Without the needs that it declares for single tests. */
export function needsOfFile(file: string): readonly Need[] {
  const calls = readFileSync(file, "utf8").match(/\bneeds\([^)]*\)/g) ?? [];
  return [...withImports(file)]
    .flatMap((path) => NEEDS[path] ?? [])
    .filter((need) => !calls.some((call) => call.includes(`"${need}"`)));
}

function withImports(file: string): ReadonlySet<string> {
  const files = new Set([file]);
  for (const path of files) {
    const imports = readFileSync(path, "utf8").matchAll(
      /^import (?!type )[^;]*"(\.[^"]+)";/gm,
    );
    for (const [, name = ""] of imports) {
      const imported = join(dirname(path), name);
      if (!imported.startsWith("src/") && existsSync(imported))
        files.add(imported);
    }
  }
  return files;
}
