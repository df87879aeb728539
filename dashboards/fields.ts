// How Grafana shows a value: its unit, text and colour.
import {
  FieldColorModeId,
  type FieldConfig,
  MappingType,
  type ThresholdsConfig,
  ThresholdsMode,
  type ValueMap,
} from "@grafana/schema";

/** The options of a field that all types of panels have. */
export type StandardOptions = Omit<FieldConfig, "custom">;

/** Those of the common states are distinguishable for colour-blind readers (Okabe and Ito). Each comes with a text. */
export const colours = {
  good: "#009E73",
  /** Only for backgrounds, because it is too light for text. */
  warning: "#F0E442",
  /** For a cluster that needs attention now, whatever the reason. */
  urgent: "#C4162A",
  forced: "#E69F00",
  bad: "#D55E00",
  blocked: "#D7194A",
  worst: "#800014",
  unreachable: "#B8609A",
  unresponsive: "#5E3C99",
  unknown: "#8E8E8E",
  noData: "#6B6B6B",
  /** For what is neither good nor bad in itself. */
  neutral: "#56B4E9",
  text: "text",
  transparent: "transparent",
} as const;

/** Grafana shows the same text for a query that failed as for one without a result, so it has to be true of both. */
export const NO_DATA = "Unknown: no data from the nodes, or from Prometheus";

export interface ValueOptions {
  /** One of https://github.com/grafana/grafana/blob/main/packages/grafana-data/src/valueFormats/categories.ts */
  readonly unit?: string;
  readonly decimals?: number;
  readonly states?: readonly State[];
  readonly thresholds?: Thresholds;
  /** Shown if there is no data. */
  readonly noValue?: string;
}

/** A number that is shown as a text. */
export interface State {
  readonly value: number;
  readonly text: string;
  readonly colour: string;
}

interface Thresholds {
  /** The colour below the first step, and of a missing value. */
  readonly base: string;
  readonly steps?: readonly { readonly from: number; readonly colour: string }[];
}

export const zeroIsGood: Thresholds = { base: colours.text, steps: [{ from: 0.5, colour: colours.bad }] };

export const zeroIsBad: Thresholds = { base: colours.bad, steps: [{ from: 0.5, colour: colours.text }] };

/** Always sets thresholds, because Grafana's default is green, and red from 80. */
export function colouredByValue(options: ValueOptions): StandardOptions {
  return {
    color: { mode: FieldColorModeId.Thresholds },
    ...fieldOptions({ unit: "none", thresholds: { base: colours.text }, ...options }),
  };
}

export function fieldOptions(options: ValueOptions): StandardOptions {
  const { states, thresholds, unit, decimals, noValue } = options;
  return {
    ...(unit !== undefined && { unit }),
    ...(decimals !== undefined && { decimals }),
    ...(noValue !== undefined && { noValue }),
    ...(states && { mappings: [valueMapping(states)] }),
    ...(thresholds && { thresholds: thresholdSteps(thresholds) }),
  };
}

function valueMapping(states: readonly State[]): ValueMap {
  const options = Object.fromEntries(
    states.map(({ value, text, colour }, index) => [value, { text, color: colour, index }]),
  );
  return { type: MappingType.ValueToText, options };
}

function thresholdSteps({ base, steps = [] }: Thresholds): ThresholdsConfig {
  return {
    mode: ThresholdsMode.Absolute,
    steps: [{ value: null, color: base }, ...steps.map(({ from, colour }) => ({ value: from, color: colour }))],
  };
}
