// What exporters and rules have found. `clusters` is a label matcher, such as cluster_name="shop".
import type { FindingCode } from "../src/state/health/table.ts";
import { selector } from "./parts.ts";

/** Other exporters have a label cluster_name too, so their alerts have to be left out by name. */
export const OUR_ALERTS = 'alertname=~"(Corosync|Votequorum).+"';

export function finding(code: FindingCode, clusters: string): string {
  return selector("votequorum_finding", clusters, `code="${code}"`);
}

/** What `status` warns of, except no-margin: it also holds on a healthy pair of nodes, and "Failures tolerated" shows it. */
export function warnings(clusters: string): string {
  return selector("votequorum_finding", clusters, 'severity!="info"', 'code!="no-margin"');
}

/** The rules also find a split brain in which the exporters cannot reach each other. */
export function splitBrainAlert(clusters: string): string {
  return selector("ALERTS", clusters, 'alertname="CorosyncSplitBrain"', 'alertstate="firing"');
}

/** The pages that a rule or a node has open. Those of nodes have no label `alertstate`. */
export function openPages(clusters: string): string {
  const names = '__name__=~"ALERTS|votequorum_alerts_firing"';
  return selector("", names, clusters, OUR_ALERTS, 'severity="critical"', 'alertstate!="pending"');
}
