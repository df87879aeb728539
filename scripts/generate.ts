// Generates pages, dashboards and links to the runbooks. With --check, only reports outdated files.
import { readFileSync, writeFileSync } from "node:fs";
import { format, resolveConfig } from "prettier";
import { clusterDashboard } from "../dashboards/cluster.ts";
import { dashboardJson } from "../dashboards/dashboard.ts";
import { fleetDashboard } from "../dashboards/fleet.ts";
import { referencePage } from "../src/commands/help/markdown.ts";
import { metricSections } from "../src/metrics/metrics.ts";
import type { MetricDefinition } from "../src/metrics/section.ts";
import { RUNBOOKS_URL, withRunbookUrls } from "./homepage.ts";
import { openapiDocument } from "./openapi.ts";
import { prometheusRule } from "./prometheus-rule.ts";
import { healthWarningRunbook, runbookIndex } from "./runbook-index.ts";

const NOTE = '<!-- Written by "npm run generate" (scripts/generate.ts); do not edit. -->';

const pages: Readonly<Record<string, (path: string) => string>> = {
  "docs/reference/commands.md": () => `${NOTE}\n\n${referencePage()}`,
  "docs/openapi.yaml": openapiDocument,
  "docs/reference/metrics.md": metricsPage,
  "docs/runbooks/README.md": () => `${NOTE}\n\n${runbookIndex()}`,
  "docs/runbooks/CorosyncHealthWarning.md": () => `${healthWarningRunbook()}\n${NOTE}`,
  "src/alerting/rules/runbooks-url.ts": runbooksUrlModule,
  // The rule files come before the resources that are made from them.
  "alerts/votequorum.rules.yml": ruleFile,
  "alerts/qnetd.rules.yml": ruleFile,
  "alerts/minimal/votequorum.rules.yml": ruleFile,
  "alerts/prometheusrule.yml": () => prometheusRule("votequorum-exporter", ["votequorum", "qnetd"]),
  "alerts/prometheusrule-push.yml": () => prometheusRule("votequorum-exporter-push", ["push"]),
  "dashboards/votequorum-cluster.json": () => JSON.stringify(dashboardJson(clusterDashboard())),
  "dashboards/votequorum-fleet.json": () => JSON.stringify(dashboardJson(fleetDashboard())),
};

const isCheck = process.argv.includes("--check");
for (const [path, page] of Object.entries(pages)) {
  const text = await format(page(path), { ...(await resolveConfig(path)), filepath: path });
  if (!isCheck) {
    writeFileSync(path, text);
  } else if (readFileSync(path, "utf8") !== text) {
    process.stderr.write(`${path} is out of date: run npm run generate\n`);
    process.exitCode = 1;
  }
}

function runbooksUrlModule(): string {
  return `// Written by "npm run generate" from "homepage" in package.json; do not edit.
export const RUNBOOKS_URL = ${JSON.stringify(RUNBOOKS_URL)};`;
}

/** A rule file is written by hand, except for the address in its links. */
function ruleFile(path: string): string {
  return withRunbookUrls(readFileSync(path, "utf8"));
}

function metricsPage(): string {
  return `${NOTE}

# Metrics

All metrics have the labels \`cluster_name\` and \`node_name\` of the node that reports them. Metrics about each node as seen from there also have \`peer_name\` and \`peer_id\`. Each node includes itself. Just after a start, a scrape waits up to 2 s for these names, unless the journal has already supplied them. If corosync restarts with other names, both labels change together, as soon as the exporter has read the new configuration.

Stale values are never served. Quorum, votes and membership are absent unless corosync confirmed them within the poll interval plus the timeout, 3 s by default. Values from cmap, such as links and configuration, are read every 5 s and can be up to 8 s old. On a node with more than 16 links, their traffic and quality can be up to 23 s old.

Start with these:

- \`votequorum_up\`: does corosync answer?
- \`votequorum_quorate\`: does this node have quorum?
- \`votequorum_node_failures_tolerated\`: how many nodes may fail?
- \`votequorum_node_state{state="member"}\`: which nodes does this node see?
- \`votequorum_quorum_changes_total{to="inquorate"}\`: how often was quorum lost, also between scrapes?
- \`votequorum_finding\`: what does \`status\` warn of?

Names that end in \`_total\` are counters, and all others are gauges. For example, this query lists the nodes that have lost quorum in the last day:

\`\`\`promql
increase(votequorum_quorum_changes_total{to="inquorate"}[1d]) > 0
\`\`\`

These labels have fixed values:

- \`flag\`: \`two_node\`, \`wait_for_all\`, \`last_man_standing\`, \`auto_tie_breaker\`, \`allow_downscale\`
- \`state\`: \`member\`, \`dead\`, \`leaving\`
- \`to\`: \`quorate\`, \`inquorate\`
- \`direction\`: \`up\`, \`down\`
- \`over\`: \`0.25\`, \`0.5\`, \`0.75\`, \`1\`

${metricSections
  .map(
    ({ title, absent, metrics }) => `## ${title}

${absent}

${Object.entries(metrics).map(metricItem).join("\n")}
`,
  )
  .join("\n")}`;
}

function metricItem([name, { help, labelNames = [] }]: [string, MetricDefinition]): string {
  const labels = labelNames.length === 0 ? "" : `{${labelNames.join(",")}}`;
  return `- \`${name}${labels}\`: ${help}`;
}
