// The health of each receiver.
import type { ReceiverStatus } from "../api/status.ts";
import type { MetricDefinition, MetricSection, MetricValue } from "./section.ts";

export const receiversSection: MetricSection = {
  title: "Receivers",
  absent:
    "`kind` is `alertmanager`, `notify`, `webhook` or `heartbeat`. `votequorum_receiver_healthy` is absent until something was sent to the receiver or a request failed.",
  metrics: {
    votequorum_receiver_healthy: {
      help: "1 if the last request to a receiver succeeded, 0 if it failed or the receiver's name cannot be resolved.",
      ...perReceiver(({ error, sent }) => {
        const isUntested = error === null && sent === 0;
        return isUntested ? undefined : error === null;
      }),
    },
    votequorum_receiver_pending: {
      help: "Notifications that are waiting to be delivered. At most 1 for an Alertmanager or a heartbeat.",
      ...perReceiver(({ pending }) => pending),
    },
    votequorum_receiver_sent_total: {
      help: "Notifications and heartbeats that a receiver accepted.",
      ...perReceiver(({ sent }) => sent),
    },
    votequorum_receiver_failed_total: {
      help: "Failed attempts to send a notification or heartbeat.",
      ...perReceiver(({ failed }) => failed),
    },
  },
};

function perReceiver(valueOf: (status: ReceiverStatus) => MetricValue): Omit<MetricDefinition, "help"> {
  return {
    labelNames: ["kind", "receiver"],
    read: ({ sources }) =>
      sources
        .receivers()
        .map((status) => ({ labels: { kind: status.kind, receiver: status.name }, value: valueOf(status) })),
  };
}
