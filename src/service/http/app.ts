// What all HTTP services of this program have in common: headers, login, rate limit, health check and errors.
import type { RequestListener } from "node:http";
import { gzipSync } from "node:zlib";
import express, { type Express, type Request, type Response } from "express";
import type { WebConfig } from "../../config/web/web-config.ts";
import { bugFields } from "../../runtime/log.ts";
import { basicAuth, rateLimit } from "./auth.ts";
import { HttpError, type Warn } from "./http-error.ts";

export interface AppOptions {
  readonly web: () => WebConfig;
  /** Whether the app serves the control socket, to which only root and the service's user can connect. */
  readonly isControl: boolean;
}

/** Adds routes to an app that already has the health check. */
export type AddRoutes = (app: Express, options: AppOptions) => void;

/** This content type is required by Prometheus 3. */
const METRICS_CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";
/** The scrape of a small cluster is shorter, and is not worth the processor time of compressing it. */
const MIN_COMPRESSED_LENGTH = 32 * 1024;

/** The web config can override these headers. */
const securityHeaders = {
  "Cache-Control": "no-store",
  "Content-Security-Policy":
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  "Cross-Origin-Resource-Policy": "same-origin",
  "Referrer-Policy": "no-referrer",
  "X-Content-Type-Options": "nosniff",
};

export function createApp(options: AppOptions, warn: Warn, addRoutes: AddRoutes): RequestListener {
  const { web } = options;
  const app = express();
  app.disable("x-powered-by").disable("etag").enable("strict routing");
  app.use((_request, response, next) => {
    response.set({ ...securityHeaders, ...web().headers });
    next();
  });
  // The health check works without login, because probes have no password.
  app.get("/-/healthy", (_request, response) => {
    sendText(response, 200, "votequorum-exporter is healthy.");
  });
  app.use(rateLimit(web), basicAuth(web, warn));
  addRoutes(app, options);

  return (request, response) => {
    // Refuse an invalid URL here, because Express would parse it with a function that prints a warning to standard error.
    if (!URL.canParse(request.url ?? "", "http://localhost")) {
      response.writeHead(400).end("Bad request\n");
      return;
    }
    // Express' own final handler would print errors to standard error.
    app(request as Request, response as Response, (error: unknown) => {
      sendError(response as Response, error, warn);
    });
  };
}

export function sendText(response: Response, status: number, text: string): void {
  response.status(status).type("text").send(`${text}\n`);
}

/** Compresses in this thread, because a stuck disk or name server can occupy all threads of the pool. */
export function sendMetrics(request: Request, response: Response, metrics: string): void {
  response.set({ "Content-Type": METRICS_CONTENT_TYPE, Vary: "Accept-Encoding" });
  const isCompressed = metrics.length >= MIN_COMPRESSED_LENGTH && request.acceptsEncodings("gzip") === "gzip";
  if (isCompressed) response.set("Content-Encoding", "gzip").end(gzipSync(metrics));
  else response.end(metrics);
}

/** @param error undefined if no route matched */
function sendError(response: Response, error: unknown, warn: Warn): void {
  if (response.headersSent) {
    // The response has already begun, so destroy the connection. Otherwise the truncated body could look complete.
    response.destroy();
  } else if (!error) {
    sendText(response, 404, "Not found");
  } else if (error instanceof HttpError) {
    sendText(response, error.status, error.message);
  } else {
    warn(bugFields(error), "HTTP request failed");
    sendText(response, 500, "Internal error, see the log");
  }
}
