// The two pages that lead to the runbooks: their index, and the runbook of the minimal rules' ticket for any finding.
import { readdirSync, readFileSync } from "node:fs";
import * as v from "valibot";
import { parse } from "yaml";
import { healthTable } from "../src/state/health/table.ts";

interface IndexedAlert {
  readonly name: string;
  readonly severity: "critical" | "warning";
  readonly summary: string;
}

const sentOnlyByNodes: readonly IndexedAlert[] = [
  { name: "CorosyncNodeReset", severity: "warning", summary: "A cluster node is back after a reset." },
  {
    name: "CorosyncPeerVanished",
    severity: "warning",
    summary: "A node dropped out of its cluster, and no notice of a clean stop arrived.",
  },
];

const onlyInMinimalRules: IndexedAlert = {
  name: "CorosyncHealthWarning",
  severity: "warning",
  summary: "A node of a cluster warns of a finding that has no alert of its own in the minimal rules.",
};

const ruleSchema = v.union([
  v.object({ record: v.string() }),
  v.object({
    alert: v.string(),
    labels: v.object({ severity: v.picklist(["critical", "warning"]) }),
    annotations: v.object({ summary: v.string() }),
  }),
]);

const ruleFileSchema = v.object({ groups: v.array(v.object({ rules: v.array(ruleSchema) })) });

/** Lists instead of a table, which would be too wide for a phone. */
export function runbookIndex(): string {
  return `# Runbooks

Each alert has a runbook, which starts with what to do now. On a node, \`votequorum-exporter runbook NAME\` prints it. Run the commands of a runbook as root. For planned work, see [maintenance](../operate/maintenance.md).

## Critical

These alerts page someone.

${listOf("critical")}

## Warning

These alerts open a ticket.

${listOf("warning")}

## Findings

These are the codes of \`status\` and of the metric \`votequorum_finding\`, each with the alert that covers it in the full rules if it lasts. Where the minimal rules lack that alert, they raise [CorosyncHealthWarning](CorosyncHealthWarning.md), and the same runbook applies. A link that is down between only some nodes is [CorosyncPathDown](CorosyncPathDown.md). \`no-margin\` has no alert of its own: either a missing voter has one, or the cluster was built that way.

${findingList()}

## Check a cluster

Run these on any node. The first shows every node's view of the cluster, the second shows corosync's own view on this node, or nothing if [corosync hangs](CorosyncMembershipStuck.md).

\`\`\`sh
votequorum-exporter status --cluster
timeout 10 corosync-quorumtool -s
\`\`\`
`;
}

export function healthWarningRunbook(): string {
  // The rule of this ticket lists the codes that it leaves out, and is the only one to do so.
  const excluded = readFileSync("alerts/minimal/votequorum.rules.yml", "utf8").match(/(?<=code!~")[^"]+/g) ?? [];
  const isExcluded = (code: string) => new RegExp(`^(${excluded.join("|")})$`).test(code);
  const findings = Object.entries(healthTable)
    .sort(([a], [b]) => a.localeCompare(b, "en"))
    .flatMap(([code, { effect, headline, runbook }]) =>
      effect === "none" || runbook === null || isExcluded(code) ? [] : `- [${code}](${runbook}.md): ${headline}`,
    );
  return `# CorosyncHealthWarning

**Do now:** Open the runbook of the finding that the alert names.

${findings.join("\n")}

\`votequorum-exporter status\` on the node shows the details, such as which link is affected. It also explains a finding that is missing above, which comes from a newer exporter.

The minimal rules raise this ticket when a node has reported a finding for 10 minutes. The label \`code\` is the finding, and \`node_name\` is the node that reports it. The fault can be elsewhere: if the cable of one node is dead, all nodes report \`link-down\`.
`;
}

/** Every alert of the project, sorted by name. */
function indexedAlerts(): readonly IndexedAlert[] {
  const fromRules = readdirSync("alerts")
    .filter((file) => file.endsWith(".rules.yml"))
    .flatMap((file) => alertsIn(`alerts/${file}`));
  return [...fromRules, ...sentOnlyByNodes, onlyInMinimalRules].sort((a, b) => a.name.localeCompare(b.name, "en"));
}

function listOf(severity: IndexedAlert["severity"]): string {
  return indexedAlerts()
    .filter((alert) => alert.severity === severity)
    .map(({ name, summary }) => `- [${name}](${name}.md): ${summary}`)
    .join("\n");
}

function findingList(): string {
  return Object.entries(healthTable)
    .map(([code, { effect, headline, runbook }]) => {
      const alert = effect === "none" || runbook === null ? "no alert" : `[${runbook}](${runbook}.md)`;
      return `- \`${code}\`: ${headline} (${alert})`;
    })
    .join("\n");
}

function alertsIn(path: string): readonly IndexedAlert[] {
  const { groups } = v.parse(ruleFileSchema, parse(readFileSync(path, "utf8")));
  return groups
    .flatMap(({ rules }) => rules)
    .filter((rule) => "alert" in rule)
    .map(({ alert, labels, annotations }) => ({
      name: alert,
      severity: labels.severity,
      summary: aboutAnyCluster(annotations.summary),
    }));
}

function aboutAnyCluster(summary: string): string {
  return summary
    .replace("Cluster {{ $labels.cluster_name }}", "A cluster")
    .replace("cluster {{ $labels.cluster_name }}", "a cluster");
}
