// Generates pages and dashboards from source code. With --check, only reports outdated files.
import { readFileSync, writeFileSync } from "node:fs";
import { format } from "prettier";
import { parse } from "yaml";
import { clusterDashboard } from "../dashboards/cluster.ts";
import { dashboardJson } from "../dashboards/dashboard.ts";
import { fleetDashboard } from "../dashboards/fleet.ts";
import { referencePage } from "../src/help/markdown.ts";
import { sections } from "../src/metrics/metrics.ts";
import type { Metric } from "../src/metrics/section.ts";
import { openapiDocument } from "./openapi.ts";

const NOTE =
  '<!-- Written by "npm run generate" (scripts/generate.ts); do not edit. -->';

const pages: Readonly<Record<string, () => string>> = {
  "docs/commands.md": () => `${NOTE}\n\n${referencePage()}`,
  "docs/openapi.yaml": openapiDocument,
  "docs/metrics.md": metricsPage,
  "docs/runbooks/README.md": runbooksPage,
  "dashboards/votequorum-cluster.json": () =>
    JSON.stringify(dashboardJson(clusterDashboard())),
  "dashboards/votequorum-fleet.json": () =>
    JSON.stringify(dashboardJson(fleetDashboard())),
};

const isCheck = process.argv.includes("--check");
for (const [path, page] of Object.entries(pages)) {
  const text = await format(page(), { filepath: path });
  if (!isCheck) {
    writeFileSync(path, text);
  } else if (readFileSync(path, "utf8") !== text) {
    process.stderr.write(`${path} is out of date: run npm run generate\n`);
    process.exitCode = 1;
  }
}

function metricsPage(): string {
  return `${NOTE}

# Metrics

All metrics have the labels \`cluster_name\` and \`node_name\` of the node that reports them. Metrics about each node as seen from there also have \`peer_name\` and \`peer_id\`. Each node includes itself.

There are no old values: a metric is absent if corosync did not confirm its value within the poll interval plus timeout.

Start with these:

| Metric | Question |
| --- | --- |
| \`votequorum_up\` | Does corosync answer? |
| \`votequorum_quorate\` | Does this node have quorum? |
| \`votequorum_node_failures_tolerated\` | How many nodes may fail? With 0, the next failure stops the cluster. |
| \`votequorum_node_state{peer_name,state="member"}\` | Which nodes does this node see? |
| \`votequorum_quorum_changes_total{to="inquorate"}\` | How often was quorum lost, also between scrapes? |

${sections
  .map(
    ({ title, absent, metrics }) => `## ${title}

${absent}

| Metric | Type | Labels | Meaning |
| --- | --- | --- | --- |
${Object.entries(metrics).map(metricRow).join("\n")}
`,
  )
  .join("\n")}`;
}

function metricRow([name, { help, labelNames = [] }]: [
  string,
  Metric,
]): string {
  const type = name.endsWith("_total") ? "counter" : "gauge";
  const labels = labelNames.map((label) => `\`${label}\``).join(", ");
  return `| \`${name}\` | ${type} | ${labels} | ${help} |`;
}

function runbooksPage(): string {
  const { groups } = parse(
    readFileSync("alerts/votequorum.rules.yml", "utf8"),
  ) as {
    groups: readonly {
      rules: readonly {
        alert?: string;
        labels: { severity: string };
        annotations: { summary: string };
      }[];
    }[];
  };
  const rows = groups
    .flatMap(({ rules }) => rules)
    .flatMap(({ alert, labels, annotations }) =>
      alert === undefined
        ? []
        : [
            `| [${alert}](${alert}.md) | ${labels.severity} | ${annotations.summary} |`,
          ],
    );
  return `${NOTE}

# Runbooks

There is one page per alert. Its first line says what to do now. \`critical\` alerts page somebody, \`warning\` alerts are tickets. For planned work see [maintenance](../maintenance.md).

| Alert | Severity | Meaning |
| --- | --- | --- |
${rows.join("\n")}

Two commands show the state of the cluster on any node:

\`\`\`sh
votequorum-exporter status --cluster   # as seen from each node
corosync-quorumtool -s                 # as seen by corosync on this node
\`\`\`
`;
}
