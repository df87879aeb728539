// The packages of this checkout, in build/packages.
import { run } from "../../lab/process.ts";

/** Test files share one build as long as no source has changed, because compressing takes most of a minute. */
export async function buildPackages(): Promise<void> {
  await run(`exec 8>build/packages.lock
    flock 8
    # The checksums are written last. If they are missing, find prints an error, which counts as a change.
    changed=$(find * \\( -name build -o -name dist -o -name node_modules -o -path test \\) -prune \\
      -o -newer build/packages/sha256sums-*.txt -print 2>&1 || true)
    [ -z "$changed" ] || sh scripts/package.sh`);
}
