/**
 * For modules that are loaded on demand. Node.js can look for the file of a module at each `import()`, even if it is
 * loaded already, and a stuck disk then blocks the whole process. A failed load is tried again.
 */
export function loadOnce<Module>(
  load: () => Promise<Module>,
): () => Promise<Module> {
  let loaded: Module | undefined;
  return async () => (loaded ??= await load());
}
