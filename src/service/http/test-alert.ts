// POST /-/test-alert?severity=critical and GET /-/silences?severity=critical. The first can page somebody, and the second
// uses the logins of the Alertmanagers, so they belong on the control socket only.
import type { Express, Request } from "express";
import type { SilenceReport } from "../../api/silences.ts";
import type { TestResult } from "../../api/test-alert.ts";
import { severities, type Severity } from "../../state/health/finding.ts";
import type { AppOptions } from "./app.ts";
import { HttpError } from "./http-error.ts";

export function addTestAlertRoute(
  app: Express,
  { isControl }: Pick<AppOptions, "isControl">,
  test: (severity: Severity) => Promise<readonly TestResult[]>,
): void {
  if (!isControl) return;
  app.post("/-/test-alert", async (request, response) => {
    const severity = severityOf(request) ?? "info";
    // Disable the idle timeout for this request, because a mail server can take longer than that to respond. The test of
    // each receiver has its own timeout.
    request.setTimeout(0);
    response.json(await test(severity));
  });
}

export function addSilencesRoute(
  app: Express,
  { isControl }: Pick<AppOptions, "isControl">,
  silences: (testSeverity: Severity | undefined) => Promise<readonly SilenceReport[]>,
): void {
  if (!isControl) return;
  app.get("/-/silences", async (request, response) => {
    const severity = severityOf(request);
    // The timeout of an Alertmanager can be longer than the idle timeout.
    request.setTimeout(0);
    response.json(await silences(severity));
  });
}

function severityOf(request: Request): Severity | undefined {
  const wanted = new URL(request.url, "http://localhost").searchParams.get("severity");
  if (wanted === null) return undefined;
  const severity = severities.find((each) => each === wanted);
  if (severity === undefined) throw new HttpError(400, `severity: expected ${severities.join(", ")}`);
  return severity;
}
