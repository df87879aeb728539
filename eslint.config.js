// Strict types, the borders between the parts of src/, and what the oldest Node.js lacks.
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import { createNodeResolver, importX } from "eslint-plugin-import-x";
import n from "eslint-plugin-n";
import globals from "globals";
import tseslint from "typescript-eslint";

/** The packages accept the Node.js of Debian 12, although the build needs a newer one. */
const SUPPORTED_NODE = "^18.19 || >=20";
const BROWSER_SCRIPTS = "src/service/pages/*.js";

const root = fileURLToPath(new URL("src", import.meta.url));

/** A role imports only from the rows below its own. docs/contribute/architecture.md describes the roles. */
const roles = [
  ["main.ts"],
  ["commands/", "qnetd/"],
  ["service/"],
  ["peers/"],
  ["alerting/", "why/", "metrics/"],
  ["corosync/", "journal/", "net/"],
  ["runtime/"],
  ["api/", "config/"],
  ["state/"],
  ["groups.ts", "instant.ts", "text.ts"],
];

/** The same holds for the folders within a role. */
const stepsOfRoles = [
  [["state/health/", "state/history/"], ["state/quorum/"], ["state/verdict/", "state/ring/"], ["state/cmap/"]],
  [["alerting/delivery/"], ["alerting/formats/"], ["alerting/messages/"], ["alerting/rules/"]],
  [["why/text/"], ["why/incidents/"], ["why/causes/"], ["why/timeline/"], ["why/clocks/"]],
  [["commands/doctor/", "commands/help/", "commands/system-log/"], ["commands/cluster/"]],
];

/** The exporter proper is the last two rows, with the roles below them. It knows none of the parts that attach to it. */
const borderOfExporter = [
  ["service/exporter-command.ts"],
  ["service/parts/"],
  ["service/pages/"],
  ["peers/"],
  ["alerting/", "why/"],
  ["net/"],
  ["service/"],
  ["metrics/"],
];

/** Values in, values out: no files, no network, no timers. */
const pureParts = [
  "state/",
  "alerting/rules/",
  "alerting/messages/",
  "alerting/formats/",
  "why/",
  "commands/cluster/",
  "api/",
  "groups.ts",
  "instant.ts",
  "text.ts",
];

for (const name of readdirSync(root)) {
  const role = name.endsWith(".ts") ? name : `${name}/`;
  if (!["tsconfig.json", "README.md", "GLOSSARY.md"].includes(name) && !roles.flat().includes(role)) {
    throw new Error(`Add src/${role} to the roles in eslint.config.js`);
  }
}

const sources = readdirSync(root, { recursive: true }).filter((path) => /\.[jt]s$/.test(path));

/** Forbids each part to import from its own row and those above. A file belongs to the first part that contains it. */
function zonesOfRanking(rows) {
  const filesOf = (part) => sources.filter((path) => rows.flat().find((each) => path.startsWith(each)) === part);
  return rows.flatMap((row, index) =>
    row.flatMap((part) => {
      const others = rows
        .slice(0, index + 1)
        .flat()
        .filter((other) => other !== part);
      return others.map((other) => ({
        target: filesOf(part),
        from: other,
        message: `${part} cannot import ${other}, which is not below it.`,
      }));
    }),
  );
}

const zones = [
  ...[roles, borderOfExporter, ...stepsOfRoles].flatMap(zonesOfRanking),
  { target: pureParts, from: ".", except: pureParts, message: "A pure part can import only pure parts." },
  { target: ".", from: "..", except: ["src", "node_modules"], message: "It is not in src/." },
];

const inferredTypeAlias = {
  selector: "TSTypeAliasDeclaration TSTypeReference[typeName.name=ReturnType]",
  message: "Declare the type, so that a reader finds it.",
};

export default defineConfig(
  { ignores: ["dist/", "**/build/"] },
  js.configs.recommended,
  tseslint.configs.strictTypeChecked,
  tseslint.configs.stylisticTypeChecked,
  {
    languageOptions: { parserOptions: { projectService: true } },
    linterOptions: { reportUnusedDisableDirectives: "error" },
    rules: {
      "@typescript-eslint/consistent-type-imports": "error",
      "@typescript-eslint/switch-exhaustiveness-check": "error",
      // An annotation is there for the reader, also where the compiler could infer the type.
      "@typescript-eslint/no-unnecessary-type-annotations": "off",
      "@typescript-eslint/restrict-template-expressions": ["error", { allowNumber: true }],
      "@typescript-eslint/no-confusing-void-expression": ["error", { ignoreArrowShorthand: true }],
    },
  },
  {
    files: ["src/**/*.{js,ts}"],
    plugins: { "import-x": importX },
    settings: {
      "import-x/extensions": [".js", ".ts"],
      // The compiler accepts NAME.js for NAME.ts, and the rules skip an import that they cannot resolve.
      "import-x/resolver-next": [createNodeResolver({ extensionAlias: { ".js": [".ts", ".js"] } })],
    },
    rules: {
      "import-x/no-restricted-paths": ["error", { basePath: root, zones }],
      "import-x/no-cycle": ["error", { includeTypes: true, ignoreExternal: true }],
      "import-x/no-self-import": "error",
    },
  },
  {
    files: ["src/**/*.{js,ts}"],
    ignores: [BROWSER_SCRIPTS],
    plugins: { n },
    settings: { node: { version: SUPPORTED_NODE } },
    rules: {
      "n/no-unsupported-features/es-builtins": "error",
      "n/no-unsupported-features/es-syntax": "error",
      // Node.js has URL.canParse since 18.17, which the plugin does not know.
      "n/no-unsupported-features/node-builtins": ["error", { allowExperimental: true, ignores: ["URL.canParse"] }],
    },
  },
  {
    files: ["src/**/*.ts"],
    rules: {
      "@typescript-eslint/explicit-module-boundary-types": "error",
      // A value that may be missing would reach a person as the word "undefined".
      "@typescript-eslint/restrict-template-expressions": ["error", { allowNumber: true, allowNullish: false }],
      "no-restricted-syntax": ["error", inferredTypeAlias],
    },
  },
  { files: ["**/*.js"], extends: [tseslint.configs.disableTypeChecked] },
  { ignores: [BROWSER_SCRIPTS], languageOptions: { globals: globals.nodeBuiltin } },
  { files: [BROWSER_SCRIPTS], languageOptions: { globals: globals.browser } },
  {
    files: pureParts.map((part) => (part.endsWith("/") ? `src/${part}**/*.ts` : `src/${part}`)),
    rules: {
      "no-restricted-globals": ["error", "process", "setTimeout", "setInterval", "setImmediate", "fetch"],
      "no-restricted-syntax": [
        "error",
        inferredTypeAlias,
        // Unlike the rule no-restricted-imports, a selector also finds `import()`.
        {
          selector: "Literal.source:not([value=/^[.]/], [value='valibot'], [value='node:util'])",
          message: "A pure part can import no library except valibot and node:util.",
        },
      ],
    },
  },
  {
    // node:test's functions return promises that the runner awaits.
    files: ["test/**/*.ts"],
    rules: {
      "@typescript-eslint/no-floating-promises": [
        "error",
        {
          allowForKnownSafeCalls: [
            { from: "package", name: ["test", "describe", "it", "suite", "before", "after"], package: "node:test" },
          ],
        },
      ],
    },
  },
);
