// Only the two members with the lowest IDs report to webhooks (rules/reporters.ts). While a critical alert is open,
// each other member checks that some member with a lower ID can page the webhook. If none can, it sends the page
// itself.
//
// If the members with lower IDs have the webhook configured but fail to reach it, the webhook may be down for all
// nodes. If all nodes kept retrying, each would deliver a page when the webhook is back. So a node makes only one
// attempt after each failure of the member before it: node3 tries just after node2 has failed, and node4 just after
// node3.
import type { ReceiverStatus } from "../../api/status.ts";
import { type PeerStatusFetcher, sameReceiverOfPeer } from "./can-page.ts";

/**
 * How often this node checks that a member with a lower ID can page. The first check is delayed by the same time, so
 * that an exporter that is only being restarted is not taken for dead.
 */
const CHECK_INTERVAL_MS = 30_000;
/**
 * While all members with lower IDs fail to reach the webhook, this node follows the one with the highest ID among them.
 * It queries that member this often, in practice at each poll, to notice the member's next attempt. If the webhook
 * recovers between that attempt and this node's own, the webhook gets one additional page.
 */
const FOLLOW_INTERVAL_MS = 500;
/**
 * The longest time that this node waits for the next attempt of the member that it follows. A member that is still
 * retrying makes an attempt within this time, even after a rejection.
 */
const LONGEST_FOLLOW_MS = 65_000;

interface WebhookStandIn {
  /**
   * Call after each evaluation of the rules. `isLeftToOthers` is true if there is an open critical alert that this node
   * has not sent to the webhook, because sending it is the job of the reporters.
   */
  readonly update: (isLeftToOthers: boolean) => void;
  /** Whether this node has to try to send a page that it would normally leave to the reporters. */
  readonly isNeeded: () => boolean;
}

export interface WebhookStandInDeps {
  readonly askStatus: PeerStatusFetcher;
  /** The members with a lower ID than this node, in ascending order. */
  readonly lowerMemberIds: () => readonly number[];
  readonly onError: (error: unknown) => void;
}

interface OwnWebhook {
  readonly status: () => Pick<ReceiverStatus, "kind" | "id" | "failed">;
  /** Called when `isNeeded` may have changed. */
  readonly wake: () => void;
}

/** A member that has the same webhook configured, together with the status that the member reports for the webhook. */
interface Sender extends ReceiverStatus {
  readonly nodeId: number;
}

interface FollowedSender extends Sender {
  readonly untilMs: number;
}

interface Watch {
  nextCheckMs: number;
  /**
   * This node sends while its own count of failed attempts is below this limit. 0 leaves the page to the others, and
   * the current count plus 1 allows a single attempt.
   */
  failureLimit: number;
  /**
   * The member whose next failure this node waits for, which is the one with the next lower ID. It is set only while
   * all members with lower IDs fail to reach the webhook.
   */
  followed?: FollowedSender | undefined;
}

export function createWebhookStandIn(
  webhook: OwnWebhook,
  { askStatus, lowerMemberIds, onError }: WebhookStandInDeps,
  nowMs: () => number,
): WebhookStandIn {
  /** The state of the checks. It exists only while a page is open that this node leaves to members with lower IDs. */
  let current: Watch | undefined;

  async function findSenders(nodeIds: readonly number[]): Promise<readonly Sender[]> {
    const senders = nodeIds.map(async (nodeId) => {
      const status = sameReceiverOfPeer(await askStatus(nodeId).catch(() => undefined), webhook.status());
      return status === undefined ? [] : [{ ...status, nodeId }];
    });
    return (await Promise.all(senders)).flat();
  }

  async function isBetweenAttempts({ nodeId, failed, error, untilMs }: FollowedSender): Promise<boolean> {
    const [latest] = await findSenders([nodeId]);
    return latest?.failed === failed && latest.error === error && nowMs() < untilMs;
  }

  async function decide(watch: Watch): Promise<void> {
    const senders = await findSenders(lowerMemberIds());
    const previous = senders.at(-1);
    const areAllFailing = previous !== undefined && senders.every(({ error }) => error !== null);
    if (areAllFailing && watch.followed !== undefined) watch.failureLimit = webhook.status().failed + 1;
    else watch.failureLimit = previous === undefined ? Infinity : 0;
    watch.followed = areAllFailing ? { ...previous, untilMs: nowMs() + LONGEST_FOLLOW_MS } : undefined;
    webhook.wake();
  }

  async function check(watch: Watch): Promise<void> {
    if (watch.followed === undefined || !(await isBetweenAttempts(watch.followed))) await decide(watch);
    if (watch.followed !== undefined) watch.nextCheckMs = nowMs() + FOLLOW_INTERVAL_MS;
  }

  return {
    update(isLeftToOthers) {
      current = isLeftToOthers ? (current ?? { nextCheckMs: nowMs() + CHECK_INTERVAL_MS, failureLimit: 0 }) : undefined;
      if (current === undefined || nowMs() < current.nextCheckMs) return;
      current.nextCheckMs = nowMs() + CHECK_INTERVAL_MS;
      check(current).catch(onError);
    },
    isNeeded: () => current !== undefined && webhook.status().failed < current.failureLimit,
  };
}
