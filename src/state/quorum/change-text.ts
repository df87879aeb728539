// How the log and the status page show a change.
import type { ChangeKind } from "./change.ts";

interface ChangeLogFormat {
  readonly level: "debug" | "info" | "warn" | "error";
  readonly message: string;
}

export const logFormatByKind: Readonly<Record<ChangeKind, ChangeLogFormat>> = {
  "quorum-lost": { level: "error", message: "Quorum lost" },
  "quorum-gained": { level: "info", message: "Quorum gained" },
  "expected-votes-changed": { level: "warn", message: "Expected votes changed" },
  "total-votes-changed": { level: "info", message: "Total votes changed" },
  "votes-forced": { level: "warn", message: "Votes forced" },
  "votes-restored": { level: "info", message: "Votes no longer forced" },
  "split-brain-seen": { level: "error", message: "Split brain" },
  "node-joined": { level: "info", message: "Node joined" },
  "node-left": { level: "warn", message: "Node left" },
  "node-added": { level: "info", message: "Node added to corosync.conf" },
  "config-changed": { level: "info", message: "Configuration changed" },
  "ring-renewed": { level: "debug", message: "New ring, same members" },
  "qdevice-vote-gained": { level: "info", message: "The quorum device votes" },
  "qdevice-vote-lost": { level: "warn", message: "The quorum device does not vote" },
  "link-up": { level: "info", message: "Link up" },
  "link-down": { level: "warn", message: "Link down" },
  // This is only "info", because src/corosync/ logs a warning with the reason.
  "corosync-lost": { level: "info", message: "corosync stopped answering" },
  "corosync-exited": { level: "info", message: "corosync has exited" },
  "corosync-back": { level: "info", message: "corosync answers again" },
  "corosync-paused": { level: "warn", message: "corosync got no CPU time" },
  "host-booted": { level: "info", message: "The host has booted" },
  "exporter-started": { level: "debug", message: "Exporter started" },
  "observation-started": { level: "debug", message: "Observing corosync" },
  "totem-configured": { level: "debug", message: "Totem settings" },
  "identity-changed": { level: "warn", message: "Cluster name or node ID changed" },
  "events-evicted": { level: "debug", message: "Older events were evicted" },
  "token-late": { level: "warn", message: "Token late" },
  "token-lost": { level: "warn", message: "Token lost" },
  "token-back": { level: "info", message: "Token back" },
  "ring-degraded": { level: "warn", message: "Network degraded" },
};
