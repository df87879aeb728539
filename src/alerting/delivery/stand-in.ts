// Only the two members with the lowest IDs report to webhooks (rules/reporters.ts). While a page is left to them, the others
// check that some member with a lower ID can page each webhook, and otherwise send the page themselves.
import { isOpen } from "../rules/alert.ts";
import type { AlertEvaluation } from "../rules/evaluation.ts";
import { routeOfAlert } from "../rules/routes.ts";
import { isCriticalAlert } from "../rules/text.ts";
import { canPage } from "./can-page.ts";
import type { PeerWatchDeps } from "./peer-watch.ts";

/** The first check waits this long too, so that an exporter that is being restarted answers again. */
const CHECK_INTERVAL_MS = 30_000;

interface WebhookStandIn {
  /** Call after each evaluation of the rules. */
  readonly update: (evaluation: AlertEvaluation, ownId: number | undefined, memberIds: readonly number[]) => void;
  readonly isNeeded: () => boolean;
}

interface WebhookStandInDeps extends PeerWatchDeps {
  /** Called when `isNeeded` has become true. */
  readonly onNeeded: () => void;
}

export function createWebhookStandIn({
  askStatus,
  receivers,
  nowMs,
  onNeeded,
  onError,
}: WebhookStandInDeps): WebhookStandIn {
  /** When to check the other members next, or undefined while no page is left to other nodes. */
  let nextCheckMs: number | undefined;
  let isNeeded = false;

  async function check(lowerIds: readonly number[]): Promise<void> {
    const statuses = await Promise.all(lowerIds.map((nodeId) => askStatus(nodeId).catch(() => undefined)));
    const isCovered = receivers().every((webhook) => statuses.some((status) => canPage(status, webhook)));
    isNeeded = nextCheckMs !== undefined && !isCovered;
    if (isNeeded) onNeeded();
  }

  return {
    update({ alerts, routes }, ownId, memberIds) {
      const isLeftToOthers = alerts.some(
        (alert) => isCriticalAlert(alert.name) && isOpen(alert) && !routeOfAlert(alert, routes).toWebhooks,
      );
      if (!isLeftToOthers || ownId === undefined) {
        nextCheckMs = undefined;
        isNeeded = false;
        return;
      }
      nextCheckMs ??= nowMs() + CHECK_INTERVAL_MS;
      if (nowMs() < nextCheckMs) return;
      nextCheckMs = nowMs() + CHECK_INTERVAL_MS;
      check(memberIds.filter((nodeId) => nodeId < ownId)).catch(onError);
    },
    isNeeded: () => isNeeded,
  };
}
