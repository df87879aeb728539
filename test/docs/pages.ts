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
  const docs = readdirSync(join(ROOT, "docs"), { recursive: true, encoding: "utf8" });
  return [...readdirSync(ROOT), ...docs.map((path) => join("docs", path))]
    .filter((path) => path.endsWith(".md"))
    .map((path) => ({ path, markdown: readFileSync(join(ROOT, path), "utf8") }));
}
