// The linter guards the structure that docs/contribute/architecture.md describes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ESLint } from "eslint";

const eslint = new ESLint({
  // With CI=true, the parser would otherwise assume that it sees each file only once.
  overrideConfig: { languageOptions: { parserOptions: { disallowAutomaticSingleRunInference: true } } },
  ruleFilter: ({ ruleId }) => /^(import-x\/|n\/|no-restricted-|no-undef$)/.test(ruleId),
});

const refused = [
  {
    what: "an import from a higher layer",
    filePath: "src/state/ring/token.ts",
    code: 'import "../../metrics/section.ts";',
    message: /state\/ cannot import metrics\//,
  },
  {
    what: "such an import that is written with .js",
    filePath: "src/state/ring/token.ts",
    code: 'import "../../metrics/section.js";',
    message: /state\/ cannot import metrics\//,
  },
  {
    what: "an import from a higher-ranked folder of the same layer",
    filePath: "src/state/cmap/cluster-config.ts",
    code: 'import type {} from "../health/finding.ts";',
    message: /state\/cmap\/ cannot import state\/health\//,
  },
  {
    what: "an import of why in alerting",
    filePath: "src/alerting/rules/text.ts",
    code: 'await import("../../why/own-journal.ts");',
    message: /alerting\/ cannot import why\//,
  },
  ...["alerting/delivery/pager", "why/own-journal", "peers/reports", "service/pages/html", "service/parts/all"].map(
    (part) => ({
      what: `an import of ${part} in the exporter proper`,
      filePath: "src/service/http/routes.ts",
      code: `import type {} from "../../${part}.ts";`,
      message: /service\/ cannot import/,
    }),
  ),
  {
    what: "node:fs in a pure part",
    filePath: "src/alerting/rules/text.ts",
    code: 'import "node:fs";',
    message: /pure part can import no library/,
  },
  {
    what: "an import of an impure module in a pure one",
    filePath: "src/alerting/rules/text.ts",
    code: 'import "../../runtime/clock.ts";',
    message: /runtime\/clock\.ts.*only pure parts/,
  },
  {
    what: "a timer in a pure part",
    filePath: "src/state/ring/token.ts",
    code: "setTimeout(() => undefined);",
    message: /setTimeout/,
  },
  { what: "a cycle", filePath: "src/state/quorum/state.ts", code: 'import "./apply.ts";', message: /Dependency cycle/ },
  {
    what: "a dynamic import of node:fs in a pure part",
    filePath: "src/why/names.ts",
    code: 'await import("node:fs");',
    message: /pure part can import no library/,
  },
  {
    what: "an import from outside of src/",
    filePath: "src/service/web.ts",
    code: 'import "../../lab/until.ts";',
    message: /not in src/,
  },
  {
    what: "a cycle of types",
    filePath: "src/state/quorum/corosync-event.ts",
    code: 'export type { Change } from "./change.ts";',
    message: /Dependency cycle/,
  },
  {
    what: "a cycle through a dynamic import",
    filePath: "src/state/quorum/state.ts",
    code: 'await import("./apply.ts");',
    message: /Dependency cycle/,
  },
  {
    what: "a file that imports itself",
    filePath: "src/state/quorum/state.ts",
    code: 'import "./state.ts";',
    message: /imports itself/,
  },
  {
    what: "a method of arrays that Node.js 18 lacks",
    filePath: "src/why/names.ts",
    code: "export const sorted = (ids: readonly number[]) => ids.toSorted();",
    message: /tosorted.*until Node/,
  },
  {
    what: "such a method on a list that may be missing",
    filePath: "src/why/names.ts",
    code: "export const reversed = (ids?: readonly number[]) => ids?.toReversed();",
    message: /toreversed.*until Node/,
  },
  {
    what: "a function of a module that Node.js 18 lacks",
    filePath: "src/runtime/log.ts",
    code: 'export { styleText } from "node:util";',
    message: /styleText.*until Node/,
  },
  {
    what: "a global function that Node.js 18 lacks, in JavaScript",
    filePath: "src/service/http/bcrypt-worker.js",
    code: "process.loadEnvFile();",
    message: /loadEnvFile.*until Node/,
  },
  {
    what: "a global of Node.js in a script for the browser",
    filePath: "src/service/pages/page.js",
    code: "process.exit();",
    message: /'process' is not defined/,
  },
];

for (const { what, filePath, code, message } of refused) {
  test(`the linter refuses ${what}, inside a subfolder`, async () => {
    const [result] = await eslint.lintText(code, { filePath });
    assert.match(result?.messages.map((each) => each.message).join() ?? "", message);
  });
}
