// The routes of the exporter proper: readiness, metrics and the API.
import type { Express } from "express";
import type { ReceiverReport } from "../../api/messages.ts";
import type { StatusDocument } from "../../api/status.ts";
import type { State } from "../../state/quorum/state.ts";
import { nodeIdentity } from "../identity.ts";
import { type AppOptions, sendMetrics, sendText } from "./app.ts";
import { type EventFeed, listEvents, queryOf, streamEvents } from "./events.ts";

export interface RouteDeps extends EventFeed {
  /** The value of `--web.telemetry-path`. */
  readonly telemetryPath: string;
  readonly state: () => State;
  readonly status: () => StatusDocument;
  /** Renders the metrics in Prometheus' text format. */
  readonly metrics: () => Promise<string>;
  readonly onScrape?: () => void;
  readonly isReady: () => boolean;
  /**
   * Returns the notifications that were sent, or are about to be sent, to each receiver. Peers read them as part of the
   * status, which also lets them verify that they reached the right node.
   */
  readonly reports?: () => readonly ReceiverReport[];
}

export function addRoutes(app: Express, { web }: AppOptions, deps: RouteDeps): void {
  const { telemetryPath } = deps;
  app.get("/-/ready", (_request, response) => {
    if (deps.isReady()) sendText(response, 200, "votequorum-exporter is ready.");
    else sendText(response, 503, "corosync has not answered yet.");
  });
  app.get(telemetryPath, async (request, response) => {
    sendMetrics(request, response, await deps.metrics());
    // Somebody who tries the port with curl must not make the node look scraped.
    if (request.get("X-Prometheus-Scrape-Timeout-Seconds") !== undefined) deps.onScrape?.();
  });
  app.get("/api/v1/status", (request, response) => {
    const isForPeer = queryOf(request).get("view") === "messages";
    const status = isForPeer ? nodeIdentity(deps.state()) : deps.status();
    response.json({ ...status, messages: deps.reports?.() });
  });
  app.get("/api/v1/events", listEvents(deps));
  app.get("/api/v1/events/stream", streamEvents(deps, web));
}
