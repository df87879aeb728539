// The packages of this checkout, in build/packages.
import { run } from "../../lab/process.ts";

/** Test files share one build as long as no source has changed, because compressing takes most of a minute. */
export async function buildPackages(): Promise<void> {
  // The checksums are written last. If they are missing, find prints an error, which counts as a change.
  const changed = await run(`find * \\( -name build -o -name dist -o -name node_modules -o -path test \\) -prune \\
    -o -newer build/packages/sha256sums-*.txt -print 2>&1 || true`);
  if (changed !== "") await run("sh scripts/package.sh");
}
