// Strict types, and the borders between the parts of src/.
import { readdirSync } from "node:fs";
import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import tseslint from "typescript-eslint";
import { noImportCycles } from "./scripts/no-import-cycles.js";

/** A part imports only from the rows below its own, so there are no cycles. docs/architecture.md describes the parts. */
const layers = [
  ["main.ts"],
  ["exporter-command.ts", "qnetd/"],
  ["exporter.ts", "service.ts", "commands/"],
  ["http/", "doctor/", "help/", "syslog/", "systemd.ts"],
  ["notify/", "peers/", "web/", "metrics/", "status-document.ts"],
  ["formats/"],
  ["messages/"],
  ["alerting/", "net/", "journal/", "corosync/", "store.ts"],
  ["why/", "cluster/", "log.ts", "subprocess.ts"],
  ["api/", "config/", "clock.ts"],
  ["health/"],
  ["quorum/"],
  ["ring/"],
  ["cmap/"],
  ["groups.ts", "instant.ts", "text.ts", "background.ts"],
];

/** Values in, values out: no files, no network, no timers. */
const pureParts = [
  "formats/",
  "messages/",
  "alerting/",
  "why/",
  "cluster/",
  "api/",
  "health/",
  "quorum/",
  "ring/",
  "cmap/",
  "instant.ts",
  "groups.ts",
  "text.ts",
];

for (const name of readdirSync(new URL("src", import.meta.url))) {
  const part = name.endsWith(".ts") ? name : `${name}/`;
  if (name !== "tsconfig.json" && !layers.flat().includes(part)) {
    throw new Error(`Add src/${part} to the layers in eslint.config.js`);
  }
}

function borders(part, below) {
  const isFolder = part.endsWith("/");
  const isPure = pureParts.includes(part);
  const allowed = below.filter((each) => !isPure || pureParts.includes(each));
  const toOtherPart = isFolder ? "\\.\\./" : "\\./";
  const upward = {
    regex: `^${toOtherPart}(?!${[...allowed, "$"].join("|")})`,
    message: `${part} may only import ${allowed.join(", ") || "libraries"}.`,
  };
  const impure = {
    regex: "^(?!\\.|valibot$|node:util$)",
    message: `${part} is pure.`,
  };
  return {
    files: [isFolder ? `src/${part}*.ts` : `src/${part}`],
    rules: {
      "no-restricted-imports": [
        "error",
        { patterns: isPure ? [upward, impure] : [upward] },
      ],
      "no-restricted-globals": isPure
        ? ["error", "process", "setTimeout", "setInterval", "fetch"]
        : "off",
    },
  };
}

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
      "@typescript-eslint/switch-exhaustiveness-check": [
        "error",
        { considerDefaultExhaustiveForUnions: true },
      ],
      "@typescript-eslint/restrict-template-expressions": [
        "error",
        { allowNumber: true },
      ],
      "@typescript-eslint/no-confusing-void-expression": [
        "error",
        { ignoreArrowShorthand: true },
      ],
    },
  },
  {
    files: ["src/**/*.ts"],
    plugins: { project: { rules: { "no-import-cycles": noImportCycles } } },
    rules: {
      "project/no-import-cycles": "error",
      "@typescript-eslint/explicit-module-boundary-types": "error",
      "no-restricted-syntax": [
        "error",
        {
          selector:
            "TSTypeAliasDeclaration TSTypeReference[typeName.name=ReturnType]",
          message: "Declare the type, so that a reader finds it.",
        },
        {
          selector:
            "MemberExpression[property.name=/^to(Sorted|Reversed|Spliced)$/]",
          message: "Node.js 18 lacks it, which Debian 12 has.",
        },
      ],
    },
  },
  {
    files: ["demo/*.js", "scripts/*.js"],
    extends: [tseslint.configs.disableTypeChecked],
  },
  layers.flatMap((parts, index) =>
    parts.map((part) => borders(part, layers.slice(index + 1).flat())),
  ),
  {
    // node:test's functions return promises that the runner awaits.
    files: ["test/**/*.ts"],
    rules: {
      "@typescript-eslint/no-floating-promises": [
        "error",
        {
          allowForKnownSafeCalls: [
            {
              from: "package",
              name: ["test", "describe", "it", "suite", "before", "after"],
              package: "node:test",
            },
          ],
        },
      ],
    },
  },
);
