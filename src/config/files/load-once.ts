/**
 * Loads a module on demand, but only once. Node.js can look for the file at each `import()`, even if the module is loaded
 * already, and a stuck disk then blocks the whole process. A failed load is tried again.
 */
export function loadOnce<Module>(load: () => Promise<Module>): () => Promise<Module> {
  let loading: Promise<Module> | undefined;
  return () =>
    (loading ??= load().catch((error: unknown) => {
      loading = undefined;
      throw error;
    }));
}
