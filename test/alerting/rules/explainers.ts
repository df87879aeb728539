import type { CauseExplainer } from "../../../src/alerting/rules/explainer.ts";

/** As on a node whose journal is empty. */
export const knowsNoCause: CauseExplainer = { whyMissing: () => [], whyReset: () => [] };
