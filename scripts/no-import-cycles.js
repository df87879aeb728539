// An ESLint rule. Unlike `no-cycle` of eslint-plugin-import, it also follows the imports of types.
import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, relative, resolve } from "node:path";
import ts from "typescript";

export const noImportCycles = {
  meta: { type: "problem", messages: { cycle: "Import cycle: {{files}}" } },
  create(context) {
    const { filename, cwd } = context;
    function check({ source }) {
      if (!source?.value?.startsWith(".")) return;
      const imported = resolve(dirname(filename), source.value);
      const chain = importChain(imported, filename, new Set());
      if (chain === undefined) return;
      const files = [filename, ...chain].map((file) => relative(cwd, file)).join(" → ");
      context.report({ node: source, messageId: "cycle", data: { files } });
    }
    return {
      ImportDeclaration: check,
      ImportExpression: check,
      ExportAllDeclaration: check,
      ExportNamedDeclaration: check,
    };
  },
};

/** The files through which `from` imports `to`, both included. undefined if it does not. */
function importChain(from, to, visited) {
  if (from === to) return [to];
  if (visited.has(from) || !existsSync(from)) return undefined;
  visited.add(from);
  for (const next of importsOf(from)) {
    const rest = importChain(next, to, visited);
    if (rest !== undefined) return [from, ...rest];
  }
  return undefined;
}

/** With the modification time, because an editor keeps the linter running. */
const parsed = new Map();

function importsOf(file) {
  const { mtimeMs } = statSync(file);
  if (parsed.get(file)?.mtimeMs !== mtimeMs) {
    const { importedFiles } = ts.preProcessFile(readFileSync(file, "utf8"));
    const imports = importedFiles
      .filter(({ fileName }) => fileName.startsWith("."))
      .map(({ fileName }) => resolve(dirname(file), fileName));
    parsed.set(file, { mtimeMs, imports });
  }
  return parsed.get(file).imports;
}
