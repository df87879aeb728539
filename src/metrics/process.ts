// Metrics of the exporter itself.
import { readdirSync } from "node:fs";
import type { AlertmanagerStatus } from "../notify/sender.ts";
import type { Sample, Scrape, Section } from "./section.ts";

export const exporter: Section = {
  title: "The exporter",
  absent:
    "`votequorum_alerts_missed_total` is absent until the journal was read, those with the label `alertmanager` without `--alertmanager.url`.",
  metrics: {
    votequorum_alerts_sent_total: [
      "Alerts that an Alertmanager accepted, including repetitions.",
      forEachAlertmanager(({ sent }) => sent),
      ["alertmanager"],
    ],
    votequorum_alerts_failed_total: [
      "Failed attempts to send an alert. Each is retried.",
      forEachAlertmanager(({ failed }) => failed),
      ["alertmanager"],
    ],
    votequorum_alerts_pending: [
      "1 while an Alertmanager has not accepted the latest alert or does not answer. Checked every 5 minutes if there is no alert.",
      forEachAlertmanager(({ pending }) => pending),
      ["alertmanager"],
    ],
    votequorum_alerts_missed_total: [
      "Quorum losses that ended before any Alertmanager accepted the alert.",
      ({ counters, sources }) => counters && sources.missed(),
    ],
    votequorum_connection_errors_total: [
      "Failed connections to corosync by error code (cs_error_t).",
      ({ state }) =>
        Object.entries(state.connectionErrors).map(([code, count]) => [
          { code },
          count,
        ]),
      ["code"],
    ],
    votequorum_journal_errors_total: [
      "Failed reads and writes of the journal.",
      ({ sources }) => sources.journalErrors(),
    ],
    votequorum_exporter_build_info: [
      "A metric with the constant value 1, labeled by version and revision.",
      ({ sources }) => [[{ ...sources.build }, 1]],
      ["version", "revision"],
    ],

    // The names of all Prometheus client libraries. prom-client's own collectors run a permanent timer.
    process_cpu_seconds_total: [
      "Total user and system CPU time spent in seconds.",
      () => {
        const { user, system } = process.cpuUsage();
        return (user + system) / 1e6;
      },
    ],
    process_start_time_seconds: [
      "Start time of the process since unix epoch in seconds.",
      () => performance.timeOrigin / 1000,
    ],
    process_resident_memory_bytes: [
      "Resident memory size in bytes.",
      () => process.memoryUsage.rss(),
    ],
    process_open_fds: ["Number of open file descriptors.", openFds],
    nodejs_heap_size_total_bytes: [
      "Process heap size from Node.js in bytes.",
      () => process.memoryUsage().heapTotal,
    ],
    nodejs_heap_size_used_bytes: [
      "Process heap size used from Node.js in bytes.",
      () => process.memoryUsage().heapUsed,
    ],
  },
};

function forEachAlertmanager(value: (status: AlertmanagerStatus) => number) {
  return ({ sources }: Scrape): readonly Sample[] =>
    sources
      .alertmanagers()
      .map((status) => [{ alertmanager: status.url }, value(status)]);
}

function openFds(): number | undefined {
  try {
    return readdirSync("/proc/self/fd").length;
  } catch {
    // No descriptor is left to open the folder.
    return undefined;
  }
}
