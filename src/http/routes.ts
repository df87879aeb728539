// The routes of the exporter.
import type { Express } from "express";
import type { TestResult } from "../notify/pager.ts";
import { type AppOptions, METRICS_TYPE, sendText } from "./app.ts";
import { type ChangeSource, listChanges, streamChanges } from "./changes.ts";
import { addRunbooks } from "./runbooks.ts";
import type { StatusDocument } from "../api/status.ts";
import { isKnownChange } from "../quorum/change.ts";
import type { State } from "../quorum/state.ts";
import { renderPage } from "../web/status-page.ts";

export interface RouteDeps extends ChangeSource {
  /** `--web.telemetry-path` */
  readonly telemetryPath: string;
  /** In Prometheus' text format. */
  readonly metrics: () => Promise<string>;
  readonly status: () => StatusDocument;
  readonly state?: () => State;
  readonly isReady: () => boolean;
  /** Sends a test alert to each Alertmanager. */
  readonly testAlert: () => Promise<readonly TestResult[]>;
}

export function addRoutes(
  app: Express,
  { web, isControl }: AppOptions,
  deps: RouteDeps,
): void {
  const { telemetryPath } = deps;
  app.get("/-/ready", (_request, response) => {
    if (deps.isReady())
      sendText(response, 200, "votequorum-exporter is ready.");
    else sendText(response, 503, "corosync has not answered yet.");
  });
  app.get(telemetryPath, async (_request, response) => {
    const metrics = await deps.metrics();
    response.set("Content-Type", METRICS_TYPE).end(metrics);
  });
  app.get("/api/v1/status", (_request, response) => {
    response.json(deps.status());
  });
  app.get("/api/v1/events", listChanges(deps));
  app.get("/api/v1/events/stream", streamChanges(deps, web));
  app.get("/", (_request, response) => {
    response.send(
      renderPage(
        deps.status(),
        deps.history().filter(isKnownChange),
        telemetryPath,
      ),
    );
  });
  addRunbooks(app);
  if (isControl) {
    app.post("/-/test-alert", async (_request, response) => {
      response.json(await deps.testAlert());
    });
  }
}
