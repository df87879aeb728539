// `test-alert`: asks the running exporter to test every receiver, with its own configuration, user and network.
import * as v from "valibot";
import type { ConfigReport } from "../api/config.ts";
import { type TestResult, testResultSchema } from "../api/test-alert.ts";
import { ask, controlTarget } from "../peers/ask.ts";
import { failureText } from "../peers/failure.ts";
import { flagTable } from "../config/flags/flag-table.ts";
import { askConfig, cannotLoad, NOT_RELOADED } from "./service-config.ts";
import { paragraph } from "./help/layout.ts";
import type { Severity } from "../state/health/finding.ts";
import type { Command } from "../runtime/command.ts";

/** The command waits longer than the exporter waits for a mail server. */
const TIMEOUT_MS = 30_000;

interface TestVerdict {
  readonly isOk: boolean;
  readonly text: string;
}

export const command: Command<"test-alert"> = {
  flags: flagTable["test-alert"],
  async run(line, { env, print }) {
    const { severity } = line.flags;
    const config = await askConfig(env);
    const { value: results, failure } = await ask(controlTarget(env), {
      method: "POST",
      path: `/-/test-alert?severity=${severity}`,
      schema: v.array(testResultSchema),
      // The test of an Alertmanager takes two requests.
      timeoutMs: TIMEOUT_MS + 2 * (config?.timeoutMs ?? 0),
    });
    const verdicts = failure
      ? [
          {
            isOk: false,
            text: `Cannot query the exporter: ${failureText(failure)}`,
          },
        ]
      : verdictsOf(results, severity, config);
    for (const text of config ? warningsOf(config) : [])
      paragraph("WARN  ", text).forEach(print);
    for (const { isOk, text } of verdicts) {
      paragraph(isOk ? "ok    " : "FAIL  ", text).forEach(print);
    }
    return verdicts.every(({ isOk }) => isOk) ? 0 : 1;
  },
};

function warningsOf({
  error,
  needsReload,
  warnings,
}: ConfigReport): readonly string[] {
  return [
    ...(error === undefined ? [] : [cannotLoad(error)]),
    ...(needsReload ? [NOT_RELOADED] : []),
    ...warnings,
  ];
}

function verdictsOf(
  results: readonly TestResult[],
  wanted: Severity,
  config: ConfigReport | undefined,
): readonly TestVerdict[] {
  if (results.length > 0)
    return results.map((result) => verdictOf(result, wanted));
  const isExplained =
    config !== undefined && (config.error !== undefined || config.needsReload);
  const text = isExplained
    ? "This node notifies nobody until its configuration is loaded."
    : "This node notifies nobody: add a receiver to /etc/votequorum-exporter/config.yml, and reload.";
  return [{ isOk: false, text }];
}

function verdictOf(
  { url, kind, severity, error }: TestResult,
  wanted: Severity,
): TestVerdict {
  const receiver = kind === "alertmanager" ? url : `${kind} ${url}`;
  if (error !== undefined)
    return { isOk: false, text: `${receiver}: ${error}` };
  if (severity !== wanted) {
    const text = `${receiver} got severity ${severity}, because the running exporter is older than 0.2.0: restart it.`;
    return { isOk: false, text };
  }
  const what = kind === "heartbeat" ? "the request" : "the test alert";
  return { isOk: true, text: `${receiver} accepted ${what}` };
}
