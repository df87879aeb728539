// The linter guards the structure that docs/contribute/architecture.md describes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ESLint } from "eslint";

// These rules need no types, which would take half a minute to load.
const eslint = new ESLint({
  overrideConfig: { languageOptions: { parserOptions: { projectService: false } } },
  ruleFilter: ({ ruleId }) => /^(project\/|no-restricted-globals)/.test(ruleId),
});

const refused = [
  {
    what: "an import from a higher layer",
    filePath: "src/state/ring/token.ts",
    code: 'import "../../metrics/section.ts";',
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
    message: /is pure, and cannot import node:fs/,
  },
  {
    what: "an import of an impure module in a pure one",
    filePath: "src/alerting/rules/text.ts",
    code: 'import "../../runtime/clock.ts";',
    message: /is pure, and runtime\/clock\.ts is not/,
  },
  {
    what: "a timer in a pure part",
    filePath: "src/state/ring/token.ts",
    code: "setTimeout(() => undefined);",
    message: /setTimeout/,
  },
  { what: "a cycle", filePath: "src/state/quorum/state.ts", code: 'import "./apply.ts";', message: /Import cycle/ },
];

for (const { what, filePath, code, message } of refused) {
  test(`the linter refuses ${what}, inside a subfolder`, async () => {
    const [result] = await eslint.lintText(code, { filePath });
    assert.match(result?.messages.map((each) => each.message).join() ?? "", message);
  });
}
