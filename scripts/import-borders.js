// An ESLint rule. It judges the file that an import resolves to, so it holds at any depth of folders.
import { dirname, relative, resolve } from "node:path";

/**
 * @param rankings lists of rows. Within one list, a part imports only from the rows below its own.
 * @param pureParts these import only each other, and `pureLibraries`
 */
export function importBorders({ root, rankings, pureParts, pureLibraries }) {
  const isPure = (path) => pureParts.some((part) => isIn(path, part));

  function objection(from, name) {
    if (!name.startsWith(".")) {
      return isPure(from) && !pureLibraries.includes(name) ? `${from} is pure, and cannot import ${name}.` : undefined;
    }
    const to = relative(root, resolve(root, dirname(from), name));
    if (to.startsWith("..")) return `${to} is not in src/.`;
    for (const rows of rankings) {
      const importer = placeOf(from, rows);
      const imported = placeOf(to, rows);
      if (!importer || !imported || importer.part === imported.part) continue;
      if (imported.row <= importer.row)
        return `${importer.part} cannot import ${imported.part}, which is not below it.`;
    }
    return isPure(from) && !isPure(to) ? `${from} is pure, and ${to} is not.` : undefined;
  }

  return {
    meta: { type: "problem" },
    create(context) {
      const from = relative(root, context.filename);
      function check({ source }) {
        if (typeof source?.value !== "string") return;
        const message = objection(from, source.value);
        if (message !== undefined) context.report({ node: source, message });
      }
      return {
        ImportDeclaration: check,
        ImportExpression: check,
        ExportAllDeclaration: check,
        ExportNamedDeclaration: check,
      };
    },
  };
}

function placeOf(path, rows) {
  return rows.flatMap((parts, row) => parts.map((part) => ({ part, row }))).find(({ part }) => isIn(path, part));
}

function isIn(path, part) {
  return part.endsWith("/") ? path.startsWith(part) : path === part;
}
