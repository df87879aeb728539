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

/** Distinguishable for colour-blind readers (Okabe and Ito). Each colour comes with a text. */
export const colours = {
  good: "#009E73",
  /** Only for backgrounds, because it is too light for text. */
  warning: "#F5BB00",
  bad: "#D55E00",
  /** For a split brain, which a timeline has to tell from the quorum loss before it. */
  worst: "#8B1A00",
  unknown: "#B8609A",
  /** For what is neither good nor bad in itself. */
  neutral: "#56B4E9",
  text: "text",
  transparent: "transparent",
} as const;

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
