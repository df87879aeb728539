// POST /-/reload and GET /-/config. Their answers can name files, so they belong on the control socket only.
import type { Express } from "express";
import type { ConfigReport } from "../../api/config.ts";
import { clientFileWarnings } from "../../config/client/client-file.ts";
import { resultWithin } from "../../runtime/background.ts";
import type { Reloader } from "../reload.ts";
import type { AppOptions } from "./app.ts";

/** A client file that hangs must not hold up the report about the receivers. */
const CLIENT_FILE_TIMEOUT_MS = 6_000;

export function addReloadRoutes(
  app: Express,
  { isControl }: Pick<AppOptions, "isControl">,
  { reload, check }: Reloader,
  webWarnings: () => Promise<readonly string[]>,
): void {
  if (!isControl) return;

  /** The web config and the client file need no reload, but whoever asks has to hear if they cannot be used. */
  async function withOtherFiles(reading: Promise<ConfigReport>): Promise<ConfigReport> {
    const checkingClient = resultWithin(CLIENT_FILE_TIMEOUT_MS, clientFileWarnings(), []);
    const [report, ofWeb, ofClient] = await Promise.all([reading, webWarnings(), checkingClient]);
    return { ...report, warnings: [...report.warnings, ...ofWeb, ...ofClient] };
  }

  app.post("/-/reload", async (request, response) => {
    // On a busy host a reload can outlast the idle timeout, and the caller has to learn its result.
    request.setTimeout(0);
    response.json(await withOtherFiles(reload()));
  });
  app.get("/-/config", async (_request, response) => {
    response.json(await withOtherFiles(check()));
  });
}
