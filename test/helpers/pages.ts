import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export interface Page {
  /** Relative to the root of the repository. */
  readonly path: string;
  readonly markdown: string;
}

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** The Markdown files of the manual, and those beside the README, the code and the tests. */
export function readPages(): readonly Page[] {
  const below = ["alerts", "docs", "demo", "lab", "src", "test"].flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" }).map((path) => join(folder, path)),
  );
  return [...readdirSync(ROOT), ...below]
    .filter((path) => path.endsWith(".md"))
    .map((path) => ({ path, markdown: readFileSync(join(ROOT, path), "utf8") }));
}
