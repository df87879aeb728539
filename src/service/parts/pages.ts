// Attaches the pages for people.
import type { Guard } from "../guard.ts";
import { HttpError } from "../http/http-error.ts";
import { loadDocsAndAssetRoutes } from "../http/runbooks.ts";
import type { ExporterView, Part } from "../part.ts";
import { createPageHandlers } from "./page-routes.ts";

export function createPagesPart(exporter: ExporterView, guard: Guard): Part {
  const handlers = createPageHandlers(exporter);
  const addDocsAndAssetRoutes = loadDocsAndAssetRoutes();
  return {
    guard,
    addRoutes(app) {
      for (const [path, handle] of Object.entries(handlers)) {
        app.get(path, async (request, response) => {
          try {
            await handle(request, response);
          } catch (error) {
            if (error instanceof HttpError) throw error;
            guard.report(error);
            throw new HttpError(500, "Internal error, see the log");
          }
        });
      }
      addDocsAndAssetRoutes(app);
    },
  };
}
