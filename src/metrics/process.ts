// Metrics of the exporter itself.
import { readdirSync } from "node:fs";
import type { AlertmanagerStatus } from "../api/status.ts";
import type { MetricSample, ScrapeSnapshot, MetricSection } from "./section.ts";

export const BUILD_INFO_HELP = "A metric with the constant value 1, labeled by version and revision.";

export const exporterSection: MetricSection = {
  title: "The exporter",
  absent:
    "`votequorum_alerts_firing` and `votequorum_quorum_lost_unnoticed` have a series only while they are 1. `votequorum_alerts_missed_total` is absent until the journal was read, and the metrics with the label `alertmanager` are absent while no Alertmanager is configured.",
  metrics: {
    votequorum_alerts_firing: {
      help: "1 for each alert that this node has open, also without a receiver. The severity is that before any relabelling.",
      read: ({ sources }) =>
        sources.openAlerts().map(({ name, severity }) => ({ labels: { alertname: name, severity }, value: 1 })),
      labelNames: ["alertname", "severity"],
    },
    votequorum_alerts_sent_total: {
      help: "Alerts that an Alertmanager accepted, including repetitions.",
      read: perAlertmanager(({ sent }) => sent),
      labelNames: ["alertmanager"],
    },
    votequorum_alerts_failed_total: {
      help: "Failed attempts to send an alert. Each is retried.",
      read: perAlertmanager(({ failed }) => failed),
      labelNames: ["alertmanager"],
    },
    votequorum_alerts_pending: {
      help: "1 while an Alertmanager has not accepted the latest alert or does not answer. Checked every 5 minutes if there is no alert.",
      read: perAlertmanager(({ pending }) => pending),
      labelNames: ["alertmanager"],
    },
    votequorum_alerts_missed_total: {
      help: "Quorum losses that ended before any Alertmanager accepted the alert.",
      read: ({ counters, sources }) => counters && sources.missed(),
    },
    votequorum_quorum_lost_unnoticed: {
      help: "1 for about 15 minutes after an outage of this node whose page no Alertmanager has accepted, also if the node was fenced or has no Alertmanager. The label losses is its count of quorum losses after the first such outage.",
      read({ sources }) {
        const losses = sources.unnoticedLosses();
        return losses === undefined ? [] : [{ labels: { losses: String(losses) }, value: 1 }];
      },
      labelNames: ["losses"],
    },
    votequorum_connection_errors_total: {
      help: "Failed connections to corosync by error code (cs_error_t).",
      read: ({ state }) =>
        Object.entries(state.connectionErrors).map(([code, count]) => ({ labels: { code }, value: count })),
      labelNames: ["code"],
    },
    votequorum_journal_errors_total: {
      help: "Failed reads and writes of the journal.",
      read: ({ sources }) => sources.journalErrors(),
    },
    votequorum_exporter_part_errors_total: {
      help: "Internal errors in alerting, why, the pages or a metric, which is then absent. Such an error does not stop the rest of the exporter.",
      labelNames: ["part"],
      read: ({ sources }) => Object.entries(sources.partErrors()).map(([part, value]) => ({ labels: { part }, value })),
    },
    votequorum_exporter_config_last_reload_successful: {
      help: "1 if the configuration file was loaded at the last attempt, 0 if it was invalid.",
      read: ({ sources }) => sources.isConfigLoaded(),
    },
    votequorum_exporter_web_config_last_reload_successful: {
      help: "1 if the web configuration was loaded at the last attempt, 0 if it was invalid. Absent without one.",
      read: ({ sources }) => sources.isWebConfigLoaded(),
    },
    votequorum_exporter_certificate_not_before_timestamp_seconds: {
      help: "When a certificate in the exporter's configuration became valid.",
      labelNames: ["certificate"],
      read: ({ sources }) =>
        sources
          .certificates()
          .map(({ name, notBeforeMs }) => ({ labels: { certificate: name }, value: notBeforeMs / 1_000 })),
    },
    votequorum_exporter_certificate_not_after_timestamp_seconds: {
      help: "When a certificate in the exporter's configuration expires.",
      labelNames: ["certificate"],
      read: ({ sources }) =>
        sources
          .certificates()
          .map(({ name, notAfterMs }) => ({ labels: { certificate: name }, value: notAfterMs / 1_000 })),
    },
    votequorum_exporter_build_info: {
      help: BUILD_INFO_HELP,
      read: ({ sources }) => [{ labels: { ...sources.build }, value: 1 }],
      labelNames: ["version", "revision"],
    },

    // The standard process metrics are read here, because prom-client's default collectors run a permanent timer.
    process_cpu_seconds_total: {
      help: "Total user and system CPU time spent in seconds.",
      read: () => {
        const { user, system } = process.cpuUsage();
        return (user + system) / 1e6;
      },
    },
    process_start_time_seconds: {
      help: "Start time of the process since unix epoch in seconds.",
      read: () => performance.timeOrigin / 1000,
    },
    process_resident_memory_bytes: { help: "Resident memory size in bytes.", read: () => process.memoryUsage.rss() },
    process_open_fds: { help: "Number of open file descriptors.", read: countOpenFds },
    nodejs_heap_size_total_bytes: {
      help: "Process heap size from Node.js in bytes.",
      read: () => process.memoryUsage().heapTotal,
    },
    nodejs_heap_size_used_bytes: {
      help: "Process heap size used from Node.js in bytes.",
      read: () => process.memoryUsage().heapUsed,
    },
  },
};

function perAlertmanager(value: (status: AlertmanagerStatus) => number) {
  return ({ sources }: ScrapeSnapshot): readonly MetricSample[] =>
    sources.alertmanagers().map((status) => ({ labels: { alertmanager: status.url }, value: value(status) }));
}

function countOpenFds(): number | undefined {
  try {
    return readdirSync("/proc/self/fd").length;
  } catch {
    // No descriptor is left to open the folder.
    return undefined;
  }
}
