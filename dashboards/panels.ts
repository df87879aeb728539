// Panels for Grafana 10 to 13, without plugins. test/dashboards/grafana.test.ts lists what Grafana requires of them.
import {
  BigValueColorMode,
  BigValueGraphMode,
  BigValueJustifyMode,
  BigValueTextMode,
  type DataQuery,
  FieldColorModeId,
  type FieldConfigSource,
  LegendDisplayMode,
  LineInterpolation,
  type MatcherConfig,
  type Panel,
  SortOrder,
  TooltipDisplayMode,
  VisibilityMode,
  type VizLegendOptions,
} from "@grafana/schema";
import type * as Stat from "@grafana/schema/dist/esm/raw/composable/stat/panelcfg/x/StatPanelCfg_types.gen";
import type * as StateTimeline from "@grafana/schema/dist/esm/raw/composable/statetimeline/panelcfg/x/StateTimelinePanelCfg_types.gen";
import type * as TimeSeries from "@grafana/schema/dist/esm/raw/composable/timeseries/panelcfg/x/TimeSeriesPanelCfg_types.gen";
import {
  colouredByValue,
  colours,
  fieldOptions,
  type StandardOptions,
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
  /** Shows this label instead of the value. The query must then always have a result. */
  readonly label?: string;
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
  readonly look?: { readonly colour: string; readonly style: keyof typeof lineStyles };
}

interface ChartOptions extends Heading {
  readonly lines: readonly Line[];
  /** A count moves in steps, and has no fractions. */
  readonly unit: "count" | "percentunit" | "s";
  /** The axis reaches at least this far, so that noise does not look dramatic. */
  readonly softMax: number;
}

/** Grafana publishes no type for the queries of this data source. */
interface PrometheusQuery extends DataQuery {
  readonly expr: string;
  readonly instant?: true;
  readonly range?: true;
  readonly format?: "table";
  readonly legendFormat?: string;
}

export type Override = FieldConfigSource["overrides"][number];

/** As many as a panel of 9 grid lines can label. Grafana 10 has no pages, and draws all rows. */
const TIMELINE_ROWS_PER_PAGE = 16;

const lineStyles = {
  filled: { fillOpacity: 20 },
  dashed: { lineStyle: { fill: "dash", dash: [10, 10] } },
} satisfies Record<string, TimeSeries.FieldConfig>;

const legendBelow: VizLegendOptions = {
  showLegend: true,
  // eslint-disable-next-line @typescript-eslint/no-unsafe-enum-assignment -- The package declares this enum twice, and exports the other one.
  displayMode: LegendDisplayMode.List,
  placement: "bottom",
  calcs: [],
};

/** One large text or number. */
export function stat(options: StatOptions): Panel {
  const { expr, isFilled = false, label } = options;
  return {
    ...panel("stat", options),
    targets: [target(expr, { instant: true, ...(label !== undefined && { legendFormat: `{{${label}}}` }) })],
    fieldConfig: { defaults: colouredByValue(options), overrides: [] },
    options: {
      colorMode: isFilled ? BigValueColorMode.BackgroundSolid : BigValueColorMode.Value,
      graphMode: BigValueGraphMode.None,
      justifyMode: BigValueJustifyMode.Center,
      textMode: label === undefined ? BigValueTextMode.Value : BigValueTextMode.Name,
      reduceOptions: { calcs: ["lastNotNull"], fields: "", values: false },
    } satisfies Partial<Stat.Options>,
  };
}

/** States over time, one row per series. */
export function timeline(options: TimelineOptions): Panel {
  const { expr, legend, states } = options;
  return {
    ...panel("state-timeline", options),
    // By default a step is one pixel wide, in which a short outage is easy to overlook.
    maxDataPoints: 300,
    targets: [target(expr, { range: true, legendFormat: legend })],
    fieldConfig: {
      defaults: {
        // With colours by thresholds, Grafana would ignore the states.
        color: { mode: FieldColorModeId.Fixed, fixedColor: colours.unknown },
        ...fieldOptions({ states }),
        custom: { fillOpacity: 80 } satisfies StateTimeline.FieldConfig,
      },
      overrides: [],
    },
    options: {
      mergeValues: true,
      rowHeight: 0.85,
      perPage: TIMELINE_ROWS_PER_PAGE,
      legend: legendBelow,
    } satisfies Partial<StateTimeline.Options>,
  };
}

/** Numbers over time. */
export function chart(options: ChartOptions): Panel {
  const { lines, unit, softMax } = options;
  const isCount = unit === "count";
  return {
    ...panel("timeseries", options),
    targets: lines.map(({ expr, legend }, index) =>
      target(expr, { refId: refId(index), range: true, legendFormat: legend }),
    ),
    fieldConfig: {
      defaults: {
        ...(isCount ? { unit: "none", decimals: 0 } : { unit }),
        color: { mode: FieldColorModeId.PaletteClassic },
        custom: {
          lineWidth: 2,
          lineInterpolation: isCount ? LineInterpolation.StepAfter : LineInterpolation.Linear,
          showPoints: VisibilityMode.Never,
          axisSoftMin: 0,
          axisSoftMax: softMax,
        } satisfies TimeSeries.FieldConfig,
      },
      overrides: lines.flatMap(lineOverrides),
    },
    options: {
      legend: legendBelow,
      tooltip: { mode: TooltipDisplayMode.Multi, sort: SortOrder.Descending },
    } satisfies TimeSeries.Options,
  };
}

function lineOverrides({ legend, look }: Line): readonly Override[] {
  if (look === undefined) return [];
  const color = { mode: FieldColorModeId.Fixed, fixedColor: look.colour };
  return [override({ id: "byName", options: legend }, { color, custom: lineStyles[look.style] })];
}

export function panel(type: string, { title, description }: Heading): Panel {
  return { type, title, description, datasource };
}

export function target(expr: string, settings: Partial<PrometheusQuery>): NonNullable<Panel["targets"]>[number] {
  return { refId: "A", datasource, expr: expr.trim(), ...settings };
}

/** @param options `custom` has those of the type of panel */
export function override(matcher: MatcherConfig, options: StandardOptions & { readonly custom?: object }): Override {
  const { custom = {}, ...standard } = options;
  const propertiesOf = (values: object, prefix = "") =>
    Object.entries(values).map(([key, value]: [string, unknown]) => ({ id: `${prefix}${key}`, value }));
  return { matcher, properties: [...propertiesOf(standard), ...propertiesOf(custom, "custom.")] };
}

export function refId(index: number): string {
  return String.fromCharCode("A".charCodeAt(0) + index);
}
