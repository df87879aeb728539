// POST /-/reload. Its answer can name files, so it belongs on the control socket only.
import type { Express } from "express";
import type { Reloader } from "../reload.ts";
import type { AppOptions } from "./app.ts";

export function addReload(
  app: Express,
  { isControl }: Pick<AppOptions, "isControl">,
  reload: Reloader["reload"],
): void {
  if (!isControl) return;
  app.post("/-/reload", async (_request, response) => {
    response.json({ error: await reload() });
  });
}
