import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export interface Page {
  /** Relative to the root of the repository. */
  readonly path: string;
  readonly markdown: string;
}

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** The Markdown files of the manual, and those beside the README. */
export function readPages(): readonly Page[] {
  return [".", "docs", "docs/runbooks"]
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder)).map((name) => join(folder, name)),
    )
    .filter((path) => path.endsWith(".md"))
    .map((path) => ({
      path,
      markdown: readFileSync(join(ROOT, path), "utf8"),
    }));
}
