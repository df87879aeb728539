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
  NO_DATA,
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

interface Query {
  readonly expr: string;
  /** With {{labels}}. */
  readonly legend: string;
}

interface StatOptions extends Heading, ValueOptions {
  /** Several values are shown side by side, each with its legend. */
  readonly expr: string | readonly Query[];
  readonly isFilled?: boolean;
}

interface TimelineOptions extends Heading, Query {
  readonly states: readonly State[];
  /** The labels that name a row. */
  readonly by: string;
  /** How many get a row of their own. */
  readonly maxRows: number;
  /** A query with a series for each row. Those with the highest values get their own. */
  readonly rank: string;
  /** The name of the row for the others, and the aggregation that finds their worst state. */
  readonly others: { readonly legend: string; readonly worst: string };
  /** A row that says why there is no other. Grafana would say that the data has no time field. */
  readonly whyEmpty: Query;
  readonly minStep?: string;
}

interface Line extends Query {
  /** Tells lines apart that lie on top of each other. Needs a legend without labels. */
  readonly look?: { readonly colour: string; readonly style: keyof typeof lineStyles };
}

interface ChartOptions extends Heading {
  readonly lines: readonly Line[];
  /** A count moves in steps, and has no fractions. */
  readonly unit: "count" | "percentunit" | "s";
  /** The axis reaches at least this far, so that noise does not look dramatic. */
  readonly softMax: number;
  /** Shown if there is no data. */
  readonly noValue?: string;
}

/** Grafana publishes no type for the queries of this data source. */
interface PrometheusQuery extends DataQuery {
  readonly expr: string;
  readonly instant?: true;
  readonly range?: true;
  readonly format?: "table";
  readonly legendFormat?: string;
}

type Target = NonNullable<Panel["targets"]>[number];

export type Override = FieldConfigSource["overrides"][number];

/** A step can be shorter than the scrape interval. A gap up to this long is not one in the data. */
const LONGEST_SCRAPE_GAP_MS = 75_000;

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

/** Large texts or numbers. */
export function stat(options: StatOptions): Panel {
  const { expr, isFilled = false } = options;
  const isSingle = typeof expr === "string";
  return {
    ...panel("stat", options),
    targets: isSingle ? [target(expr, { instant: true })] : targetsOf(expr, { instant: true }),
    fieldConfig: { defaults: colouredByValue(options), overrides: [] },
    options: {
      colorMode: isFilled ? BigValueColorMode.BackgroundSolid : BigValueColorMode.Value,
      graphMode: BigValueGraphMode.None,
      justifyMode: BigValueJustifyMode.Center,
      textMode: isSingle ? BigValueTextMode.Value : BigValueTextMode.ValueAndName,
      ...(!isSingle && { text: { titleSize: 14, valueSize: 32 } }),
      reduceOptions: { calcs: ["lastNotNull"], fields: "", values: false },
    } satisfies Partial<Stat.Options>,
  };
}

/** States over time. The queries limit the rows, because Grafana's pages would hide faults, and take room even if one. */
export function timeline(options: TimelineOptions): Panel {
  const { expr, legend, states, by, maxRows, rank, others, whyEmpty, minStep } = options;
  const withOwnRow = `on (${by}) topk(${maxRows}, ${rank})`;
  const queries = [
    { expr: `${expr}\nand ${withOwnRow}`, legend },
    { expr: `${others.worst} (${expr}\nunless ${withOwnRow})`, legend: others.legend },
    whyEmpty,
  ];
  return {
    ...panel("state-timeline", options),
    // By default a step is one pixel wide, in which a short outage is easy to overlook.
    maxDataPoints: 200,
    ...(minStep !== undefined && { interval: minStep }),
    targets: targetsOf(queries, { range: true }),
    fieldConfig: {
      defaults: {
        // With colours by thresholds, Grafana would ignore the states.
        color: { mode: FieldColorModeId.Fixed, fixedColor: colours.unknown },
        ...fieldOptions({ states }),
        custom: { fillOpacity: 80, spanNulls: LONGEST_SCRAPE_GAP_MS } satisfies StateTimeline.FieldConfig &
          Pick<TimeSeries.FieldConfig, "spanNulls">,
      },
      overrides: [],
    },
    options: {
      mergeValues: true,
      rowHeight: 0.85,
      legend: legendBelow,
    } satisfies Partial<StateTimeline.Options>,
  };
}

/** Numbers over time. */
export function chart(options: ChartOptions): Panel {
  const { lines, unit, softMax, noValue = NO_DATA } = options;
  const isCount = unit === "count";
  return {
    ...panel("timeseries", options),
    targets: targetsOf(lines, { range: true }),
    fieldConfig: {
      defaults: {
        ...(isCount ? { unit: "none", decimals: 0 } : { unit }),
        noValue,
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

function targetsOf(queries: readonly Query[], settings: Partial<PrometheusQuery>): Target[] {
  return queries.map(({ expr, legend }, index) =>
    target(expr, { ...settings, refId: refId(index), legendFormat: legend }),
  );
}

export function target(expr: string, settings: Partial<PrometheusQuery>): Target {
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
