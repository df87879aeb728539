// This node's incidents, as `why` would explain them if no other node answered.
import type { StatusDocument } from "../../api/status.ts";
import { evictExcessEvents } from "../../state/history/eviction.ts";
import { eventsOfCurrentIdentity } from "../../state/history/identity.ts";
import { isKnownEvent, type KnownEvent, type RecordedEvent } from "../../state/quorum/recorded-event.ts";
import type { State } from "../../state/quorum/state.ts";
import { MAX_EVENTS_FOR_STATUS_PAGE, incidentsInLocalJournal } from "../../why/own-journal.ts";
import { isAnalyzedEvent } from "../../why/events.ts";
import { sortByStart } from "../../why/periods.ts";
import { quorumNoteText } from "../../why/text/note.ts";
import type { ExplainedFault, ExplainedIncident } from "../../why/text/text.ts";
import { type Html, html } from "./html.ts";
import { yieldToEventLoop, inYieldingBatches } from "./steps.ts";
import { timeOfDayText, renderTimeWithAge, renderTime, utcDateTimeText } from "./time.ts";

const MAX_INCIDENTS = 8;
/** This many of the newest incidents are shown even if they are only about links or the token. */
const MIN_NEWEST_INCIDENTS = 3;
/** At most this many faults are shown per incident, because a flapping network can cause hundreds. */
const MAX_FAULTS_PER_INCIDENT = 6;
const MAX_SUMMARIES_PER_TITLE = 2;
const EVENTS_PER_BATCH = 250;

/**
 * Returns the incidents, oldest first. Analysing more than a few hundred events would block the event loop, so they are
 * first reduced with the eviction rules of a full journal.
 */
export async function findPageIncidents(
  state: State,
  events: readonly RecordedEvent[],
): Promise<readonly ExplainedIncident[]> {
  const own = eventsOfCurrentIdentity(events.filter(isKnownEvent), state.config?.ownNodeId).filter(isAnalyzedEvent);
  const limits = { maxEvents: MAX_EVENTS_FOR_STATUS_PAGE, newestKept: MAX_EVENTS_FOR_STATUS_PAGE / 2 };
  let chosen: readonly KnownEvent[] = [];
  for await (const batch of inYieldingBatches(own, EVENTS_PER_BATCH))
    chosen = evictExcessEvents([...chosen, ...batch], limits);
  await yieldToEventLoop();
  return incidentsInLocalJournal(state, chosen);
}

/** @param incidents oldest first */
export function renderIncidents(incidents: readonly ExplainedIncident[], status: StatusDocument): Html {
  const { time, counters } = status;
  const nowMs = Date.parse(time);
  // Always show the incident of the last quorum loss, which a rolling reboot would otherwise push off the page.
  const lossMs = Date.parse(counters?.lastQuorumLoss ?? "");
  const lastLoss = incidents.findLast(({ startMs }) => startMs <= lossMs);
  const older = incidents.slice(0, -MIN_NEWEST_INCIDENTS);
  const shown = [
    ...older.filter(isMinorIncident),
    ...older.filter((incident) => !isMinorIncident(incident)),
    ...incidents.slice(-MIN_NEWEST_INCIDENTS),
  ].slice(-MAX_INCIDENTS);
  const items = incidents
    .filter((incident) => shown.includes(incident) || incident === lastLoss)
    .reverse()
    .map((incident, index) => renderIncident(incident, nowMs, index === 0));
  return html`<h2>Incidents</h2>
    <div class="rows">${items}</div>
    <p class="more quiet">
      ${items.length === 0 ? "None in this node's recent events." : "From this node's recent events only."}
      <a href="docs/why"><code>votequorum-exporter why</code></a> asks all nodes and looks further back.
    </p>`;
}

/** What the newest incident says, which is open when the page loads. */
export function openFaultMessages(incidents: readonly ExplainedIncident[]): readonly string[] {
  return (incidents.at(-1)?.faults ?? []).slice(0, MAX_FAULTS_PER_INCIDENT).map(({ message }) => message);
}

function isMinorIncident({ affectsQuorum, faults }: ExplainedIncident): boolean {
  return !affectsQuorum && faults.every(({ cause }) => ["link", "stalled", "interrupted"].includes(cause));
}

function renderIncident(
  { startMs, headline, affectsQuorum, faults, quorumNotes }: ExplainedIncident,
  nowMs: number,
  isNewest: boolean,
): Html {
  const shown = faults.slice(0, MAX_FAULTS_PER_INCIDENT);
  const omitted = faults.length - shown.length;
  const notes = quorumNotes.map((note) => ({ startMs: note.startMs, message: quorumNoteText(note, utcDateTimeText) }));
  const steps = [...new Set(shown.flatMap(({ nextSteps }) => nextSteps))];
  const happened = [...new Set(shown.map(({ summary }) => summary))].slice(0, MAX_SUMMARIES_PER_TITLE).join(". ");
  // If quorum was not affected, use the cause as the title, because the headlines of such incidents are nearly identical.
  const [title, subtitle] = affectsQuorum ? [headline, happened] : [happened, headline];
  return html`<details id="incident-${startMs}" ${isNewest && "open"}>
    <summary>
      <b>${title}</b> <span class="cause">${subtitle}</span>
      <span class="quiet">${renderTimeWithAge(startMs, nowMs)}</span>
    </summary>
    <dl>
      ${sortByStart([...shown, ...notes]).map(renderTimedMessage)}
      ${
        omitted > 0 &&
        html`<dt>Later</dt>
          <dd>${omitted} more</dd>`
      }
      ${steps.map(
        (step) =>
          html`<dt>Check</dt>
            <dd>${step}</dd>`,
      )}
    </dl>
  </details>`;
}

function renderTimedMessage({ startMs, message }: Pick<ExplainedFault, "startMs" | "message">): Html {
  return html`<dt>${renderTime(startMs, timeOfDayText(startMs))}</dt>
    <dd>${message}</dd>`;
}
