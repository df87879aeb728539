// Strict types, and the borders between the parts of src/.
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import tseslint from "typescript-eslint";
import { importBorders } from "./scripts/import-borders.js";
import { noImportCycles } from "./scripts/no-import-cycles.js";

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

const projectRules = {
  "no-import-cycles": noImportCycles,
  "import-borders": importBorders({
    root,
    rankings: [roles, borderOfExporter, ...stepsOfRoles],
    pureParts,
    pureLibraries: ["valibot", "node:util"],
  }),
};

export default defineConfig(
  { ignores: ["dist/", "**/build/", "src/**/*.js", "test/**/*.js", "*.js"] },
  js.configs.recommended,
  tseslint.configs.strictTypeChecked,
  tseslint.configs.stylisticTypeChecked,
  {
    languageOptions: { parserOptions: { projectService: true } },
    linterOptions: { reportUnusedDisableDirectives: "error" },
    rules: {
      "@typescript-eslint/consistent-type-imports": "error",
      "@typescript-eslint/switch-exhaustiveness-check": "error",
      "@typescript-eslint/restrict-template-expressions": ["error", { allowNumber: true }],
      "@typescript-eslint/no-confusing-void-expression": ["error", { ignoreArrowShorthand: true }],
    },
  },
  {
    files: ["src/**/*.ts"],
    plugins: { project: { rules: projectRules } },
    rules: {
      "project/import-borders": "error",
      "project/no-import-cycles": "error",
      "@typescript-eslint/explicit-module-boundary-types": "error",
      // A value that may be missing would reach a person as the word "undefined".
      "@typescript-eslint/restrict-template-expressions": ["error", { allowNumber: true, allowNullish: false }],
      "no-restricted-syntax": [
        "error",
        {
          selector: "TSTypeAliasDeclaration TSTypeReference[typeName.name=ReturnType]",
          message: "Declare the type, so that a reader finds it.",
        },
        {
          selector: "MemberExpression[property.name=/^to(Sorted|Reversed|Spliced)$/]",
          message: "Node.js 18 lacks it, which Debian 12 has.",
        },
      ],
    },
  },
  { files: ["demo/*.js", "scripts/*.js"], extends: [tseslint.configs.disableTypeChecked] },
  {
    files: pureParts.map((part) => (part.endsWith("/") ? `src/${part}**/*.ts` : `src/${part}`)),
    rules: { "no-restricted-globals": ["error", ...["process", "setTimeout", "setInterval", "fetch"]] },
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
