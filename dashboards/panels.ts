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
  /** Shows this text, with {{labels}}, instead of the value of each series. */
  readonly names?: string;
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

interface ChartOptions extends Heading, RangeQuery {
  readonly unit: string;
  /** The axis reaches at least this far, so that noise does not look dramatic. */
  readonly softMax: number;
}

const legendBelow = {
  showLegend: true,
  displayMode: "list",
  placement: "bottom",
};

/** One large text or number. */
export function stat(options: StatOptions): Json {
  const { expr, names, isFilled = false } = options;
  return {
    ...panel("stat", options),
    targets: [target(expr, { instant: true, legendFormat: names ?? "" })],
    fieldConfig: { defaults: colouredByValue(options), overrides: [] },
    options: {
      colorMode: isFilled ? "background_solid" : "value",
      graphMode: "none",
      justifyMode: "center",
      textMode: names === undefined ? "value" : "name",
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
  const { expr, legend, unit, softMax } = options;
  return {
    ...panel("timeseries", options),
    targets: [target(expr, { range: true, legendFormat: legend })],
    fieldConfig: {
      defaults: {
        unit,
        color: { mode: "palette-classic" },
        custom: {
          lineWidth: 2,
          showPoints: "never",
          axisSoftMin: 0,
          axisSoftMax: softMax,
        },
      },
      overrides: [],
    },
    options: {
      legend: legendBelow,
      tooltip: { mode: "multi", sort: "desc" },
    },
  };
}

export function panel(type: string, { title, description }: Heading): Json {
  return { type, title, description, datasource };
}

export function target(expr: string, settings: Json): Json {
  return { refId: "A", datasource, expr: expr.trim(), ...settings };
}
