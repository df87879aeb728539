// GET / and /events: the pages for people. They are rendered one at a time and in short steps, so that no number of open
// tabs delays an alert or a scrape.
import type { Express, Request, RequestHandler } from "express";
import type { StatusDocument } from "../api/status.ts";
import { isKnownChange } from "../quorum/change.ts";
import type { State } from "../quorum/state.ts";
import { renderEventsPage } from "../web/events.ts";
import { shownNodes } from "../web/nodes.ts";
import { renderStatusPage } from "../web/status-page.ts";
import { giveWay } from "../web/steps.ts";
import { ranges } from "../web/timeline.ts";
import { ownIncidents } from "../why/alone.ts";
import { type ChangeSource, queryOf, readEventId } from "./changes.ts";
import { HttpError } from "./http-error.ts";

export interface PageDeps extends ChangeSource {
  /** `--web.telemetry-path` */
  readonly telemetryPath: string;
  readonly status: () => StatusDocument;
  readonly state: () => State;
}

type Render = (request: Request) => string | Promise<string>;

const MAX_WAITING_PAGES = 32;
/** Explaining them is one step, which cannot be divided. */
const EVENTS_FOR_INCIDENTS = 500;

export function addPages(app: Express, deps: PageDeps): void {
  const inTurn = createQueue();
  app.get(
    "/",
    inTurn((request) => statusPage(request, deps)),
  );
  app.get(
    "/events",
    inTurn((request) => eventsPage(request, deps)),
  );
}

async function statusPage(request: Request, deps: PageDeps): Promise<string> {
  const rangeName = queryOf(request).get("range");
  // Read together, so that all parts of the page show the same moment.
  const status = deps.status();
  const state = deps.state();
  const events = [...deps.history()];
  await giveWay();
  const incidents = ownIncidents(
    state,
    events.slice(-EVENTS_FOR_INCIDENTS).filter(isKnownChange),
  );
  await giveWay();
  return renderStatusPage({
    status,
    events,
    incidents,
    range: ranges.find(({ name }) => name === rangeName),
    host: hostOf(request),
    telemetryPath: deps.telemetryPath,
  });
}

function eventsPage(request: Request, { status, history }: PageDeps): string {
  const beforeId =
    readEventId("before", queryOf(request).get("before")) ?? Infinity;
  return renderEventsPage(
    history().filter(({ id }) => id < beforeId),
    shownNodes(status(), hostOf(request)),
  );
}

/** Without the port, and without the brackets of an IPv6 address. */
function hostOf(request: Request): string {
  return (request.get("Host") ?? "").replace(/:\d+$|[[\]]/g, "").toLowerCase();
}

function createQueue(): (render: Render) => RequestHandler {
  let previous = Promise.resolve();
  let waiting = 0;
  return (render) => (request, response, next) => {
    if (waiting >= MAX_WAITING_PAGES) {
      throw new HttpError(503, "Too many pages are waiting, try again");
    }
    waiting += 1;
    previous = previous
      .then(async () => {
        await giveWay();
        // The browser may have given up in the meantime.
        if (request.socket.writable) response.send(await render(request));
      })
      .catch(next)
      .finally(() => (waiting -= 1));
  };
}
