// Panels for Grafana 10 to 13, without plugins. test/dashboards/grafana.test.ts lists what Grafana requires of them.
import {
  colouredByValue,
  colours,
  fieldOptions,
  type Json,
  type State,
  type ValueOptions,
} from "./fields.ts";

/** The selected Prometheus. */
export const datasource = { type: "prometheus", uid: "${datasource}" };

export interface Heading {
  readonly title: string;
  /** Shown as a tooltip. */
  readonly description: string;
}

interface StatOptions extends Heading, ValueOptions {
  readonly expr: string;
  readonly isFilled?: boolean;
}

interface RangeQuery {
  readonly expr: string;
  /** With {{labels}}. */
  readonly legend: string;
}

interface TimelineOptions extends Heading, RangeQuery {
  readonly states: readonly State[];
}

interface Line extends RangeQuery {
  /** Tells lines apart that lie on top of each other. Needs a legend without labels. */
  readonly look?: {
    readonly colour: string;
    readonly style: keyof typeof lineStyles;
  };
}

interface ChartOptions extends Heading {
  readonly lines: readonly Line[];
  /** A count moves in steps, and has no fractions. */
  readonly unit: "count" | "percentunit" | "s";
  /** The axis reaches at least this far, so that noise does not look dramatic. */
  readonly softMax: number;
}

const lineStyles = {
  filled: { "custom.fillOpacity": 20 },
  dashed: { "custom.lineStyle": { fill: "dash", dash: [10, 10] } },
};

const legendBelow = {
  showLegend: true,
  displayMode: "list",
  placement: "bottom",
};

/** One large text or number. */
export function stat(options: StatOptions): Json {
  const { expr, isFilled = false } = options;
  return {
    ...panel("stat", options),
    targets: [target(expr, { instant: true })],
    fieldConfig: { defaults: colouredByValue(options), overrides: [] },
    options: {
      colorMode: isFilled ? "background_solid" : "value",
      graphMode: "none",
      justifyMode: "center",
      textMode: "value",
      reduceOptions: { calcs: ["lastNotNull"], fields: "", values: false },
    },
  };
}

/** States over time, one row per series. */
export function timeline(options: TimelineOptions): Json {
  const { expr, legend, states } = options;
  return {
    ...panel("state-timeline", options),
    targets: [target(expr, { range: true, legendFormat: legend })],
    fieldConfig: {
      defaults: {
        // With colours by thresholds, Grafana would ignore the states.
        color: { mode: "fixed", fixedColor: colours.unknown },
        ...fieldOptions({ states }),
        custom: { fillOpacity: 80 },
      },
      overrides: [],
    },
    options: { mergeValues: true, rowHeight: 0.85, legend: legendBelow },
  };
}

/** Numbers over time. */
export function chart(options: ChartOptions): Json {
  const { lines, unit, softMax } = options;
  const isCount = unit === "count";
  return {
    ...panel("timeseries", options),
    targets: lines.map(({ expr, legend }, index) =>
      target(expr, { refId: refId(index), range: true, legendFormat: legend }),
    ),
    fieldConfig: {
      defaults: {
        ...(isCount ? { decimals: 0 } : { unit }),
        color: { mode: "palette-classic" },
        custom: {
          lineWidth: 2,
          lineInterpolation: isCount ? "stepAfter" : "linear",
          showPoints: "never",
          axisSoftMin: 0,
          axisSoftMax: softMax,
        },
      },
      overrides: lines.flatMap(lineOverrides),
    },
    options: {
      legend: legendBelow,
      tooltip: { mode: "multi", sort: "desc" },
    },
  };
}

function lineOverrides({ legend, look }: Line): readonly Json[] {
  if (look === undefined) return [];
  const color = { mode: "fixed", fixedColor: look.colour };
  return [
    override(
      { id: "byName", options: legend },
      { color, ...lineStyles[look.style] },
    ),
  ];
}

export function panel(type: string, { title, description }: Heading): Json {
  return { type, title, description, datasource };
}

export function target(expr: string, settings: Json): Json {
  return { refId: "A", datasource, expr: expr.trim(), ...settings };
}

export function override(matcher: Json, properties: Json): Json {
  return {
    matcher,
    properties: Object.entries(properties).map(([id, value]) => ({
      id,
      value,
    })),
  };
}

export function refId(index: number): string {
  return String.fromCharCode("A".charCodeAt(0) + index);
}
