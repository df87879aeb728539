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
  app.post("/-/reload", async (_request, response) => {
    response.json(await reload());
  });
  app.get("/-/config", async (_request, response) => {
    response.json(await check());
  });
}
