// Only the two members with the lowest IDs report to webhooks (rules/reporters.ts). While a page is left to them, the others
// check that some member with a lower ID can page the webhook, and otherwise send the page themselves.
//
// If those members have the webhook but fail to reach it, it may be down for all. Every node that kept retrying would then
// page when it is back. So this node makes one attempt just after each failure of the member before it.
import type { ReceiverStatus } from "../../api/status.ts";
import { type PeerStatusFetcher, sameReceiverOfPeer } from "./can-page.ts";

/** The first check waits this long too, so that an exporter that is being restarted answers again. */
const CHECK_INTERVAL_MS = 30_000;
/**
 * While all members with lower IDs fail, this node queries the one before it this often, which in practice means at
 * each poll. If the webhook comes back before every node has made its attempt, it gets one additional page.
 */
const FOLLOW_INTERVAL_MS = 500;
/**
 * A member that keeps retrying makes its next attempt within this time, even after a rejection. This node does not wait
 * longer than that for it.
 */
const LONGEST_FOLLOW_MS = 65_000;

interface WebhookStandIn {
  /**
   * Call after each evaluation of the rules. The argument says whether an open page is left to the reporters, and this
   * node has not sent it to the webhook.
   */
  readonly update: (isLeftToOthers: boolean) => void;
  /** Whether this node has to make an attempt at such a page. */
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

/** A member that has this webhook, with its status there. */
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
  /** Exists while a page fires that this node expects members with lower IDs to send, and is dropped with that page. */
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
