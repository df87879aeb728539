// GET / and /events: the pages for people. They are rendered one at a time and in short steps, so that an alert or a
// scrape never waits for a whole page, however many tabs are open.
import type { Request, Response } from "express";
import { renderEventsPage } from "../pages/events.ts";
import type { Html } from "../pages/html.ts";
import { findPageIncidents } from "../pages/incidents.ts";
import { shownNodes } from "../pages/nodes.ts";
import { renderStatusPage } from "../pages/status-page.ts";
import { yieldToEventLoop } from "../pages/steps.ts";
import { type TimelineRange, timelineRanges, renderTimeline } from "../pages/timeline.ts";
import type { ExplainedIncident } from "../../why/text/text.ts";
import { queryOf, readEventId } from "../http/events.ts";
import { HttpError } from "../http/http-error.ts";
import type { ExporterView } from "../part.ts";

type PageDeps = Pick<ExporterView, "events" | "state" | "status" | "telemetryPath">;

type PageHandler = (request: Request, response: Response) => Promise<void>;
type PageHandlers = Readonly<Record<"/" | "/events", PageHandler>>;

type RenderPage = (request: Request) => string | Promise<string>;

/** The parts of the status page that are slow to compute. They are cached for all clients until the state changes. */
interface CachedPageParts {
  readonly key: string;
  readonly incidents: readonly ExplainedIncident[];
  readonly timelines: Map<TimelineRange | undefined, Html>;
}

const MAX_WAITING_PAGES = 32;
/** The cache expires after this long even without new events, so that the timeline keeps advancing. */
const PAGE_CACHE_TTL_MS = 10_000;

export function createPageHandlers(deps: PageDeps): PageHandlers {
  const inTurn = createRenderQueue();
  return { "/": inTurn(createStatusPage(deps)), "/events": inTurn((request) => eventsPage(request, deps)) };
}

function createStatusPage(deps: PageDeps): RenderPage {
  let shared: CachedPageParts | undefined;
  return async (request) => {
    // Read status and events in one tick, so that all parts of the page show the same moment.
    const status = deps.status();
    const state = deps.state();
    const events = [...deps.events()];
    const nodes = shownNodes(status, hostOf(request));
    const rangeName = queryOf(request).get("range");
    const range = timelineRanges.find(({ name }) => name === rangeName);

    const interval = Math.floor(Date.parse(status.time) / PAGE_CACHE_TTL_MS);
    const key = [events.at(-1)?.id, status.summary, interval].join();
    if (shared?.key !== key) {
      shared = { key, incidents: await findPageIncidents(state, events), timelines: new Map() };
    }
    const { incidents, timelines } = shared;
    const timeline = timelines.get(range) ?? (await renderTimeline(status, nodes, events, range));
    timelines.set(range, timeline);
    const { telemetryPath } = deps;
    return renderStatusPage({ status, nodes, events, incidents, timeline, telemetryPath });
  };
}

function eventsPage(request: Request, { status, events }: PageDeps): string {
  const beforeId = readEventId("before", queryOf(request).get("before")) ?? Infinity;
  return renderEventsPage(
    events().filter(({ id }) => id < beforeId),
    shownNodes(status(), hostOf(request)),
  );
}

/** The host of the request, without the port and without the brackets of an IPv6 address. */
function hostOf(request: Request): string {
  return (request.get("Host") ?? "").replace(/:\d+$|[[\]]/g, "").toLowerCase();
}

function createRenderQueue(): (render: RenderPage) => PageHandler {
  let previous = Promise.resolve();
  let waiting = 0;
  return (render) => async (request, response) => {
    if (waiting >= MAX_WAITING_PAGES) throw new HttpError(503, "Too many pages are waiting, try again");
    waiting += 1;
    const rendered = previous.then(async () => {
      await yieldToEventLoop();
      // Skip rendering if the browser disconnected while its request was queued.
      if (request.socket.writable) response.send(await render(request));
    });
    previous = rendered.catch(() => undefined).finally(() => (waiting -= 1));
    await rendered;
  };
}
