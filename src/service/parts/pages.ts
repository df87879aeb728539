// Attaches the pages for people. The code that renders them is loaded with the first request for one.
import type { Guard } from "../guard.ts";
import { HttpError } from "../http/http-error.ts";
import { addDocsAndAssetRoutes } from "../http/runbooks.ts";
import type { ExporterView, Part } from "../part.ts";
import type { OnDemand } from "./on-demand.ts";
import type * as PageRoutes from "./page-routes.ts";

interface PagesDeps {
  readonly pageRoutes: OnDemand<typeof PageRoutes>;
  readonly telemetryPath: string;
  readonly loadWhy: () => Promise<void>;
}

export function createPagesPart(exporter: ExporterView, guard: Guard, deps: PagesDeps): Part {
  const { pageRoutes, telemetryPath, loadWhy } = deps;
  let handlers: PageRoutes.PageHandlers | undefined;

  async function loadHandlers(): Promise<PageRoutes.PageHandlers> {
    const { createPageHandlers } = await pageRoutes.load();
    await loadWhy();
    return (handlers ??= createPageHandlers({ ...exporter, telemetryPath }));
  }

  return {
    guard,
    addRoutes(app) {
      for (const path of ["/", "/events"] as const) {
        app.get(path, async (request, response) => {
          try {
            await (handlers ?? (await loadHandlers()))[path](request, response);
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
