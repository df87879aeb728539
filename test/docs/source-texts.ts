// The texts in src/ that can reach a person: all strings and templates, without comments.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { ROOT } from "../helpers/pages.ts";

export interface SourceText {
  /** Relative to src/. */
  readonly path: string;
  /** A placeholder of a template stands as "X". */
  readonly text: string;
}

export function textsInSource(): readonly SourceText[] {
  return readdirSync(join(ROOT, "src"), { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".ts"))
    .flatMap((path) => {
      const file = ts.createSourceFile(path, readFileSync(join(ROOT, "src", path), "utf8"), ts.ScriptTarget.Latest);
      return textsIn(file).map((text) => ({ path, text }));
    });
}

function textsIn(node: ts.Node): readonly string[] {
  if (ts.isStringLiteralLike(node)) return [node.text];
  const texts = ts.isTemplateExpression(node)
    ? [[node.head, ...node.templateSpans.map(({ literal }) => literal)].map(({ text }) => text).join("X")]
    : [];
  ts.forEachChild(node, (child) => {
    texts.push(...textsIn(child));
  });
  return texts;
}
