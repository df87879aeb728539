// Panels for Grafana 10 to 13, without plugins. test/dashboards/grafana.test.ts lists what Grafana requires of them.
import {
  BigValueColorMode,
  BigValueGraphMode,
  BigValueJustifyMode,
  BigValueTextMode,
  type DataQuery,
  type DataTransformerConfig,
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
  LONG_NAME_WITH_DOMAIN,
  NO_DATA,
  type StandardOptions,
  type State,
  type ValueOptions,
} from "./fields.ts";

/** The selected Prometheus. */
export const datasource = { type: "prometheus", uid: "${datasource}" };

export interface Heading {
  /** Never change it, because links to a single panel contain it. */
  readonly id: number;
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

/** For panels that are stacked, so that their time axes line up. */
interface Aligned {
  /** The room for the labels on the left, in pixels. */
  readonly axisWidth?: number;
}

interface TimelineOptions extends Heading, Aligned, Query {
  readonly states: readonly State[];
  /** Shown if there is no row, and if Prometheus does not respond. */
  readonly noValue: string;
  readonly minStep?: string;
}

interface Line extends Query {
  /** Tells lines apart that lie on top of each other. Needs a legend without labels. */
  readonly look?: { readonly colour: string; readonly style: keyof typeof lineStyles };
}

interface ChartOptions extends Heading, Aligned {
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

const lineStyles = {
  filled: { fillOpacity: 20, lineWidth: 3 },
  dashed: { lineStyle: { fill: "dash", dash: [8, 6] } },
  thin: { lineWidth: 1 },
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
      ...(!isSingle && { text: { titleSize: 13, valueSize: 32 }, wideLayout: false }),
      reduceOptions: { calcs: ["lastNotNull"], fields: "", values: false },
    } satisfies Partial<Stat.Options>,
  };
}

/** States over time, with a row for each series. Grafana's pages would hide faults, and take room even if there is one. */
export function timeline(options: TimelineOptions): Panel {
  const { expr, legend, states, noValue, minStep, axisWidth } = options;
  return {
    ...panel("state-timeline", options),
    // By default a step is one pixel wide, in which a short outage is easy to overlook.
    maxDataPoints: 200,
    ...(minStep !== undefined && { interval: minStep }),
    targets: targetsOf([{ expr: `${STEP_EXPLAINED}\n${expr}`, legend }], { range: true }),
    transformations: [dropEmptyResult, ...(axisWidth === undefined ? [] : shortenNames)],
    fieldConfig: {
      defaults: {
        // With colours by thresholds, Grafana would ignore the states.
        color: { mode: FieldColorModeId.Fixed, fixedColor: colours.unknown },
        ...fieldOptions({ states, noValue }),
        custom: {
          fillOpacity: 100,
          lineWidth: 0,
          ...(axisWidth !== undefined && { axisWidth }),
        } satisfies StateTimeline.FieldConfig,
      },
      // Otherwise the legend lists the text for an empty panel as soon as one row has a gap. With "", a gap would be drawn as 0.
      overrides: [{ matcher: { id: "byType", options: "number" }, properties: [{ id: "noValue", value: null }] }],
    },
    options: {
      mergeValues: true,
      rowHeight: 0.85,
      showValue: VisibilityMode.Never,
      legend: legendBelow,
    } satisfies Partial<StateTimeline.Options>,
  };
}

const STEP_EXPLAINED =
  "# A step is the time from one point of the timeline to the next, and a negative offset looks ahead into it.";

/** A query without a result yields a frame without fields, of which a timeline would say that it has no time field. */
const dropEmptyResult: DataTransformerConfig = { id: "filterFieldsByName", options: { include: { pattern: ".*" } } };

/** Grafana cuts off the start of a label that is wider than its axis. A long name loses its domain, and then its middle. */
const shortenNames: readonly DataTransformerConfig[] = [
  { regex: LONG_NAME_WITH_DOMAIN, renamePattern: "$1" },
  { regex: "(.{7}).{2,}(.{7})", renamePattern: "$1…$2" },
].map((options) => ({ id: "renameByRegex", options }));

/** Numbers over time. */
export function chart(options: ChartOptions): Panel {
  const { lines, unit, softMax, axisWidth, noValue = NO_DATA } = options;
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
          ...(axisWidth !== undefined && { axisWidth }),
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

export function panel(type: string, { id, title, description }: Heading): Panel {
  return { id, type, title, description, datasource };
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
