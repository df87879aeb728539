// How Grafana shows a value: its unit, text and colour.
import {
  FieldColorModeId,
  type FieldConfig,
  MappingType,
  type ThresholdsConfig,
  ThresholdsMode,
  type ValueMap,
  type ValueMapping,
} from "@grafana/schema";

/** The options of a field that all types of panels have. */
export type StandardOptions = Omit<FieldConfig, "custom">;

/**
 * The colours of both dashboards. Those of states also differ for colour-blind readers, which test/dashboards/colours.test.ts
 * checks, and each state comes with a text.
 */
export const colours = {
  good: "#1B7F6B",
  /** For what can wait. It is only for backgrounds, because it is too light for text. */
  warning: "#FFEB66",
  /** For what needs a person now. */
  urgent: "#E5252F",
  forced: "#F58F29",
  blocked: "#7A0012",
  splitBrain: "#DB30B8",
  /** For a node that has left or reports nothing, as in every reboot. On a darker grey, Grafana would write in white. */
  down: "#B8B8B8",
  /** For a daemon that does not answer on a host that does. */
  unresponsive: "#3B4A6B",
  /** For a panel whose query has no result. */
  unknown: "#6B6B6B",
  /** For a number that deserves a look. Grafana adapts a named colour to the theme, so it can be read in both. */
  notable: "semi-dark-orange",
  /** For what is neither good nor bad in itself. */
  neutral: "#3D9BD9",
  text: "text",
  transparent: "transparent",
} as const;

/** Grafana shows the same text for a query that failed as for one without a result, so it has to be true of both. */
export const NO_DATA = "Unknown: no data from the nodes, or from Prometheus";

/** Matches a host name of over 15 characters, and captures its first part. That has a letter, which an address does not. */
export const LONG_NAME_WITH_DOMAIN = "(?=.{16})([^.]*[a-zA-Z][^.]*)\\..*";

const LONG_ADDRESS_WITH_PORT = "(?=.{16})(.+):\\d+";

/** For a narrow column. A table wraps a text at hyphens, but not at dots. */
export const withoutDomainOrPort: StandardOptions = {
  mappings: [LONG_NAME_WITH_DOMAIN, LONG_ADDRESS_WITH_PORT].map((pattern, index) => ({
    type: MappingType.RegexToText,
    options: { pattern, result: { text: "$1", index } },
  })),
};

/** What is shown in place of the values of a label. */
export interface Texts {
  readonly byLabel: Readonly<Record<string, string>>;
  /** For any other value that is not blank. By default, it is shown as it is. */
  readonly otherwise?: string;
}

export function shownAs({ byLabel, otherwise }: Texts): StandardOptions {
  const options = Object.fromEntries(Object.entries(byLabel).map(([label, text]) => [label, { text }]));
  const mappings: ValueMapping[] = [{ type: MappingType.ValueToText, options }];
  // The first mapping that matches decides.
  if (otherwise !== undefined) {
    mappings.push({ type: MappingType.RegexToText, options: { pattern: "\\S+", result: { text: otherwise } } });
  }
  return { mappings };
}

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

export const zeroIsGood: Thresholds = { base: colours.text, steps: [{ from: 0.5, colour: colours.notable }] };

export const zeroIsBad: Thresholds = { base: colours.notable, steps: [{ from: 0.5, colour: colours.text }] };

/** For a table, which can have hundreds of rows, so that only its problems have a colour. */
export function withoutGreen(states: readonly State[]): readonly State[] {
  return states.map((state) => (state.colour === colours.good ? { ...state, colour: colours.transparent } : state));
}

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
