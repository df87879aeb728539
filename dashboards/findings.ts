// The table of what each node of one cluster warns of.
import { healthTable } from "../src/state/health/table.ts";
import { finding, warnings } from "./conditions.ts";
import { runbookLink } from "./dashboard.ts";
import { colours, type State } from "./fields.ts";
import { firstState, indented } from "./parts.ts";
import { THIS_CLUSTER } from "./queries.ts";
import { blankIfMissing, table, textRow } from "./tables.ts";

const definitions = Object.entries(healthTable);

/** Its page says what to do about a finding that only a newer exporter knows. */
const GENERAL_RUNBOOK = "CorosyncHealthWarning";

/** The worst is the lowest, because the table sorts by these and by the names of the nodes in the same direction. */
const SEVERITY = {
  critical: { value: 1, text: "critical", colour: colours.urgent },
  warning: { value: 2, text: "warning", colour: colours.warning },
  none: { value: 3, text: " ", colour: colours.transparent },
} as const satisfies Record<string, State>;

const SEVERITIES = firstState("node_name, code", [
  {
    state: SEVERITY.critical,
    when: "services are blocked, or there is a split brain, whichever severity its exporter gives it.",
    condition: `votequorum_finding{${THIS_CLUSTER}, severity="critical"}\nor ${finding("split-brain", THIS_CLUSTER)}`,
  },
  {
    state: SEVERITY.warning,
    when: "any other finding that needs attention. no-margin also holds on a healthy pair of nodes.",
    condition: warnings(THIS_CLUSTER),
  },
]);

const NONE = textRow("code", "None reported", `${SEVERITY.none.value} * group(votequorum_quorate{${THIS_CLUSTER}})`);

const ROWS = `label_replace(
${indented(SEVERITIES)},
  # The value mappings turn this copy of the code into the name of its runbook.
  "runbook", "$1", "code", "(.+)"
)
# Without any finding, a row says so, but only if a node reports on the cluster.
or on () ${blankIfMissing(NONE, ["node_name", "runbook"])}`;

/** Leaves out a headline that only repeats the code. */
function findingText(code: string, headline: string): string {
  return headline === code.replaceAll("-", " ") ? code : `${code}: ${headline}`;
}

export const findings = table({
  id: 26,
  title: "What each node warns of",
  description:
    "The warnings of 'votequorum-exporter status' on each node now, critical ones first, whether or not they have raised an alert yet. That command has the details, such as which link is affected. The fault can be elsewhere: if the cable of one node is dead, all nodes report link-down. A node whose corosync is down reports nothing about the cluster.",
  columns: [
    { heading: "Node", label: "node_name", width: 240 },
    { heading: "Severity", expr: ROWS, states: Object.values(SEVERITY), width: 110 },
    {
      heading: "Finding",
      label: "code",
      texts: {
        byLabel: Object.fromEntries(definitions.map(([code, { headline }]) => [code, findingText(code, headline)])),
      },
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
  sortBy: "Severity",
  thenBy: "Node",
});
