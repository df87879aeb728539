// Builds a dashboard from rows of panels, with variables, links and annotations.
import {
  type AnnotationQuery,
  type Dashboard as GrafanaDashboard,
  DashboardCursorSync,
  type DashboardLink,
  type GridPos,
  type Panel,
  type RowPanel,
  type VariableModel,
  VariableRefresh,
  VariableSort,
} from "@grafana/schema";
import { RUNBOOKS_URL } from "../scripts/homepage.ts";
import { colours } from "./fields.ts";
import { datasource } from "./panels.ts";
import { THIS_CLUSTER } from "./queries.ts";
import { UP_TO_POINT } from "./steps.ts";
import type { Column } from "./tables.ts";

export interface Dashboard {
  /** Never change it, because links and bookmarks contain it. */
  readonly uid: string;
  readonly title: string;
  readonly description: string;
  /** Adds the variable `$cluster_name`. */
  readonly isOfOneCluster: boolean;
  /** The first screen. */
  readonly rows: readonly Row[];
  readonly sections: readonly Section[];
  /** The panels of the first screen in which the marks of events would hide the data. */
  readonly unmarked?: readonly Panel[];
}

/** What Grafana calls a collapsed row. Its queries run only when it is opened. */
export interface Section {
  readonly title: string;
  readonly rows: readonly Row[];
}

/** Panels side by side, each with its width. A row has 24 columns. */
export function row(height: number, ...cells: readonly Cell[]): Row {
  return { height, cells };
}

interface Row {
  readonly height: number;
  readonly cells: readonly Cell[];
}

/** One panel, or lower rows that are stacked beside a tall panel. */
type Cell = { readonly width: number } & ({ readonly panel: Panel } | { readonly rows: readonly Row[] });

const TAG = "corosync";

/** For a column with names of alerts. */
export const runbookLink = { title: "Open the runbook", url: `${RUNBOOKS_URL}/\${__value.text}.md` };

export const clusterColumn: Column = {
  heading: "Cluster",
  label: "cluster_name",
  // On a phone, this leaves room for one more column.
  minWidth: 180,
  link: {
    title: "Open the cluster dashboard",
    url: "/d/votequorum-cluster?var-datasource=${datasource}&var-cluster_name=${__value.text:percentencode}&${__url_time_range}",
  },
};

export function dashboardJson(dashboard: Dashboard): GrafanaDashboard {
  const { uid, title, description, isOfOneCluster, unmarked = [] } = dashboard;
  const panels = place(dashboard);
  const unmarkedIds = unmarked.flatMap((panel) => panels.find((placed) => placed.title === panel.title)?.id ?? []);
  return {
    uid,
    title,
    description,
    tags: [TAG],
    schemaVersion: 38,
    refresh: "30s",
    time: { from: "now-1h", to: "now" },
    graphTooltip: DashboardCursorSync.Crosshair,
    links: [
      { ...plainLink, type: "dashboards", title: "Corosync", tags: [TAG], includeVars: true, keepTime: true },
      {
        ...plainLink,
        type: "link",
        title: "Runbooks",
        icon: "doc",
        url: `${RUNBOOKS_URL}/README.md`,
        targetBlank: true,
      },
    ],
    templating: { list: [datasourceVariable, ...(isOfOneCluster ? [clusterVariable] : [])] },
    annotations: {
      list: isOfOneCluster
        ? [
            mark("Quorum gained", "quorum_gain", colours.good),
            mark("Node reset", "reset", colours.unreachable),
            expectedVotesMark,
            // Grafana draws the last mark on top. In a long time range, a loss shares its pixel with what follows it.
            mark("Quorum lost", "quorum_loss", colours.bad),
          ].map((annotation) => ({ ...annotation, filter: { exclude: true, ids: unmarkedIds } }))
        : [],
    },
    panels,
  };
}

const plainLink: Omit<DashboardLink, "type" | "title"> = {
  asDropdown: false,
  icon: "external link",
  includeVars: false,
  keepTime: false,
  tags: [],
  targetBlank: false,
  tooltip: "",
};

const datasourceVariable: VariableModel = {
  type: "datasource",
  name: "datasource",
  label: "Data source",
  query: "prometheus",
  // Otherwise Grafana selects the first data source by name.
  current: { selected: true, text: "default", value: "default" },
};

const clusterVariable: VariableModel = {
  type: "query",
  name: "cluster_name",
  label: "Cluster",
  datasource,
  query: {
    // The recorded series has the clusters that have been down for longer than the time range.
    query: 'label_values({__name__=~"votequorum_up|instance:votequorum_cluster:last", cluster_name!=""}, cluster_name)',
    refId: "cluster_name",
  },
  // Not with each refresh: Grafana selects the first cluster whenever the answer lacks the chosen one.
  refresh: VariableRefresh.onDashboardLoad,
  sort: VariableSort.alphabeticalAsc,
};

/** Grafana publishes no type for the annotations of this data source. */
interface PrometheusAnnotation extends AnnotationQuery {
  readonly expr: string;
  readonly useValueForTime: boolean;
  readonly titleFormat: string;
  readonly step: string;
}

/**
 * An annotation at the time of the event, not of the scrape. One series per node, because Grafana needs values that never
 * fall, and the maximum of a cluster falls when a node is fenced.
 */
function mark(name: string, event: string, iconColor: string): PrometheusAnnotation {
  const metric = `votequorum_last_${event}_timestamp_seconds`;
  return {
    name,
    datasource,
    enable: true,
    hide: true,
    iconColor,
    expr: `max by (node_name) (${metric}{${THIS_CLUSTER}} > 0) * 1000`,
    useValueForTime: true,
    titleFormat: `${name}: {{node_name}}`,
    step: "15s",
  };
}

const VOTE_CHANGES = `votequorum_expected_votes_changes_total{${THIS_CLUSTER}}`;

/**
 * The exporter has no time for this event. The mark is at the end of the step in which a scrape showed it, so that forced
 * quorum is never drawn before the loss that led to it.
 */
const expectedVotesMark: PrometheusAnnotation = {
  name: "Expected votes changed",
  datasource,
  enable: true,
  hide: true,
  iconColor: colours.warning,
  expr: `group by (direction) (
  last_over_time(${VOTE_CHANGES}[$__interval])
  > last_over_time(${VOTE_CHANGES}${UP_TO_POINT} offset $__interval)
) * time() * 1000`,
  useValueForTime: true,
  titleFormat: "Expected votes changed: {{direction}} (approximate time)",
  step: "15s",
};

function place({ rows, sections }: Dashboard): (Panel | RowPanel)[] {
  let id = 0;
  function at(gridPos: GridPos): Pick<RowPanel, "id" | "gridPos"> {
    id += 1;
    return { id, gridPos };
  }
  function placeRows(stacked: readonly Row[], top: number, left = 0): Panel[] {
    return stacked.flatMap(({ height, cells }, index) => {
      const y = top + heightOf(stacked.slice(0, index));
      let x = left;
      return cells.flatMap((cell) => {
        const placed =
          "rows" in cell ? placeRows(cell.rows, y, x) : { ...at({ x, y, w: cell.width, h: height }), ...cell.panel };
        x += cell.width;
        return placed;
      });
    });
  }
  function placeSection(section: Section, index: number): RowPanel {
    const y = heightOf(rows) + index;
    return {
      ...at({ x: 0, y, w: 24, h: 1 }),
      type: "row",
      title: section.title,
      collapsed: true,
      panels: placeRows(section.rows, y + 1),
    };
  }
  return [...placeRows(rows, 0), ...sections.map(placeSection)];
}

function heightOf(rows: readonly Row[]): number {
  return rows.reduce((sum, { height }) => sum + height, 0);
}
