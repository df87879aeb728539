// What Grafana requires of the JSON. Each comment names the part of Grafana's source that the requirement comes from.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as v from "valibot";
import { colours } from "../../dashboards/fields.ts";
import { healthTable } from "../../src/state/health/table.ts";
import { cluster, fleet, marksOf, type Panel, panelOf, stateOf } from "./shipped.ts";

const panels = [...cluster.panels, ...fleet.panels];

// prepareTimelineFields replaces values by threshold steps, and getFieldLegendItem has no legend for a gradient.
test("state timelines have a fixed colour mode and a value mapping, so that Grafana shows their states", () => {
  for (const { title, fieldConfig } of panelsOf("state-timeline")) {
    assert.equal(fieldConfig.defaults.color.mode, "fixed", title);
    assert.equal(fieldConfig.defaults.mappings.length, 1, title);
  }
});

// getFieldLegendItem lists noValue as a state as soon as one node has a gap, and nullToValue turns "" into 0.
test("the gap that a fenced node leaves in a timeline is not labelled, and not drawn as a state", () => {
  for (const { title, fieldConfig } of panelsOf("state-timeline")) {
    const unset = { matcher: { id: "byType", options: "number" }, properties: [{ id: "noValue", value: null }] };
    assert.deepEqual(fieldConfig.overrides, [unset], title);
  }
});

// transformDFToTable makes a row of each sample, and lastNotNull would show an old value of a range as current.
test("tables and stats use instant queries, and timelines and charts use range queries", () => {
  for (const { type, title, targets } of panels) {
    const isOverTime = type === "state-timeline" || type === "timeseries";
    for (const { instant, range, format, legendFormat } of targets) {
      assert.deepEqual({ instant, range }, { instant: !isOverTime, range: isOverTime }, title);
      assert.equal(format === "table", type === "table", title);
      if (isOverTime) assert.notEqual(legendFormat, "", title);
    }
  }
});

// createNoValuesFieldDisplay takes the colour of the lowest threshold, which is green by default.
test("a stat panel without data is not green", () => {
  for (const { title, fieldConfig, options } of panelsOf("stat")) {
    const base = fieldConfig.defaults.thresholds?.steps[0]?.color;
    assert.ok(base !== undefined && base !== colours.good, title);
    if (options["colorMode"] === "background_solid") assert.equal(base, colours.unknown, title);
  }
});

// TablePanel shows only the first of several frames, and getValueText names the values of several queries "Value #A".
test("a table shows all of its queries", () => {
  for (const { title, targets, transformations } of panelsOf("table")) {
    if (targets.length === 1) continue;
    const [join, filter] = transformations;
    assert.ok(join?.id === "joinByField" || join?.id === "merge", title);
    assert.equal(filter?.id, "filterFieldsByName", title);
    const values = targets.map(({ refId }) => `Value #${refId}`);
    const shown = filter.options.include.names.filter((name) => name.startsWith("Value"));
    assert.deepEqual(shown, values.slice(0, shown.length), title);
  }
});

// sortBy and byName match display names, and silently do nothing if there is no such field.
test("the sort field and the overrides of each table refer to columns that exist", () => {
  for (const panel of panelsOf("table")) {
    const last = panel.transformations.at(-1);
    // A matrix is sorted by labels before it is built.
    assert.ok(last?.id === "sortBy" || last?.id === "groupingToMatrix", panel.title);
    const sorted = last.id === "sortBy" ? [last.options.sort[0].field] : [];
    const overridden = panel.fieldConfig.overrides
      .filter(({ matcher }) => matcher.id === "byName")
      .map(({ matcher }) => matcher.options);
    for (const name of [...sorted, ...overridden]) {
      assert.ok(namedColumns(panel).includes(name), `${panel.title}: ${name}`);
    }
  }
});

// getDisplayProcessor maps strings too, and setDynamicConfigValue adds to default mappings instead of replacing them.
test('a node named "1" is not shown as the state with that number', () => {
  for (const { title, fieldConfig } of panelsOf("table")) {
    assert.deepEqual(fieldConfig.defaults.mappings, [], title);
  }
});

// getDisplayProcessor converts a text to a number unless its unit is "string", and a space converts to 0.
test('a blank label is not shown as 0, and the node "007" not as 7', () => {
  for (const { title, fieldConfig, transformations } of panelsOf("table")) {
    const valueColumns = transformations
      .flatMap(({ id, options }) => (id === "organize" ? Object.entries(options.renameByName) : []))
      .filter(([field]) => field.startsWith("Value"))
      .map(([, heading]) => heading);
    for (const { matcher, properties } of fieldConfig.overrides) {
      const isLabel = matcher.id === "byName" && !valueColumns.includes(matcher.options);
      const isText = properties.some(({ id, value }) => id === "unit" && value === "string");
      assert.equal(isText, isLabel, `${title}: ${matcher.options}`);
    }
  }
});

// prepareTimelineFields shows noValue only if there is no frame, and filterFields drops a frame without fields.
test("a timeline without any data says so in one line of its own words", () => {
  for (const { title, transformations } of panelsOf("state-timeline")) {
    assert.equal(transformations[0]?.id, "filterFieldsByName", title);
  }
});

// getDisplayProcessor shows noValue in each empty cell.
test("the text for an empty table does not appear in empty cells", () => {
  for (const { title, fieldConfig } of panelsOf("table")) {
    for (const { matcher, properties } of fieldConfig.overrides) {
      const isRowHeading = matcher.options.includes("\\");
      const noValue = properties.find(({ id }) => id === "noValue");
      assert.ok(isRowHeading || noValue?.value === "", title);
    }
  }
});

// The table panel's minWidth is 150 pixels by default. computeColWidths shares what is left equally, and a column whose
// minimum is above its share pushes the last one out of the panel.
test("all columns fit a screen of 1280 pixels, with five nodes", () => {
  for (const panel of panelsOf("table")) {
    const { title, gridPos, fieldConfig, transformations } = panel;
    const properties = fieldConfig.overrides.flatMap((override) => override.properties);
    const pixelsOf = (wanted: string) => properties.flatMap(({ id, value }) => (id === wanted ? Number(value) : []));
    const isMatrix = transformations.some(({ id }) => id === "groupingToMatrix");
    const fixed = pixelsOf("custom.width");
    const flexibleColumns = namedColumns(panel).length + (isMatrix ? 5 : 0) - fixed.length;
    const hasWidth = ({ properties: own }: (typeof fieldConfig.overrides)[number]) =>
      own.some(({ id }) => id === "custom.width");
    const minimums = fieldConfig.overrides
      .filter((override) => !hasWidth(override))
      .flatMap((override) =>
        override.properties.flatMap(({ id, value }) => (id === "custom.minWidth" ? Number(value) : [])),
      );
    const widestMinimum = Math.max(fieldConfig.defaults.custom.minWidth ?? 150, ...minimums);
    // "Firing alerts" never has the columns "Alert" and "Alerts" at the same time.
    const shown = title === "Firing alerts" ? fixed.slice(1) : fixed;
    const pixels = shown.reduce((sum, width) => sum + width, 0) + flexibleColumns * widestMinimum;
    assert.ok(pixels < (1280 * gridPos.w) / 24, title);
  }
});

// getLinksSupplier encodes variables like encodeURI, which leaves & and + as they are.
test("a link opens the right cluster, whatever its name", () => {
  const urls = panelsOf("table")
    .flatMap(({ fieldConfig }) => fieldConfig.overrides)
    .flatMap(({ properties }) => properties.filter(({ id }) => id === "links"))
    .flatMap(({ value }) => v.parse(v.array(v.object({ url: v.string() })), value))
    .map(({ url }) => url)
    .filter((url) => url.startsWith(`/d/${cluster.uid}?`));
  assert.notEqual(urls.length, 0);
  for (const url of urls) {
    assert.ok(url.includes("var-cluster_name=${__value.text:percentencode}"), url);
  }
});

// processEvents reads each value as milliseconds, and makes a lower value the end of the previous mark.
test("annotations have one series per node, so that a fenced node's mark does not end before it starts", () => {
  const timed = cluster.annotations.list
    .flatMap(({ expr }) => expr.split("\n"))
    .filter((line) => line.includes("_timestamp_seconds"));
  assert.equal(timed.length, 4);
  for (const line of timed) assert.match(line, /\bmax by \(node_name\) /);
  for (const { name, useValueForTime } of cluster.annotations.list) assert.ok(useValueForTime, name);
});

// The state timeline divides its height among the rows, whatever the size of their labels.
test("the names of 12 nodes fit beside the timeline", () => {
  const pixels = panelOf(cluster, "Quorum on each node").gridPos.h * 38 - 100;
  assert.ok(pixels / 12 >= 12);
});

// The transformation sortBy cannot sort numbers with empty cells, and the row of a quorum device has no losses.
test("the table of nodes has the worst state first, and then the most losses", () => {
  assert.deepEqual(panelOf(cluster, "Nodes").options["sortBy"], [
    { displayName: "State", desc: true },
    { displayName: "Losses", desc: true },
  ]);
});

// The panel sorts by the values of a column, and not by the texts that they are shown as.
test("the table of findings has the critical ones first, and then the order of the nodes", () => {
  const title = "What each node warns of";
  assert.ok(stateOf(title, "critical") < stateOf(title, "warning"));
  assert.deepEqual(panelOf(cluster, title).options["sortBy"], [
    { displayName: "Severity", desc: false },
    { displayName: "Node", desc: false },
  ]);
});

// computeColWidths shares what the fixed columns leave equally among the others.
test("the table of alerts has room for a node name of 15 characters on a screen of 1366 pixels", () => {
  const [marginPixels, paddingPixels, namePixels] = [24, 26, 140];
  const { gridPos, fieldConfig } = panelOf(cluster, "Firing alerts");
  // "Alerts" appears only in place of "Alert".
  const columns = fieldConfig.overrides.filter(({ matcher }) => matcher.options !== "Alerts");
  const widthOf = ({ properties }: (typeof columns)[number]) => properties.find(({ id }) => id === "custom.width");
  const fixed = columns.flatMap((column) => widthOf(column) ?? []).map(({ value }) => Number(value));
  const room = ((1366 - marginPixels) * gridPos.w) / 24 - paddingPixels;
  const share = (room - fixed.reduce((sum, width) => sum + width, 0)) / (columns.length - fixed.length);
  const node = columns.find(({ matcher }) => matcher.options === "Node") ?? assert.fail();
  assert.ok(Number(widthOf(node)?.value ?? share) >= namePixels);
});

// The state timeline cuts a label at the end of its bar.
test("the bars of a timeline carry no text", () => {
  for (const { title, options } of panelsOf("state-timeline")) assert.equal(options["showValue"], "never", title);
});

// Without axisWidth, each panel fits its axis to its own labels.
test("the states of the nodes and the votes have the same time axis", () => {
  const [states, votes] = ["Quorum on each node", "Votes"].map((title) => {
    const { gridPos, fieldConfig } = panelOf(cluster, title);
    return [gridPos.x, gridPos.w, fieldConfig.defaults.custom.axisWidth ?? assert.fail(title)];
  });
  assert.deepEqual(states, votes);
});

// stringToJsRegex anchors a pattern at both ends.
test("a long name is shortened to fit beside the timeline, and keeps what tells it from the others", () => {
  const { transformations } = panelOf(cluster, "Quorum on each node");
  const renamings = transformations.filter((step) => step.id === "renameByRegex").map(({ options }) => options);
  const shown = (name: string) =>
    renamings.reduce((text, { regex, renamePattern }) => text.replace(new RegExp(`^${regex}$`), renamePattern), name);
  const expected = {
    "node1.dc2": "node1.dc2",
    "192.168.100.104": "192.168.100.104",
    "pve-node-01.dc1.example.com": "pve-node-01",
    "sap-hana-production-db-05.example.com": "sap-han…n-db-05",
  };
  assert.deepEqual(Object.keys(expected).map(shown), Object.values(expected));
});

// PanelDataErrorView and createNoValuesFieldDisplay show noValue for a failed query too.
test("no panel gives good news while Prometheus is down", () => {
  for (const { title, fieldConfig } of panels) {
    assert.match(fieldConfig.defaults.noValue ?? "", /^(Unknown|None reported)/, title);
  }
});

// getValueMappingResult takes the first mapping that matches, and a link gets the mapped text as __value.text.
test("each finding links to its runbook, and one of a newer exporter to the general one", () => {
  const { overrides } = panelOf(cluster, "What each node warns of").fieldConfig;
  const { properties } = overrides.find(({ matcher }) => matcher.options === "Runbook") ?? assert.fail();
  const valueOf = (wanted: string) => properties.find(({ id }) => id === wanted)?.value;
  const text = v.object({ text: v.string() });
  const [known, others] = v.parse(
    v.strictTuple([
      v.object({ options: v.record(v.string(), text) }),
      v.object({ options: v.object({ pattern: v.literal("\\S+"), result: text }) }),
    ]),
    valueOf("mappings"),
  );
  assert.deepEqual(Object.keys(known.options), Object.keys(healthTable));
  assert.equal(known.options["link-loss"]?.text, "CorosyncLinkDegraded");
  assert.equal(others.options.result.text, "CorosyncHealthWarning");
  assert.match(JSON.stringify(valueOf("links")), /runbooks\/\$\{__value\.text\}\.md/);
});

test("a finding is shown as its code and what that means, unless both are the same words", () => {
  const { overrides } = panelOf(cluster, "What each node warns of").fieldConfig;
  const column = JSON.stringify(overrides.find(({ matcher }) => matcher.options === "Finding"));
  assert.match(column, /"link-down":\{"text":"link-down: a link is down"\}/);
  assert.match(column, /"no-quorum":\{"text":"no-quorum"\}/);
});

test("the host of a quorum device is only text, and no link", () => {
  for (const [panel, heading] of [
    [panelOf(cluster, "Settings of the quorum device"), "Host"],
    [panelOf(fleet, "Quorum devices and their clusters"), "Configured host"],
  ] as const) {
    const column = panel.fieldConfig.overrides.find(({ matcher }) => matcher.options === heading);
    assert.deepEqual(
      column?.properties.map(({ id }) => id),
      ["noValue", "unit", "custom.wrapText"],
    );
  }
});

// validateAndUpdate selects the first option if the new ones lack the chosen one. An error leaves no options.
test("the list of clusters is read only when the dashboard is opened, and has those that are down", () => {
  const variable = cluster.templating.list.find(({ name }) => name === "cluster_name");
  assert.equal(variable?.refresh, 1);
  assert.match(JSON.stringify(variable.query), /\binstance:votequorum_cluster:last\b/);
});

// Each annotation that is not hidden has a switch, and more than two of them take a second line on a laptop.
test("the timeline marks each loss by default, and other marks are off until somebody switches them on", () => {
  assert.deepEqual(
    cluster.annotations.list.map(({ name, enable, hide }) => ({ name, enable, hide })),
    [
      { name: "Quorum losses", enable: true, hide: true },
      { name: "Events", enable: false, hide: false },
      { name: "Expected votes", enable: false, hide: false },
    ],
  );
  assert.deepEqual(marksOf("Quorum losses").filter, { ids: [panelOf(cluster, "Quorum on each node").id] });
});

// A data source variable gets defaultOptionEnabled only if both its current text and value are "default".
test("of several Prometheus data sources, the default one is selected", () => {
  for (const { templating } of [cluster, fleet]) {
    const variable = templating.list.find(({ type }) => type === "datasource");
    assert.deepEqual(variable?.current, { text: "default", value: "default" });
  }
});

// The rule panel-units of Grafana's dashboard-linter.
test("every panel with numbers has a unit", () => {
  for (const { type, title, fieldConfig } of panels) {
    if (type !== "state-timeline") assert.ok(fieldConfig.defaults.unit, title);
  }
});

function panelsOf(type: Panel["type"]): readonly Panel[] {
  const found = panels.filter((panel) => panel.type === type);
  assert.notEqual(found.length, 0);
  return found;
}

/** The columns whose names do not depend on the data. */
function namedColumns({ transformations }: Panel): readonly string[] {
  return transformations.flatMap(({ id, options }) => {
    if (id === "organize") return Object.values(options.renameByName);
    if (id === "groupingToMatrix") return `${options.rowField}\\${options.columnField}`;
    return [];
  });
}
