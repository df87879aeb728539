// GET /api/v1/events lists the events in the journal, and /api/v1/events/stream pushes new ones as they happen.
import type { Request, RequestHandler, Response } from "express";
import { defaultEventKinds } from "../../api/events.ts";
import type { WebConfig } from "../../config/web/web-config.ts";
import { changeKinds, isChangeKind } from "../../state/quorum/change.ts";
import type { RecordedEvent } from "../../state/quorum/recorded-event.ts";
import { HttpError } from "./http-error.ts";

export interface EventFeed {
  /** Returns the journal's events, oldest first, including unknown kinds that a newer exporter version wrote. */
  readonly events: () => readonly RecordedEvent[];
  /** Returns a function that unsubscribes. */
  readonly subscribe: (listener: (events: readonly RecordedEvent[]) => void) => () => void;
}

type EventFilter = (event: RecordedEvent) => boolean;

const QUERY_PARAMETERS = ["since", "until", "before", "kind", "limit"];
const DEFAULT_LIMIT = 100;
const MAX_LIMIT = 1000;
/** A later time is written with a leading "+", and would sort before all others. */
const LATEST_TIME_MS = Date.parse("9999-12-31T23:59:59.999Z");

/** Lists events, newest first. */
export function listEvents({ events }: EventFeed): RequestHandler {
  return (request, response) => {
    const query = queryOf(request);
    refuseUnknownParameters(query);
    const hasKind = readKindFilter(query);
    const limit = readLimit(query);
    // Compared as strings, which is much faster than parsing the time of each event.
    const since = readTime(query, "since");
    const until = readTime(query, "until");
    const beforeId = readEventId("before", query.get("before")) ?? Infinity;
    const matching = events().filter(
      (event) =>
        hasKind(event) &&
        event.id < beforeId &&
        (since === undefined || event.time >= since) &&
        (until === undefined || event.time <= until),
    );
    response.json({ events: matching.slice(-limit).reverse() });
  };
}

export function queryOf(request: Request): URLSearchParams {
  return new URL(request.url, "http://localhost").searchParams;
}

function refuseUnknownParameters(query: URLSearchParams): void {
  const unknown = [...query.keys()].find((name) => !QUERY_PARAMETERS.includes(name));
  if (unknown === undefined) return;
  throw new HttpError(
    400,
    `unknown parameter ${JSON.stringify(unknown)}, expected one of ${QUERY_PARAMETERS.join(", ")}`,
  );
}

function readKindFilter(query: URLSearchParams): EventFilter {
  const named = query.getAll("kind").flatMap((text) => text.split(","));
  const unknown = named.find((kind) => kind !== "all" && !isChangeKind(kind));
  if (unknown !== undefined) {
    throw invalidParameterError("kind", unknown, `${changeKinds.join(", ")} or all`);
  }
  const kinds = new Set<string>(named.length > 0 ? named : defaultEventKinds);
  return ({ kind }) => kinds.has("all") || kinds.has(kind);
}

function readLimit(query: URLSearchParams): number {
  const text = query.get("limit");
  if (text === null) return DEFAULT_LIMIT;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= MAX_LIMIT) return Number(text);
  throw invalidParameterError("limit", text, `a number from 1 to ${MAX_LIMIT}`);
}

export function readEventId(name: string, text: string | null = null): number | undefined {
  if (text === null) return undefined;
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw invalidParameterError(name, text, "the id of an event");
}

/** Accepts the formats of Prometheus' API. */
function readTime(query: URLSearchParams, name: string): string | undefined {
  const text = query.get(name);
  if (text === null) return undefined;
  const isUnix = /^\d{1,12}(\.\d+)?$/.test(text);
  const isDate = /^\d{4}-\d\d-\d\dT\d\d:\d\d.*(Z|[+-]\d\d:\d\d)$/.test(text);
  const time = isUnix ? Number(text) * 1000 : Date.parse(text);
  if ((isUnix || isDate) && !Number.isNaN(time)) return new Date(Math.min(time, LATEST_TIME_MS)).toISOString();
  throw invalidParameterError(name, text, "2026-01-31T12:00:00Z, or Unix time in seconds");
}

function invalidParameterError(name: string, value: string, expected: string): HttpError {
  const shown = JSON.stringify(value.slice(0, 100));
  return new HttpError(400, `${name}: ${shown} is not accepted, expected ${expected}`);
}

/** This interval is shorter than the server's timeout for idle connections. */
const HEARTBEAT_MS = 5_000;
const MAX_REPLAYED_EVENTS = 1000;
const MAX_UNSENT_BYTES = 256 * 1024;

/** Server-sent events. A client that reconnects with `Last-Event-ID` receives the events that it missed. */
export function streamEvents(source: EventFeed, web: () => WebConfig): RequestHandler {
  return (request, response) => {
    const config = web();
    const lastId = readEventId("Last-Event-ID", request.get("Last-Event-ID"));
    const hasKind = readKindFilter(queryOf(request));
    response.type("text/event-stream").flushHeaders();
    if (request.method === "HEAD") {
      response.end();
      return;
    }
    if (lastId !== undefined) {
      const missed = source.events().filter(({ id }) => id > lastId);
      writeEventsToStream(response, missed.filter(hasKind).slice(-MAX_REPLAYED_EVENTS));
    }
    const unsubscribe = source.subscribe((events) => writeEventsToStream(response, events.filter(hasKind)));
    const heartbeat = setInterval(() => {
      response.write(":\n\n");
      // End the stream if the web config has changed, so that the client has to authenticate again.
      if (web() === config) return;
      // Stop writing before ending the response: a slow client keeps it open, and a write after end() would crash the
      // process.
      stopWriting();
      response.end();
    }, HEARTBEAT_MS);
    response.once("close", stopWriting);

    function stopWriting(): void {
      clearInterval(heartbeat);
      unsubscribe();
    }
  };
}

function writeEventsToStream(response: Response, events: readonly RecordedEvent[]): void {
  const frames = events.map((event) => `id: ${event.id}\nevent: ${event.kind}\ndata: ${JSON.stringify(event)}\n\n`);
  response.write(frames.join(""));
  // Flush now, because Node.js buffers the write until the end of this tick, in which the alerts are evaluated too.
  response.socket?.uncork();
  // Disconnect a client that reads too slowly. It can reconnect and receive the events that it missed.
  if (response.writableLength > MAX_UNSENT_BYTES) response.destroy();
}
