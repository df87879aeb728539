// Builds a dashboard from rows of panels, with variables and links.
import {
  type Dashboard as GrafanaDashboard,
  DashboardCursorSync,
  type DashboardLink,
  type Panel,
  type RowPanel,
  VariableHide,
  type VariableModel,
  VariableRefresh,
  VariableSort,
} from "@grafana/schema";
import { RUNBOOKS_URL } from "../scripts/homepage.ts";
import { marks } from "./marks.ts";
import { datasource } from "./panels.ts";
import { THIS_CLUSTER } from "./queries.ts";
import { OTHER_JOBS } from "./steps.ts";
import type { Column } from "./tables.ts";

export interface Dashboard {
  /** Never change it, because links and bookmarks contain it. */
  readonly uid: string;
  readonly title: string;
  readonly description: string;
  /** Adds the variable `$cluster_name`. */
  readonly isOfOneCluster: boolean;
  /** What is not collapsed. It begins with the first screen. */
  readonly rows: readonly Row[];
  readonly sections: readonly Section[];
}

/** What Grafana calls a collapsed row. Its queries run only when it is opened. */
export interface Section {
  /** Sections and panels share one range of IDs. */
  readonly id: number;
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

interface Cell {
  readonly panel: Panel;
  readonly width: number;
}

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
  const { uid, title, description, isOfOneCluster } = dashboard;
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
    templating: { list: [datasourceVariable, ...(isOfOneCluster ? [clusterVariable, otherJobsVariable] : [])] },
    annotations: { list: isOfOneCluster ? [...marks] : [] },
    panels: place(dashboard),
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

/**
 * `up` has no label cluster_name, and reading it for all targets of a site is slow. The variable lists the jobs to leave out,
 * so that an empty or outdated list costs only time, and hides no failed scrape.
 */
const otherJobsVariable: VariableModel = {
  type: "query",
  name: OTHER_JOBS,
  description: "The jobs that do not scrape this cluster. The timelines skip their targets.",
  // eslint-disable-next-line @typescript-eslint/no-unsafe-enum-assignment -- The package declares this enum twice, and exports the other one.
  hide: VariableHide.hideVariable,
  skipUrlSync: true,
  datasource,
  query: {
    query: `query_result(group by (job) (up) unless on (job) present_over_time(votequorum_up{${THIS_CLUSTER}}[$__range]))`,
    refId: OTHER_JOBS,
  },
  regex: '/job="(.+)"/',
  multi: true,
  includeAll: true,
  current: { selected: true, text: "All", value: "$__all" },
  refresh: VariableRefresh.onTimeRangeChanged,
};

function place({ rows, sections }: Dashboard): (Panel | RowPanel)[] {
  const collapsed = sections.map(({ id, title, rows: hidden }, index): RowPanel => {
    const y = heightOf(rows) + index;
    const gridPos = { x: 0, y, w: 24, h: 1 };
    return { id, gridPos, type: "row", title, collapsed: true, panels: placeRows(hidden, y + 1) };
  });
  return [...placeRows(rows, 0), ...collapsed];
}

function placeRows(rows: readonly Row[], top: number): Panel[] {
  return rows.flatMap(({ height, cells }, rowIndex) =>
    cells.map(({ panel, width }, index) => {
      const x = cells.slice(0, index).reduce((sum, cell) => sum + cell.width, 0);
      return { gridPos: { x, y: top + heightOf(rows.slice(0, rowIndex)), w: width, h: height }, ...panel };
    }),
  );
}

function heightOf(rows: readonly Row[]): number {
  return rows.reduce((sum, { height }) => sum + height, 0);
}
