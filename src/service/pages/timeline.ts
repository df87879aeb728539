// The timeline chart: one bar each for quorum, near misses (late tokens), the quorum device and every node.
import type { StatusDocument } from "../../api/status.ts";
import type { RecordedEvent } from "../../state/quorum/recorded-event.ts";
import { type BarLayer, renderBar } from "./bar.ts";
import { type Html, html } from "./html.ts";
import type { ShownNode } from "./nodes.ts";
import { type ReplayedJournal, type TimeSpan, replayJournal } from "./replay.ts";
import { inYieldingBatches } from "./steps.ts";
import { durationText } from "../../text.ts";
import { timeOfDayText, DAY_MS, HOUR_MS, MINUTE_MS, renderTimeWithAge } from "./time.ts";

export interface TimelineRange {
  /** The value of the parameter `range`. */
  readonly name: string;
  readonly label: string;
  readonly lengthMs: number;
  readonly tickMs: number;
}

interface TimelineRow {
  readonly label: string;
  readonly layers: readonly BarLayer[];
  /** The text beside the bar: the total downtime, or the number of near misses. It is empty if there were none. */
  readonly total: string;
}

const TEN_MINUTE_RANGE: TimelineRange = {
  name: "10m",
  label: "10 min",
  lengthMs: 10 * MINUTE_MS,
  tickMs: 2 * MINUTE_MS,
};
const ONE_HOUR_RANGE: TimelineRange = { name: "1h", label: "Hour", lengthMs: HOUR_MS, tickMs: 15 * MINUTE_MS };
export const timelineRanges: readonly TimelineRange[] = [
  TEN_MINUTE_RANGE,
  ONE_HOUR_RANGE,
  { name: "1d", label: "Day", lengthMs: DAY_MS, tickMs: 6 * HOUR_MS },
  { name: "1w", label: "Week", lengthMs: 7 * DAY_MS, tickMs: DAY_MS },
];

const ROWS_PER_BATCH = 2;

export async function renderTimeline(
  status: StatusDocument,
  nodes: readonly ShownNode[],
  events: readonly RecordedEvent[],
  chosen: TimelineRange | undefined,
): Promise<Html> {
  const nowMs = Date.parse(status.time);
  const journalMs = nowMs - Date.parse(events[0]?.time ?? status.time);
  const range = chosen ?? (journalMs < TEN_MINUTE_RANGE.lengthMs ? TEN_MINUTE_RANGE : ONE_HOUR_RANGE);
  const window = { startMs: nowMs - range.lengthMs, endMs: nowMs };
  const past = await replayJournal(events, status, window);
  const rows = [
    quorumRow(past, window, status),
    nearMissRow(past, status),
    ...(status.quorum?.qdevice ? [qdeviceRow(past, window)] : []),
    ...nodes.map((node) => nodeRow(past, window, node)),
  ];
  const rendered: Html[] = [];
  for await (const batch of inYieldingBatches(rows, ROWS_PER_BATCH)) {
    rendered.push(...batch.map((row) => renderRow(row, window)));
  }
  return html`<div class="heading">
      <h2>Timeline</h2>
      <nav aria-label="Time range">
        ${timelineRanges.map((each) => html`<a href="?range=${each.name}#timeline" aria-current="${String(each === range)}">${each.label}</a>`)}
      </nav>
    </div>
    <div class="bars">
      ${rendered}
      <span class="quiet">UTC</span>${renderAxis(range, window)}
    </div>
    <ul class="legend">
      <li class="good">Quorate, member</li>
      <li class="bad">No quorum, missing</li>
      <li class="warning">Forced, blocked, token late, link down</li>
      <li class="unknown">Not observed, out of reach</li>
    </ul>
    ${renderJournalFullNote(events, window)}`;
}

/** Says until when events were evicted from the journal, because that time would otherwise look healthy. */
function renderJournalFullNote(events: readonly RecordedEvent[], window: TimeSpan): Html | false {
  const marker = events.findLast(({ kind }) => kind === "events-evicted");
  const untilMs = marker === undefined ? -Infinity : Date.parse(marker.time);
  return (
    untilMs > window.startMs &&
    html`<p class="quiet">
      The journal is full, and lacks link failures and late tokens up to ${renderTimeWithAge(untilMs, window.endMs)}.
    </p>`
  );
}

function quorumRow(past: ReplayedJournal, window: TimeSpan, { quorum }: StatusDocument): TimelineRow {
  const { up, down } = past.periodsOf("quorum");
  const stuck = quorum?.blockedSince ? [{ ...window, startMs: Date.parse(quorum.blockedSince) }] : [];
  return {
    label: "Quorum",
    layers: [
      { fill: "good", periods: up },
      { fill: "unknown", periods: past.unobserved, title: "Not observed" },
      { fill: "warning", periods: past.periodsOf("votes").down, title: "Forced" },
      { fill: "warning", periods: [...past.periodsOf("token").down, ...stuck], title: "Blocked" },
      { fill: "bad", periods: down, title: "No quorum" },
    ],
    total: totalDurationText(down, window),
  };
}

function nearMissRow({ periodsOf, nearMisses, unobserved }: ReplayedJournal, { quorum }: StatusDocument): TimelineRow {
  // If the token is not measured, draw the bar as unobserved. An empty bar would suggest that it was never late.
  const isMeasured = quorum?.token !== null;
  const { up, down } = periodsOf("quorum");
  const count = nearMisses.reduce((sum, each) => sum + each.count, 0);
  return {
    label: "Near misses",
    layers: [
      { fill: "plain", periods: isMeasured ? [...up, ...down] : [] },
      { fill: "unknown", periods: unobserved },
      { fill: "warning", periods: nearMisses, title: "Token late" },
    ],
    total: count > 0 ? `${count}×` : "",
  };
}

function qdeviceRow(past: ReplayedJournal, window: TimeSpan): TimelineRow {
  const { up, down } = past.periodsOf("qdevice");
  return {
    label: "QDevice",
    layers: [
      { fill: "good", periods: up },
      { fill: "unknown", periods: past.unobserved },
      { fill: "bad", periods: down, title: "Not voting" },
    ],
    total: totalDurationText(down, window),
  };
}

function nodeRow(past: ReplayedJournal, window: TimeSpan, { nodeId, name, links }: ShownNode): TimelineRow {
  const { up, down } = past.periodsOf(`node ${nodeId}`);
  // While this node lacks quorum, draw the members of its partition as "No quorum". Draw the other nodes as "Out of
  // reach" rather than "Missing", because they may be healthy.
  const inquorate = past.periodsOf("quorum").down;
  const withoutQuorum = inquorate.filter((each) => isMostlyCoveredBy(each, up));
  const unseen = new Set(down.filter((each) => isMostlyCoveredBy(each, inquorate)));
  const missing = down.filter((each) => !unseen.has(each));
  return {
    label: name,
    layers: [
      { fill: "good", periods: up },
      { fill: "unknown", periods: past.unobserved },
      ...links.map(({ link }): BarLayer => ({
        fill: "warning",
        periods: past.periodsOf(`link ${link} to ${nodeId}`).down,
        title: `Link ${link} down`,
      })),
      { fill: "unknown", periods: [...unseen], title: "Out of reach" },
      { fill: "bad", periods: withoutQuorum, title: "No quorum" },
      { fill: "bad", periods: missing, title: "Missing" },
    ],
    total: totalDurationText([...withoutQuorum, ...missing], window),
  };
}

/**
 * Whether `periods` cover more than half of a time span. Periods of quorum and of membership do not align exactly,
 * because quorum changes only at the end of a membership change.
 */
function isMostlyCoveredBy({ startMs, endMs }: TimeSpan, periods: readonly TimeSpan[]): boolean {
  let sharedMs = 0;
  for (const other of periods) {
    const ms = Math.min(endMs, other.endMs) - Math.max(startMs, other.startMs);
    sharedMs += Math.max(0, ms);
  }
  return sharedMs > (endMs - startMs) / 2;
}

function totalDurationText(periods: readonly TimeSpan[], window: TimeSpan): string {
  if (periods.length === 0) return "";
  const lengthOf = ({ startMs, endMs }: TimeSpan) => Math.min(endMs, window.endMs) - Math.max(startMs, window.startMs);
  return durationText(periods.reduce((sum, each) => sum + lengthOf(each), 0));
}

function renderRow({ label, layers, total }: TimelineRow, window: TimeSpan): Html {
  return html`<span class="label" title="${label}">${label}</span>
    ${renderBar(label, layers, window)}
    <span class="total">${total}</span>`;
}

function renderAxis({ lengthMs, tickMs }: TimelineRange, { startMs, endMs }: TimeSpan): Html {
  const ticks: Html[] = [];
  for (let ms = (Math.floor(startMs / tickMs) + 1) * tickMs; ms <= endMs; ms += tickMs) {
    const x = `${((100 * (ms - startMs)) / lengthMs).toFixed(1)}%`;
    const weekday = new Date(ms).toUTCString().slice(0, 3);
    const text = tickMs < DAY_MS ? timeOfDayText(ms).slice(0, 5) : weekday;
    ticks.push(html`<line x1="${x}" x2="${x}" y2="4" /><text x="${x}" y="16">${text}</text>`);
  }
  return html`<svg
    class="axis"
    aria-hidden="true"
    data-end-ms="${endMs}"
    data-length-ms="${lengthMs}"
    data-tick-ms="${tickMs}"
  >
    ${ticks}
  </svg>`;
}
