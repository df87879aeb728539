// The shipped dashboards. Parsing fails for a type of panel or transformation that grafana.test.ts does not cover.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import * as v from "valibot";

const transformationSchema = v.variant("id", [
  v.object({
    id: v.literal("joinByField"),
    // An inner join has no rows as soon as one query has none.
    options: v.strictObject({ byField: v.string(), mode: v.literal("outer") }),
  }),
  v.object({ id: v.literal("merge"), options: v.strictObject({}) }),
  v.object({
    id: v.literal("filterFieldsByName"),
    options: v.strictObject({
      include: v.strictObject({ names: v.optional(v.array(v.string()), []), pattern: v.optional(v.string()) }),
    }),
  }),
  v.object({
    id: v.literal("renameByRegex"),
    options: v.strictObject({ regex: v.string(), renamePattern: v.string() }),
  }),
  v.object({
    id: v.literal("organize"),
    options: v.strictObject({
      indexByName: v.record(v.string(), v.number()),
      renameByName: v.record(v.string(), v.string()),
    }),
  }),
  v.object({
    id: v.literal("sortBy"),
    // Grafana ignores all entries but the first.
    options: v.strictObject({ sort: v.strictTuple([v.object({ field: v.string() })]) }),
  }),
  v.object({
    id: v.literal("groupingToMatrix"),
    options: v.strictObject({ rowField: v.string(), columnField: v.string(), valueField: v.literal("Value") }),
  }),
]);

const panelSchema = v.object({
  id: v.number(),
  type: v.picklist(["stat", "state-timeline", "timeseries", "table"]),
  title: v.string(),
  gridPos: v.object({ x: v.number(), y: v.number(), w: v.number(), h: v.number() }),
  targets: v.array(
    v.object({
      refId: v.string(),
      expr: v.string(),
      instant: v.optional(v.boolean(), false),
      range: v.optional(v.boolean(), false),
      format: v.optional(v.string()),
      legendFormat: v.optional(v.string(), ""),
    }),
  ),
  transformations: v.optional(v.array(transformationSchema), []),
  fieldConfig: v.object({
    defaults: v.object({
      color: v.object({ mode: v.string() }),
      unit: v.optional(v.string()),
      noValue: v.optional(v.string()),
      mappings: v.optional(v.array(v.unknown()), []),
      thresholds: v.optional(v.object({ steps: v.array(v.object({ color: v.string() })) })),
      custom: v.optional(v.object({ minWidth: v.optional(v.number()), axisWidth: v.optional(v.number()) }), {}),
    }),
    overrides: v.array(
      v.object({
        matcher: v.object({ id: v.picklist(["byName", "byType"]), options: v.string() }),
        properties: v.array(v.object({ id: v.string(), value: v.unknown() })),
      }),
    ),
  }),
  options: v.record(v.string(), v.unknown()),
});

const rowSchema = v.object({
  ...v.pick(panelSchema, ["id", "title", "gridPos"]).entries,
  type: v.literal("row"),
  // An open row must have its panels after it, not in it.
  collapsed: v.literal(true),
  panels: v.array(panelSchema),
});

const dashboardSchema = v.object({
  uid: v.string(),
  panels: v.array(v.variant("type", [panelSchema, rowSchema])),
  templating: v.object({
    list: v.array(
      v.object({
        type: v.string(),
        name: v.string(),
        current: v.optional(v.object({ text: v.string(), value: v.string() })),
        refresh: v.optional(v.number()),
        query: v.union([v.string(), v.object({ query: v.string() })]),
      }),
    ),
  }),
  annotations: v.object({
    list: v.array(
      v.object({
        name: v.string(),
        expr: v.string(),
        useValueForTime: v.boolean(),
        hide: v.boolean(),
        enable: v.boolean(),
        filter: v.optional(v.object({ ids: v.array(v.number()) })),
      }),
    ),
  }),
});

export type Panel = v.InferOutput<typeof panelSchema>;

export interface ShippedDashboard extends v.InferOutput<typeof dashboardSchema> {
  /** Including those in collapsed rows. */
  readonly panels: Panel[];
  /** The panels that are not collapsed, and so are queried at each refresh. */
  readonly firstScreen: readonly Panel[];
  readonly rows: readonly v.InferOutput<typeof rowSchema>[];
}

export const cluster = readDashboard("dashboards/votequorum-cluster.json");
export const fleet = readDashboard("dashboards/votequorum-fleet.json");

export function queriesOf({ panels, annotations }: ShippedDashboard): readonly string[] {
  const targets = panels.flatMap((panel) => panel.targets);
  return [...targets, ...annotations.list].map(({ expr }) => expr);
}

export function panelOf({ panels }: ShippedDashboard, title: string): Panel {
  return panels.find((panel) => panel.title === title) ?? assert.fail(`There is no panel "${title}"`);
}

/** The query of a panel that has this legend, or else the first. */
export function queryOf(dashboard: ShippedDashboard, title: string, legend?: string): string {
  const { targets } = panelOf(dashboard, title);
  const found = targets.find(({ legendFormat }) => legend === undefined || legendFormat === legend);
  return found?.expr ?? assert.fail(`"${title}" has no query "${legend}"`);
}

/** The query of a column of a table that has several. */
export function columnOf(dashboard: ShippedDashboard, title: string, heading: string): string {
  const { targets, transformations } = panelOf(dashboard, title);
  const headings = transformations.find((step) => step.id === "organize")?.options.renameByName ?? {};
  const found = targets.find(({ refId }) => headings[`Value #${refId}`] === heading);
  return found?.expr ?? assert.fail(`"${title}" has no column "${heading}"`);
}

export function marksOf(name: string): ShippedDashboard["annotations"]["list"][number] {
  return cluster.annotations.list.find((marks) => marks.name === name) ?? assert.fail(`There are no marks "${name}"`);
}

/** The series of all queries of a panel. Those with a fixed legend have it in the label `legend`. */
export function seriesShownIn(dashboard: ShippedDashboard, title: string): string {
  return panelOf(dashboard, title)
    .targets.map(({ expr, legendFormat }) =>
      legendFormat.includes("{{") ? `(${expr})` : `label_replace(${expr}, "legend", "${legendFormat}", "", "")`,
    )
    .join("\nor ");
}

const mappingSchema = v.object({ options: v.record(v.string(), v.object({ text: v.string(), color: v.string() })) });

/** The states of a panel of the cluster dashboard. For a table, they are those of its first column that has any. */
export function statesOf(title: string): readonly { value: number; text: string; color: string }[] {
  const { defaults, overrides } = panelOf(cluster, title).fieldConfig;
  const ofColumns = overrides
    .flatMap(({ properties }) => properties)
    .flatMap(({ id, value }) => (id === "mappings" ? value : []));
  const mappings = [...defaults.mappings, ...ofColumns];
  const { options } =
    mappings.find((mapping) => v.is(mappingSchema, mapping)) ?? assert.fail(`"${title}" has no states`);
  return Object.entries(options).map(([value, state]) => ({ value: Number(value), ...state }));
}

/** The value that a panel of the cluster dashboard shows as this text. */
export function stateOf(title: string, text: string): number {
  return statesOf(title).find((state) => state.text === text)?.value ?? assert.fail(`"${title}" has no "${text}"`);
}

/** Replaces the variables as Grafana does, for the cluster "shop". */
export function interpolate(expr: string, stepSeconds = 1, rateInterval = "4m"): string {
  return expr
    .replaceAll("$cluster_name", "shop")
    .replaceAll("$other_jobs", "node")
    .replaceAll("$__range", "1h")
    .replaceAll("$__rate_interval", rateInterval)
    .replaceAll("$__interval", `${stepSeconds}s`);
}

export function readDashboard(path: string): ShippedDashboard {
  const parsed = v.parse(dashboardSchema, JSON.parse(readFileSync(path, "utf8")));
  const firstScreen = parsed.panels.filter((panel) => panel.type !== "row");
  const rows = parsed.panels.filter((panel) => panel.type === "row");
  const panels = [...firstScreen, ...rows.flatMap((row) => row.panels)];
  return { ...parsed, panels, firstScreen, rows };
}
