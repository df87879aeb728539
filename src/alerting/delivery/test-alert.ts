// What `test-alert` sends to one receiver, and whether that receiver has passed.
import { hostname } from "node:os";
import type { TestResult } from "../../api/test-alert.ts";
import type { Finding, Severity } from "../../state/health/finding.ts";
import { errorText } from "../../text.ts";
import { alertNames, type Labels, type Notification } from "../rules/alert.ts";
import { isCriticalAlert } from "../rules/labels.ts";
import { testAlertText } from "../rules/text.ts";
import type { Receiver } from "./receiver.ts";

export interface TestAlert {
  readonly severity: Severity;
  /** The labels of this node's alerts, or undefined if corosync has not reported the names of cluster and node. */
  readonly nodeLabels: Labels | undefined;
  readonly externalLabels: Labels;
  readonly startsAtMs: number;
}

const NO_CLUSTER_WARNING =
  'The exporter has not seen a cluster on this host yet. If it is in one, run "votequorum-exporter doctor".';

/**
 * Never rejects.
 * @param obstacle why this node raises no alerts. No test is sent then, because it would say that the node can send them.
 */
export async function testReceiver(receiver: Receiver, alert: TestAlert, obstacle?: Finding): Promise<TestResult> {
  const { kind, name } = receiver.status();
  const result = {
    url: name,
    kind,
    ...(alert.nodeLabels === undefined && { warning: NO_CLUSTER_WARNING }),
  };
  if (obstacle) return { ...result, warning: obstacle.message, error: "not sent, because this node raises no alerts" };
  try {
    await receiver.test(testNotification(alert));
  } catch (error) {
    return { ...result, error: errorText(error) };
  }
  // A response such as a web page counts as accepted in normal operation, to avoid a flood of retries. It does not
  // prove that the request has arrived, so it fails the test.
  const { warning } = receiver.status();
  return warning === undefined ? result : { ...result, error: warning };
}

export function testNotification({ severity, nodeLabels, externalLabels, startsAtMs }: TestAlert): Notification {
  const period = { startsAtMs, endsAtMs: undefined };
  if (nodeLabels !== undefined) return { ...testAlertText(nodeLabels, severity), ...period };
  // The names of cluster and node are unknown if somebody tests a receiver before the host has joined a cluster, so use
  // the host name.
  const host = hostname();
  const { labels, annotations } = testAlertText({ ...externalLabels, node_name: host, source: "node" }, severity);
  const description = `Host ${host} can send alerts here. Its exporter has not seen a cluster yet.`;
  return { labels, annotations: { ...annotations, description }, ...period };
}

/** The labels that each page of this node would have. A page is about the node itself, so it has no `peer_name`. */
export function pageLabels(alert: TestAlert): readonly Labels[] {
  const { labels } = testNotification(alert);
  return alertNames.filter(isCriticalAlert).map((alertname) => ({ ...labels, alertname, severity: "critical" }));
}
