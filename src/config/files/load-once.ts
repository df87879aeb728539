/**
 * Loads a module on demand, but only once. Node.js can look for the file at each `import()`, even if the module is loaded
 * already, and a stuck disk then blocks the whole process. A failed load is tried again.
 */
export function loadOnce<Module>(load: () => Promise<Module>): () => Promise<Module> {
  let loaded: Module | undefined;
  return async () => (loaded ??= await load());
}
