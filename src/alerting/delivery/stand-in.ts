// Only the two members with the lowest IDs report to webhooks (rules/reporters.ts). While a page is left to them, the others
// check that some member with a lower ID has an exporter with a webhook, and otherwise send the page themselves.
import { isOpen } from "../rules/alert.ts";
import type { AlertEvaluation } from "../rules/evaluation.ts";
import { routeOfAlert } from "../rules/routes.ts";
import { isCriticalAlert } from "../rules/text.ts";
import type { PeerWatchDeps } from "./peer-watch.ts";

/** The first check waits this long too, so that an exporter that is being restarted answers again. */
const CHECK_INTERVAL_MS = 30_000;

interface WebhookStandIn {
  /** Call after each evaluation of the rules. */
  readonly update: (evaluation: AlertEvaluation, ownId: number | undefined, memberIds: readonly number[]) => void;
  readonly isNeeded: () => boolean;
}

interface WebhookStandInDeps extends PeerWatchDeps {
  /** Whether the exporter of any other node has ever answered this one. */
  readonly reachesPeers: () => boolean;
  /** Called when `isNeeded` has become true. */
  readonly onNeeded: () => void;
}

export function createWebhookStandIn({
  askStatus,
  nowMs,
  reachesPeers,
  onNeeded,
  onError,
}: WebhookStandInDeps): WebhookStandIn {
  /** When to check the other members next, or undefined while no page is left to other nodes. */
  let nextCheckMs: number | undefined;
  let isNeeded = false;

  function reports(nodeId: number): Promise<boolean> {
    return askStatus(nodeId).then(
      ({ receivers }) => receivers.some(({ kind }) => kind === "webhook"),
      () => false,
    );
  }

  async function check(ownId: number, memberIds: readonly number[]): Promise<void> {
    // If exporters cannot query each other, all of them would send the page. So only the member with the highest ID does.
    if (!reachesPeers() && memberIds.some((nodeId) => nodeId > ownId)) return;
    const lowerIds = memberIds.filter((nodeId) => nodeId < ownId);
    const answers = await Promise.all(lowerIds.map(reports));
    isNeeded = nextCheckMs !== undefined && !answers.includes(true);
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
      check(ownId, memberIds).catch(onError);
    },
    isNeeded: () => isNeeded,
  };
}
