// Shows what Alertmanager sends to the receivers of alertmanager.example.yml.
import type { Notification } from "../lab/monitoring.ts";
import { wrapParagraph } from "../src/commands/help/layout.ts";
import { box } from "./box.ts";

export function pagerScreen({ receiver, alerts }: Notification): string {
  const texts = alerts.flatMap(({ status, labels, annotations }) => {
    const title = [`[${status.toUpperCase()}]`, labels["alertname"], labels["cluster_name"], labels["node_name"]];
    // A resolved alert of a rule keeps the description that it had while it fired.
    const description = status === "firing" ? wrapParagraph("", annotations["description"] ?? "") : [];
    return [title.filter((word) => word !== undefined).join(" "), ...description];
  });
  return box("Alertmanager", `to ${receiver}`, texts);
}
