// Version 4 of Alertmanager's webhook format, as a route with `group_by: ['...']` sends it: one alert per message.
import type { Labels, Notification } from "../rules/alert.ts";

/** Go's zero time, which Alertmanager sends as the end of a firing alert. */
const GO_ZERO_TIME = "0001-01-01T00:00:00Z";

const FNV_OFFSET = 0xcbf29ce484222325n;
const FNV_PRIME = 0x100000001b3n;
/** This byte is not valid in UTF-8, so no label contains it. */
const LABEL_SEPARATOR_BYTE = 0xff;

/** Where Alertmanager's format has a link to Prometheus or to Alertmanager, the body has `exporterUrl`. */
export function webhookBody(notification: Notification, exporterUrl: string): string {
  const { annotations, startsAtMs, endsAtMs } = notification;
  const labels = webhookLabels(notification.labels);
  const status = endsAtMs === undefined ? "firing" : "resolved";
  return JSON.stringify({
    receiver: "votequorum-exporter",
    status,
    alerts: [
      {
        status,
        labels,
        annotations,
        // The start must not lie after the end, as it would if the clock was set back.
        startsAt: new Date(Math.min(startsAtMs, endsAtMs ?? startsAtMs)),
        endsAt: endsAtMs === undefined ? GO_ZERO_TIME : new Date(endsAtMs),
        generatorURL: exporterUrl,
        fingerprint: fingerprint(labels),
      },
    ],
    groupLabels: labels,
    commonLabels: labels,
    commonAnnotations: annotations,
    externalURL: exporterUrl.replace(/\/$/, ""),
    version: "4",
    groupKey: groupKey(labels),
    truncatedAlerts: 0,
  });
}

/**
 * Sorts the labels and drops those with empty values, as Alertmanager does. Also adds the label `instance`, because
 * receivers show it as the affected host.
 */
function webhookLabels(labels: Labels): Labels {
  const instance = labels["peer_name"] ?? labels["node_name"] ?? "";
  const entries = Object.entries({ instance, ...labels })
    .filter(([, value]) => value !== "")
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries);
}

function groupKey(labels: Labels): string {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return `{}:{${pairs.join(", ")}}`;
}

/** Prometheus' hash of a label set: 64-bit FNV-1a. */
function fingerprint(labels: Labels): string {
  let hash = FNV_OFFSET;
  for (const text of Object.entries(labels).flat()) {
    for (const byte of [...Buffer.from(text), LABEL_SEPARATOR_BYTE]) {
      hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * FNV_PRIME);
    }
  }
  return hash.toString(16).padStart(16, "0");
}
