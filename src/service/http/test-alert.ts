// POST /-/test-alert?severity=critical. It can page somebody, so it belongs on the control socket only.
import type { Express } from "express";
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
    const { searchParams } = new URL(request.url, "http://localhost");
    const wanted = searchParams.get("severity") ?? "info";
    const severity = severities.find((each) => each === wanted);
    if (severity === undefined) {
      throw new HttpError(400, `severity: expected ${severities.join(", ")}`);
    }
    // Disable the idle timeout for this request, because a mail server can take longer than that to respond. The test of
    // each receiver has its own timeout.
    request.setTimeout(0);
    response.json(await test(severity));
  });
}
