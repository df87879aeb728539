// POST /-/reload and GET /-/config. Their answers can name files, so they belong on the control socket only.
import type { Express } from "express";
import type { Reloader } from "../reload.ts";
import type { AppOptions } from "./app.ts";

export function addReloadRoutes(
  app: Express,
  { isControl }: Pick<AppOptions, "isControl">,
  { reload, check }: Reloader,
): void {
  if (!isControl) return;
  app.post("/-/reload", async (request, response) => {
    // On a busy host a reload can outlast the idle timeout, and the caller has to learn its result.
    request.setTimeout(0);
    response.json(await reload());
  });
  app.get("/-/config", async (_request, response) => {
    response.json(await check());
  });
}
