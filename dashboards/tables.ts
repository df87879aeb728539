// Table panels, and the transformations that build them from instant queries.
import {
  type DataTransformerConfig,
  type FieldConfig,
  type Panel,
  TableCellBackgroundDisplayMode,
  TableCellDisplayMode,
  TableCellHeight,
  type TableOptions as PanelOptions,
} from "@grafana/schema";
import type * as Table from "@grafana/schema/dist/esm/raw/composable/table/panelcfg/x/TablePanelCfg_types.gen";
import {
  colouredByValue,
  colours,
  fieldOptions,
  NO_DATA,
  shownAs,
  type State,
  type Texts,
  type ValueOptions,
  withoutDomainOrPort,
} from "./fields.ts";
import { type Heading, type Override, override, panel, refId, target } from "./panels.ts";

export interface Column extends ValueOptions {
  readonly heading: string;
  /** One series per row. */
  readonly expr?: string;
  /** Shows this label instead of the value. */
  readonly label?: string;
  readonly texts?: Texts;
  /** In pixels. */
  readonly width?: number;
  readonly minWidth?: number;
  /** Shows long host names without their domain, and long addresses without their port. */
  readonly isShortened?: boolean;
  readonly link?: { readonly title: string; readonly url: string };
}

interface TableOptions extends Heading {
  /** The label that joins the queries into rows. Not needed for a single query. */
  readonly by?: string;
  readonly columns: readonly Column[];
  /**
   * Queries for further rows of a table with a single query. Only their labels are shown. Such a table shows
   * `noValue` only if Prometheus does not respond, so one of them has to say why there is no other row.
   */
  readonly moreRows?: readonly string[];
  /** The heading of a column. Grafana sorts numbers correctly only if every row has one. */
  readonly sortBy: string;
  /** The heading of a column that decides between equal rows. It may have empty cells. */
  readonly thenBy?: string;
  readonly isDescending?: boolean;
  /** Shown if there are no rows, and if Prometheus does not respond. */
  readonly noValue?: string;
}

interface MatrixOptions extends Heading {
  readonly expr: string;
  readonly rowLabel: string;
  readonly columnLabel: string;
  /** Of the first column. */
  readonly heading: string;
  readonly states: readonly State[];
}

/** Grafana's default of 150 pixels would push the last columns out of the panel. */
const MIN_COLUMN_WIDTH = 75;

const tableOptions = { showHeader: true, cellHeight: TableCellHeight.Sm } satisfies Partial<PanelOptions>;

/** Without this, Grafana repeats the text for an empty table in each empty cell. */
const blankIfEmpty = { noValue: "" };

/** With any other unit, Grafana shows a label as a number if it can: a blank one as 0, and the node "007" as 7. */
const asText = { unit: "string" };

type CellOptions = Partial<Table.FieldConfig>;

const filledCells: CellOptions = {
  cellOptions: { type: TableCellDisplayMode.ColorBackground, mode: TableCellBackgroundDisplayMode.Basic },
};

/** A name that is too long for its column takes further lines. Grafana before 12.2 ignores this. */
const wrapped: CellOptions = { wrapText: true };

const colouredText: CellOptions = { cellOptions: { type: TableCellDisplayMode.ColorText } };

/** For filled cells whose value is none of the states. */
const noFill = fieldOptions({ thresholds: { base: colours.transparent } });

export function table(options: TableOptions): Panel {
  const { by, columns, moreRows = [], sortBy, thenBy, isDescending = false, noValue = NO_DATA } = options;
  const queries = [...columns.flatMap(({ expr }) => expr ?? []), ...moreRows];
  const join = { id: "joinByField", options: { byField: by, mode: "outer" } };
  return {
    ...panel("table", options),
    targets: queries.map((expr, index) => target(expr, { refId: refId(index), instant: true, format: "table" })),
    transformations: [
      ...(by === undefined ? [] : [join]),
      ...(moreRows.length === 0 ? [] : [{ id: "merge", options: {} }]),
      ...selectColumns(columns, queries),
      // The sorts are stable, so rows with the same value stay in the order of their names.
      ...columns.filter(({ label }) => label !== undefined && label === by).map(({ heading }) => sort(heading)),
      sort(sortBy, isDescending),
    ],
    fieldConfig: { defaults: tableDefaults({ noValue }), overrides: columns.map(columnOverride) },
    options: {
      ...tableOptions,
      // Unlike the transformation, the panel itself can sort a column with empty cells.
      ...(thenBy !== undefined && {
        sortBy: [sortBy, thenBy].map((displayName) => ({ displayName, desc: isDescending })),
      }),
    } satisfies Partial<PanelOptions>,
  };
}

/** A query for a row of a table, which has this text in a label while the condition has a result. */
export function textRow(label: string, text: string, condition: string): string {
  return `label_replace(${condition}, "${label}", "${text}", "", "")`;
}

/**
 * If a refresh adds columns to a table, Grafana ignores their widths and fits them to their first content for good, which
 * cuts off longer texts later. A space in each missing label keeps the number of columns the same.
 */
export function blankIfMissing(expr: string, labels: readonly string[]): string {
  return labels.reduce(
    (filled, label) => `label_replace(${filled}, "${label}", " ", "${label}", "")`,
    `${expr}\n# A space in each missing label keeps its column in the table.\n`,
  );
}

/** One cell for each combination of two labels. Rows and columns with the lowest sum come first. */
export function matrix(options: MatrixOptions): Panel {
  const { expr, rowLabel, columnLabel, heading, states } = options;
  const firstColumn = `${rowLabel}\\${columnLabel}`;
  // Labels are sorted as text, so the offset gives all sums the same number of digits.
  const rankBy = (label: string, rank: string) =>
    `* on (${label}) group_left (${rank}) count_values by (${label}) ("${rank}", 1000 + sum by (${label}) (${expr}))`;
  const ranked = `${expr}
# Add the sum of each row as a label, by which the rows are sorted.
${rankBy(rowLabel, "row_rank")}
# Add the sum of each column as a label, by which the columns are sorted.
${rankBy(columnLabel, "column_rank")}`;
  return {
    ...panel("table", options),
    targets: [target(ranked, { instant: true, format: "table" })],
    transformations: [
      // The sorts are stable, and the matrix has its rows and columns in the order in which they first appear.
      ...[columnLabel, "column_rank", rowLabel, "row_rank"].map((label) => sort(label)),
      { id: "groupingToMatrix", options: { rowField: rowLabel, columnField: columnLabel, valueField: "Value" } },
    ],
    fieldConfig: {
      defaults: tableDefaults({ noValue: NO_DATA }),
      overrides: [
        override({ id: "byName", options: firstColumn }, { displayName: heading, ...asText }),
        // Only for the cells: a node without a name is labelled "1", which is also a state.
        override(
          { id: "byType", options: "number" },
          { ...blankIfEmpty, ...noFill, ...fieldOptions({ states }), custom: filledCells },
        ),
      ],
    },
    options: tableOptions,
  };
}

function selectColumns(columns: readonly Column[], queries: readonly string[]): readonly DataTransformerConfig[] {
  const fieldOf = ({ label, expr = "" }: Column): string => {
    if (label !== undefined) return label;
    if (queries.length === 1) return "Value";
    return `Value #${refId(queries.indexOf(expr))}`;
  };
  const names = columns.map(fieldOf);
  return [
    { id: "filterFieldsByName", options: { include: { names } } },
    {
      id: "organize",
      options: {
        indexByName: Object.fromEntries(names.map((name, index) => [name, index])),
        renameByName: Object.fromEntries(columns.map((column) => [fieldOf(column), column.heading])),
      },
    },
  ];
}

function sort(field: string, isDescending = false): DataTransformerConfig {
  return { id: "sortBy", options: { sort: [{ field, desc: isDescending }] } };
}

function tableDefaults(options: ValueOptions): FieldConfig {
  return { ...colouredByValue(options), custom: { align: "left", minWidth: MIN_COLUMN_WIDTH } satisfies CellOptions };
}

function columnOverride(column: Column): Override {
  const { heading, label, texts, states, thresholds, width, minWidth, isShortened = false, link } = column;
  return override(
    { id: "byName", options: heading },
    {
      ...blankIfEmpty,
      ...(label !== undefined && asText),
      ...(isShortened && withoutDomainOrPort),
      ...(texts && shownAs(texts)),
      ...(states && noFill),
      ...fieldOptions(column),
      ...(link && { links: [link] }),
      custom: {
        ...(states && filledCells),
        ...(thresholds && colouredText),
        ...(width !== undefined && { width }),
        ...(minWidth !== undefined && { minWidth }),
        ...(label !== undefined && wrapped),
      } satisfies CellOptions,
    },
  );
}
