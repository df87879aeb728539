// Settings that are valid, but will not notify anybody as their author expects.
import { authHeaderFromUrl } from "../client/http-client.ts";
import { allReceivers, type ReceiversConfig } from "./receivers-file.ts";
import { externalLabelWarnings } from "./relabel-config.ts";
import { dropsQuorumLostAlert } from "./relabel-effects.ts";
import { webhookFormatWarning } from "./services.ts";

export function receiverWarnings(config: ReceiversConfig): readonly string[] {
  return [
    ...formatWarnings(config),
    ...ntfyPathWarnings(config),
    ...mailAddressWarnings(config),
    ...placeholderWarnings(config),
    ...secondLoginWarnings(config),
    ...ambiguousLoginWarnings(config),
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
 * ntfy reads a word after the topic as the ID of a notification to update, and its examples for GET have such words. A
 * longer path is not wrong by itself, because a proxy can serve ntfy below a prefix.
 */
function ntfyPathWarnings({ notifiers }: ReceiversConfig): readonly string[] {
  return notifiers.flatMap(({ service, name, url }) => {
    if (service !== "ntfy") return [];
    const { hostname, pathname } = new URL(url);
    const parts = pathname.split("/").filter(Boolean);
    const isNoTopic = hostname === "ntfy.sh" || /^(?:publish|send|trigger|json|sse|raw|ws)$/.test(parts.at(-1) ?? "");
    return parts.length > 1 && isNoTopic
      ? [
          `The URL for ${name} goes on after the topic, so each message can replace the last one without a sound: end it with the topic`,
        ]
      : [];
  });
}

/** Such an address does not make the file invalid, because the other recipients must still get their mail. */
function mailAddressWarnings({ notifiers }: ReceiversConfig): readonly string[] {
  const hasStrayDot = (address: string) => /^\.|@(?:.*\.)?\./.test(address);
  return notifiers.flatMap((target) => {
    if (target.service !== "mail") return [];
    const { name, to, from = "" } = target;
    const warning = (address: string, effect: string) =>
      `The URL for ${name} has the invalid address ${address}, ${effect}: remove the stray dot`;
    return [
      ...to.filter(hasStrayDot).map((address) => warning(address, "which gets no mail")),
      ...(hasStrayDot(from) ? [warning(from, "so the default sender is used")] : []),
    ];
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

function secondLoginWarnings(config: ReceiversConfig): readonly string[] {
  return allReceivers(config)
    .filter(({ url, client }) => "Authorization" in client.headers && authHeaderFromUrl(new URL(url)) !== undefined)
    .map(
      ({ name }) =>
        `The URL for ${name} has a login, so basic_auth, authorization or bearer_token of that entry is never sent: remove one of the two logins`,
    );
}

function ambiguousLoginWarnings(config: ReceiversConfig): readonly string[] {
  return allReceivers(config)
    .filter(({ isLoginAmbiguous }) => isLoginAmbiguous)
    .map(
      ({ name }) =>
        `The URL for ${name} has an @ after that host: if the host is right, write that @ as %40, and otherwise write %2F, %3F and %23 for /, ? and # in the login`,
    );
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
