// The warnings of `doctor` and `test-alert` about silences. The service asks its Alertmanagers, because only it has
// their logins.
import * as v from "valibot";
import type { ConfigReport } from "../api/config.ts";
import { type Silence, type SilenceReport, silenceReportSchema } from "../api/silences.ts";
import type { Environment } from "../config/flags/command-line.ts";
import { controlSocketTarget, queryExporter } from "../peers/ask.ts";
import type { Severity } from "../state/health/finding.ts";
import { dateText } from "../text.ts";

/** The command waits this much longer than the service waits for an Alertmanager. */
const EXTRA_TIMEOUT_MS = 3_000;

/**
 * There are none if the service cannot be asked, or is older than 0.18.0.
 * @param severity of the alert whose silences are wanted
 */
export async function fetchSilenceWarnings(
  env: Environment,
  severity: Severity,
  config: ConfigReport | undefined,
): Promise<readonly string[]> {
  const { value: reports = [] } = await queryExporter(controlSocketTarget(env), {
    path: `/-/silences?severity=${severity}`,
    schema: v.array(silenceReportSchema),
    timeoutMs: EXTRA_TIMEOUT_MS + (config?.timeoutMs ?? 0),
  });
  return reports.flatMap(silenceWarnings);
}

function silenceWarnings({ url, silences, count, error }: SilenceReport): readonly string[] {
  const title = `Alertmanager ${url}`;
  if (error !== undefined) return [`${title}: cannot read its silences, so look for them there: ${error}`];
  const summary = `${title} has ${count} such silences. "amtool silence query" lists them all.`;
  return [...silences.map((each) => `${title} ${silenceText(each)}`), ...(count > silences.length ? [summary] : [])];
}

function silenceText({ id, matchers, comment, endsAt }: Silence): string {
  const end = dateText(Date.parse(endsAt));
  return `silences the alerts with ${matchers} until ${end} UTC, with the comment ${JSON.stringify(comment)}. Once that no longer applies, expire the silence ${id}.`;
}
