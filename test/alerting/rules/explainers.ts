import type { Explainer } from "../../../src/alerting/rules/explainer.ts";

/** As on a node whose journal is empty. */
export const knowsNoCause: Explainer = {
  whyMissing: () => [],
  whyReset: () => [],
};
