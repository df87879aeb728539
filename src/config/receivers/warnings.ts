// Settings that are valid, but will not notify anybody as their author expects.
import { allReceivers, type ReceiversConfig } from "./receivers-file.ts";
import { externalLabelWarnings } from "./relabel-config.ts";
import { dropsQuorumLostAlert } from "./relabel-effects.ts";
import { webhookFormatWarning } from "./services.ts";

export function receiverWarnings(config: ReceiversConfig): readonly string[] {
  return [
    ...formatWarnings(config),
    ...placeholderWarnings(config),
    ...droppedQuorumAlertWarnings(config),
    ...externalLabelWarnings(config.externalLabels),
  ];
}

function formatWarnings({ webhooks }: ReceiversConfig): readonly string[] {
  return webhooks.flatMap(({ name, url }) => {
    const misfit = webhookFormatWarning(url);
    return misfit === undefined ? [] : [`Webhook ${name}: ${misfit}`];
  });
}

/**
 * Warns about placeholders that were copied from the manual. ntfy accepts any topic, so every test would succeed, and
 * strangers could read the alerts.
 */
function placeholderWarnings(config: ReceiversConfig): readonly string[] {
  return allReceivers(config).flatMap(({ name, url }) => {
    const [placeholder] = /YOUR-(?:TOPIC|TOKEN|UUID|PASSWORD)/.exec(url) ?? [];
    return placeholder === undefined
      ? []
      : [`The URL for ${name} still has the placeholder ${placeholder}: replace it with your own value`];
  });
}

/**
 * Warns if relabelling drops the quorum alert for every Alertmanager. Dropping it for only some is fine, because those
 * may be meant for warnings only.
 */
function droppedQuorumAlertWarnings({ alertmanagers, externalLabels }: ReceiversConfig): readonly string[] {
  const isDropped =
    alertmanagers.length > 0 &&
    alertmanagers.every(({ relabelRules = [] }) => dropsQuorumLostAlert(relabelRules, externalLabels));
  return isDropped
    ? [
        "alert_relabel_configs drops every alert about lost quorum, so no Alertmanager gets a page from this node: its alerts lack the labels of Prometheus' targets, unless external_labels adds them",
      ]
    : [];
}
