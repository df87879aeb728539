// Logs the failures and the recovery of a receiver. Each reason for a failure is logged only once until the receiver
// recovers, however often the request is retried.
import type { Log } from "../../runtime/log.ts";
import type { ReceiverKind } from "./receiver.ts";

const MAX_LOGGED_REASONS = 5;

const logMessagesByKind = {
  alertmanager: { failed: "Cannot send alerts to Alertmanager", recovered: "Alertmanager accepts alerts again" },
  webhook: { failed: "Cannot send alerts to the webhook", recovered: "The webhook accepts alerts again" },
  notify: { failed: "Cannot send the notification", recovered: "Notifications are delivered again" },
  heartbeat: { failed: "Cannot send the heartbeat", recovered: "The heartbeat is delivered again" },
} as const;

interface ReceiverLog {
  readonly failed: (name: string, reason: string) => void;
  /**
   * Logs a response that has a successful status but a doubtful body, such as a web page. Only the first such response
   * is logged, because a working receiver may answer every request that way.
   */
  readonly doubted: (name: string, reason: string) => void;
  readonly recovered: (name: string) => void;
}

export function createReceiverLog(log: Log, kind: ReceiverKind): ReceiverLog {
  const reasons = new Set<string>();
  let hasDoubted = false;
  return {
    failed(name, reason) {
      if (reasons.has(reason) || reasons.size === MAX_LOGGED_REASONS) return;
      reasons.add(reason);
      log.warn({ [kind]: name, reason }, logMessagesByKind[kind].failed);
    },
    doubted(name, reason) {
      if (!hasDoubted) log.warn({ [kind]: name, reason }, "The request may not have reached the receiver");
      hasDoubted = true;
    },
    recovered(name) {
      if (reasons.size > 0) log.info({ [kind]: name }, logMessagesByKind[kind].recovered);
      reasons.clear();
    },
  };
}
