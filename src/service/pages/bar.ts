// One bar of the timeline, as SVG. It has a fixed number of columns, so its size does not depend on the journal, and the
// shortest outage is still visible in a week.
import { type Html, html } from "./html.ts";
import type { TimeSpan } from "./replay.ts";
import { utcDateTimeText } from "./time.ts";
import type { StatusTone } from "./tone.ts";

/** Periods that are drawn in one colour. Layers are painted in order, so a later one covers an earlier one. */
export interface BarLayer {
  readonly fill: BarFill;
  /** The periods, oldest first. */
  readonly periods: readonly TimeSpan[];
  /** The text for tooltips and screen readers. */
  readonly title?: string;
}

type BarFill = StatusTone | "plain";

const COLUMNS = 400;
/** Only this many of the newest periods of each layer get a tooltip. */
const MAX_TOOLTIPS = 6;

export function renderBar(label: string, layers: readonly BarLayer[], window: TimeSpan): Html {
  const columns = new Array<BarFill>(COLUMNS).fill("unknown");
  for (const { fill, periods } of layers) {
    for (const period of periods) {
      const { start, end } = columnRangeOf(period, window);
      columns.fill(fill, start, end);
    }
  }
  // "unknown" needs no path, because it is the bar's background.
  const fills: readonly BarFill[] = ["plain", "good", "warning", "bad"];
  const paths = fills
    .filter((fill) => columns.includes(fill))
    .map((fill) => html`<path class="${fill}" d="${svgPathForFill(columns, fill)}" />`);
  return html`<svg
    class="bar"
    role="img"
    aria-label="${label}: ${screenReaderSummary(layers)}"
    viewBox="0 0 ${COLUMNS} 1"
    preserveAspectRatio="none"
  >
    ${paths}${layers.flatMap((layer) => renderTooltips(layer, window))}
  </svg>`;
}

/** The columns that a period covers, which is at least one. `end` is exclusive. */
function columnRangeOf(
  { startMs, endMs }: TimeSpan,
  window: TimeSpan,
): { readonly start: number; readonly end: number } {
  const columnMs = (window.endMs - window.startMs) / COLUMNS;
  const first = Math.floor((startMs - window.startMs) / columnMs);
  const start = Math.max(0, Math.min(first, COLUMNS - 1));
  const end = Math.min(Math.ceil((endMs - window.startMs) / columnMs), COLUMNS);
  return { start, end: Math.max(end, start + 1) };
}

/** SVG path data: a rectangle for each run of columns with this fill. */
function svgPathForFill(columns: readonly BarFill[], fill: BarFill): string {
  const rectangles: string[] = [];
  let start = columns.indexOf(fill);
  while (start !== -1) {
    let end = start + 1;
    while (columns[end] === fill) end += 1;
    rectangles.push(`M${start} 0H${end}V1H${start}z`);
    start = columns.indexOf(fill, end);
  }
  return rectangles.join("");
}

function screenReaderSummary(layers: readonly BarLayer[]): string {
  const counts = layers.flatMap(({ title, periods }) =>
    title !== undefined && periods.length > 0 ? `${title} ${periods.length}×` : [],
  );
  return counts.join(", ") || "nothing to report";
}

function renderTooltips({ title, periods }: BarLayer, window: TimeSpan): readonly Html[] {
  if (title === undefined) return [];
  return periods.slice(-MAX_TOOLTIPS).map((period) => {
    const { start, end } = columnRangeOf(period, window);
    const until = period.endMs === window.endMs ? "now" : utcDateTimeText(period.endMs);
    const text = `${title}: ${utcDateTimeText(period.startMs)} to ${until}`;
    return html`<rect x="${start}" width="${end - start}" height="1"><title>${text}</title></rect>`;
  });
}
