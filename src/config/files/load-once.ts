import { errorText } from "../../text.ts";

/**
 * Loads a library when a configuration first needs it, because each takes megabytes. It is imported only once: Node.js
 * can look for the file at each `import()`, and a stuck disk then blocks the whole process. A failure is final, because
 * some versions of Node.js keep a module that has failed to load.
 */
export function loadOnce<Library>(name: string, load: () => Promise<Library>): () => Promise<Library> {
  let loading: Promise<Library> | undefined;
  return () =>
    (loading ??= load().catch((error: unknown) => {
      const advice = "restart votequorum-exporter, and reinstall it if that does not help";
      throw new Error(`Cannot load the library ${name} (${errorText(error)}): ${advice}`);
    }));
}
