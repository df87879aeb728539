// Reads the journal of one exporter page by page. All of it is needed, because an ongoing incident can have begun at any
// time.
import { eventListSchema, parseEvent } from "../api/events.ts";
import { wereOldestEventsEvicted } from "../state/history/eviction.ts";
import { eventsOfCurrentIdentity } from "../state/history/identity.ts";
import { MAX_JOURNAL_EVENTS } from "../journal/size.ts";
import { isKnownEvent, type RecordedEvent } from "../state/quorum/recorded-event.ts";
import type { NodeJournal } from "../why/records.ts";
import { type QueryResult, queryExporter } from "./ask.ts";
import type { ReachedExporter } from "./exporter.ts";
import type { QueryFailure } from "./failure.ts";
import { failureForTarget } from "./target.ts";

interface PeerJournal {
  readonly journal: NodeJournal;
  /** Whether older events are missing, because the journal is full or was not read to its beginning. */
  readonly isTruncated: boolean;
  /** Whether invalid events were skipped. */
  readonly isDamaged: boolean;
}

/** Which events to ask for. The exporter returns the newest page of them. */
interface PageRange {
  readonly beforeId?: number;
  readonly sinceMs?: number;
  readonly untilMs?: number;
}

const PAGE_SIZE = 1000;
const MAX_PAGES = 50;
/** The timeout for all pages together. */
const TOTAL_TIMEOUT_MS = 20_000;
/** The timeout for one page is generous, because the journals of all nodes are downloaded at once. */
const PAGE_TIMEOUT_MS = 10_000;

/**
 * Never rejects.
 * @param neededSinceMs by the exporter's clock. Older events are context, which may be incomplete.
 */
export async function fetchPeerJournal(
  { target, status }: ReachedExporter,
  neededSinceMs: number,
): Promise<QueryResult<PeerJournal>> {
  const pagesById = status.eventKinds !== undefined;
  const deadlineMs = performance.now() + TOTAL_TIMEOUT_MS;
  const events = new Map<number, RecordedEvent>();
  const ranges: PageRange[] = [{}];
  let isDamaged = false;
  let failure: QueryFailure | undefined;

  for (let pages = 0; ranges[0] && events.size < MAX_JOURNAL_EVENTS; pages++) {
    const [range] = ranges;
    const timeoutMs = Math.min(PAGE_TIMEOUT_MS, Math.ceil(deadlineMs - performance.now()));
    const answer: QueryResult<{ events: unknown[] }> =
      timeoutMs > 0 && pages < MAX_PAGES
        ? await queryExporter(target, { path: eventsPagePath(range, pagesById), schema: eventListSchema, timeoutMs })
        : { failure: failureForTarget(target, "timeout") };
    if (answer.failure) {
      ({ failure } = answer);
      break;
    }
    const received = answer.value.events.slice(0, PAGE_SIZE);
    const page = validEvents(received);
    for (const event of page) events.set(event.id, event);
    isDamaged ||= page.length < received.length;
    ranges.shift();
    if (received.length === PAGE_SIZE) {
      ranges.unshift(...(pagesById ? remainingRangesById(page) : remainingRangesByTime(page, range, neededSinceMs)));
    }
  }

  const all = [...events.values()].sort((a, b) => a.id - b.id);
  if (isDamaged && all.length === 0) return { failure: failureForTarget(target, "foreign") };
  // If only a later page fails, keep the newest events, which have been read.
  if (failure && all.length === 0) return { failure };
  const isTruncated = failure !== undefined || all.length >= MAX_JOURNAL_EVENTS || wereOldestEventsEvicted(all);
  const journal = eventsOfCurrentIdentity(all.filter(isKnownEvent), status.nodeId ?? undefined);
  return { value: { journal, isTruncated, isDamaged } };
}

function validEvents(received: readonly unknown[]): readonly RecordedEvent[] {
  return received
    .map(parseEvent)
    .filter((parsed) => parsed.isValid)
    .map(({ value }) => value);
}

function eventsPagePath({ beforeId, sinceMs, untilMs }: PageRange, hasNewKinds: boolean): string {
  const query = new URLSearchParams({ limit: String(PAGE_SIZE) });
  if (hasNewKinds) query.set("kind", "all");
  if (beforeId !== undefined) query.set("before", String(beforeId));
  if (sinceMs !== undefined) query.set("since", new Date(sinceMs).toISOString());
  if (untilMs !== undefined) query.set("until", new Date(untilMs).toISOString());
  return `/api/v1/events?${query.toString()}`;
}

function remainingRangesById(page: readonly RecordedEvent[]): readonly PageRange[] {
  return page.slice(-1).map(({ id }) => ({ beforeId: id }));
}

/**
 * Version 0.1.0 pages by time only. If its clock was set back, older events can have times within those of a full page.
 * So most of that time range is requested again, which leaves room on the page for such events.
 */
function remainingRangesByTime(
  page: readonly RecordedEvent[],
  range: PageRange,
  neededSinceMs: number,
): readonly PageRange[] {
  const { sinceMs = -Infinity, untilMs = Infinity } = range;
  const times = page.map(({ time }) => Date.parse(time)).sort((a, b) => a - b);
  const nearOldestMs = times[Math.floor(times.length / 10)];
  if (nearOldestMs === undefined || sinceMs >= untilMs) return [];
  const splitMs = Math.min(nearOldestMs, untilMs - 1);
  const older = { ...range, untilMs: splitMs };
  return untilMs < neededSinceMs ? [older] : [{ ...range, sinceMs: splitMs + 1 }, older];
}
