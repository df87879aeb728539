// POST /-/reload and GET /-/config. Their answers can name files, so they belong on the control socket only.
import type { Express } from "express";
import type { ConfigReport } from "../../api/config.ts";
import { clientFileWarnings, DEFAULT_CLIENT_FILE } from "../../config/client/client-file.ts";
import type { Reloader } from "../reload.ts";
import type { AppOptions } from "./app.ts";
import { type FileCheck, warnIfStuck } from "./file-warnings.ts";

export function addReloadRoutes(
  app: Express,
  { isControl }: Pick<AppOptions, "isControl">,
  { reload, check }: Reloader,
  checkWebConfig: FileCheck,
): void {
  if (!isControl) return;
  const checkClientFile = warnIfStuck(DEFAULT_CLIENT_FILE, async () => ({ warnings: await clientFileWarnings() }));

  /** The web config and the client file need no reload, but whoever asks has to hear if they cannot be used. */
  async function withOtherFiles(reading: Promise<ConfigReport>): Promise<ConfigReport> {
    const [report, ofWeb, ofClient] = await Promise.all([reading, checkWebConfig(), checkClientFile()]);
    const warnings = [...report.warnings, ...ofWeb.warnings, ...ofClient.warnings];
    return { ...report, warnings, ...(ofWeb.isRefused === true && { isWebConfigRefused: true }) };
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
