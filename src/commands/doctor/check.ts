/** A warning does not fail `doctor`, because the cluster works, and may be set up like that on purpose. */
export type CheckOutcome = "passed" | "warning" | "failed";

export interface CheckResult {
  /** An identifier of the check, such as "node-list". */
  readonly code: string;
  readonly outcome: CheckOutcome;
  /** What was found, then how to look, or what to do about the exporter or the host. */
  readonly text: string;
}

export function passed(code: string, text: string): CheckResult {
  return { code, outcome: "passed", text };
}

export function warning(code: string, text: string): CheckResult {
  return { code, outcome: "warning", text };
}

export function failed(code: string, text: string): CheckResult {
  return { code, outcome: "failed", text };
}

export function failedCodes(checks: readonly CheckResult[]): readonly string[] {
  return checks.filter(({ outcome }) => outcome === "failed").map(({ code }) => code);
}
