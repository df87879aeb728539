// The table of what each node of one cluster warns of.
import { healthTable } from "../src/state/health/table.ts";
import { runbookLink } from "./dashboard.ts";
import { THIS_CLUSTER } from "./queries.ts";
import { table } from "./tables.ts";

const definitions = Object.entries(healthTable);

/** Its page says what to do about a finding that only a newer exporter knows. */
const GENERAL_RUNBOOK = "CorosyncHealthWarning";

const WARNINGS = `# no-margin also holds on a healthy pair of nodes, and "Failures tolerated" shows it.
label_replace(
  group by (node_name, code) (votequorum_finding{${THIS_CLUSTER}, severity!="info", code!="no-margin"}),
  # The value mappings turn this copy of the code into the name of its runbook.
  "runbook", "$1", "code", "(.+)"
)`;

export const findings = table({
  id: 26,
  title: "What each node warns of",
  description:
    "The warnings of 'votequorum-exporter status' on each node now, whether or not they have raised an alert yet. That command has the details, such as which link is affected. The fault can be elsewhere: if the cable of one node is dead, all nodes report link-down. A node whose corosync is down reports nothing about the cluster.",
  columns: [
    { heading: "Node", label: "node_name", expr: WARNINGS, width: 240 },
    {
      heading: "Finding",
      label: "code",
      texts: { byLabel: Object.fromEntries(definitions.map(([code, { headline }]) => [code, `${code}: ${headline}`])) },
    },
    {
      heading: "Runbook",
      label: "runbook",
      texts: {
        byLabel: Object.fromEntries(definitions.map(([code, { runbook }]) => [code, runbook ?? GENERAL_RUNBOOK])),
        otherwise: GENERAL_RUNBOOK,
      },
      link: runbookLink,
      width: 300,
    },
  ],
  sortBy: "Node",
  noValue: "None reported",
});
