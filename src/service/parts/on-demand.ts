// Loads a part's code only when it is needed, because most of it is never used on most nodes.
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { loadOnce } from "../../config/files/load-once.ts";

const PROGRAM_FOLDER = fileURLToPath(new URL("../..", import.meta.url));

export interface OnDemand<Module> {
  /** The module, or undefined until it has been loaded. */
  readonly loaded: () => Module | undefined;
  /** Loads the module in a running exporter. It waits for a stuck disk without blocking anything else. */
  readonly load: () => Promise<Module>;
  /** Loads the module without that precaution, which takes time. Call it only before corosync is watched. */
  readonly loadAtStart: () => Promise<Module>;
}

export function onDemand<Module>(importModule: () => Promise<Module>): OnDemand<Module> {
  let loaded: Module | undefined;
  const loadAtStart = async () => (loaded = await importModule());
  const load = loadOnce(async () => {
    if (loaded !== undefined) return loaded;
    await readProgramIntoCache();
    return loadAtStart();
  });
  return { loaded: () => loaded, load, loadAtStart };
}

/**
 * `import()` looks for files in the main thread, where a stuck disk would block events and scrapes. So the files are
 * first read in the thread pool, one at a time, after which the kernel has them in its cache.
 */
async function readProgramIntoCache(): Promise<void> {
  const names = await readdir(PROGRAM_FOLDER, { recursive: true });
  for (const name of names.filter((each) => each.endsWith(".js"))) await readFile(join(PROGRAM_FOLDER, name));
}
