// A lock across nodes, so that only one node at a time sends the messages of a topic (Lamport's one-bit algorithm). A
// node first claims the topic by listing it in `sending`, and then queries the other nodes. If two nodes do that at the
// same time, at least one of them sees the other's claim. The node with the higher ID withdraws its claim. Every wait
// has a timeout, and a node that does not answer is ignored: a duplicate is better than silence.
import type { ReceiverReport, MessageTopic } from "../../api/messages.ts";
import type { ClusterView, ClusterViewNode } from "../messages/view.ts";

interface SendLockTiming {
  /** How long the member with the lowest ID waits before it queries the other nodes and tries to take the lock. */
  readonly groupWaitMs: number;
  /**
   * A node waits this much longer for each member whose ID is lower than its own: node2 waits one step, and node3 two.
   * node1 thus usually holds the lock by the time node2 queries it.
   */
  readonly stepMs: number;
  readonly maxSteps: number;
  readonly answerMs: number;
  /**
   * The timeout for further queries after a peer has answered that it is sending. For urgent messages it is short,
   * because that peer may have gone down before it delivered the page.
   */
  readonly followUpAnswerMs: number;
  /** The timeout for asking a node whose answer to the last question is still missing. */
  readonly overdueAnswerMs: number;
  /** How long to wait for another node that is sending, before sending anyway. */
  readonly giveWayMs: number;
}

/**
 * A node without quorum may be fenced within seconds, and the exporters on the other side of a partition may never
 * answer. With these times, the node sends after at most 1.4 s even if no other exporter answers, which leaves time to
 * reach the receiver within 2 s. The node also sends within 2 s if it waits for a peer that then goes down.
 * `groupWaitMs` gives the exporter time to read the new votes, which the message states.
 */
const urgentMessageWaitTimes: SendLockTiming = {
  groupWaitMs: 100,
  stepMs: 100,
  maxSteps: 3,
  answerMs: 1_000,
  followUpAnswerMs: 400,
  overdueAnswerMs: 100,
  giveWayMs: 30_000,
};

/**
 * The times for all topics except "outage". `groupWaitMs` is long enough for a partition without quorum to report its
 * outage first. `giveWayMs` allows for a peer whose mail server takes 15 minutes to accept a mail.
 */
const otherMessageWaitTimes: SendLockTiming = {
  groupWaitMs: 3_100,
  stepMs: 500,
  maxSteps: Infinity,
  answerMs: 3_000,
  followUpAnswerMs: 3_000,
  overdueAnswerMs: 3_000,
  giveWayMs: 900_000,
};

const ASK_HIGHER_ID_AGAIN_MS = 200;
const ASK_LOWER_ID_AGAIN_MS = 900;
/**
 * If this node holds the lock and has not reached the receiver within this time, its claim expires. That lets other
 * nodes try, which may be able to reach the receiver.
 */
const SEND_CLAIM_TIMEOUT_MS = 5_000;

/** Never rejects. Resolves with no reports if the node cannot be queried. */
export type PeerReportsFetcher = (nodeId: number) => Promise<readonly ReceiverReport[]>;

interface SendLockDeps {
  /** Resolves with the topics that a peer is about to send, and with none if it does not answer. */
  readonly ask: (nodeId: number) => Promise<readonly string[]>;
  /** Whether a message of the topic is still due, which each answer of a peer can change. */
  readonly isDue: (topic: MessageTopic) => boolean;
  readonly nowMs: () => number;
}

export interface SendLock {
  /** Calls `send` once no other node is sending this topic, the wait has timed out, or nothing is due any more. */
  readonly take: <Result>(
    topic: MessageTopic,
    view: ClusterView,
    send: (onSent: () => void) => Promise<Result>,
  ) => Promise<Result>;
  /** The topics that this node is about to send, which it shows to its peers. */
  readonly sending: () => readonly MessageTopic[];
}

/**
 * How long to wait before trying to take the lock; lower node IDs go first. This only saves requests between the nodes:
 * the lock alone prevents duplicates.
 */
export function staggeredSendDelayMs(topic: MessageTopic, { self, nodes }: ClusterView): number {
  const { groupWaitMs, stepMs, maxSteps } = timingForTopic(topic);
  const ahead = nodes.filter(({ nodeId, isMember }) => isMember && nodeId < self.nodeId);
  return groupWaitMs + stepMs * Math.min(ahead.length, maxSteps);
}

/**
 * Returns a delay with which this node takes the lock before all others, even if the message became due on them a
 * second earlier.
 */
export function firstSendDelayMs(topic: MessageTopic): number {
  return timingForTopic(topic).groupWaitMs / 2;
}

/** The delay that puts this node behind all others, whatever their IDs. */
export function lastSendDelayMs(topic: MessageTopic, { nodes }: ClusterView): number {
  const { groupWaitMs, stepMs, maxSteps } = timingForTopic(topic);
  return groupWaitMs + stepMs * Math.min(nodes.length, maxSteps + 1);
}

/** Within this time after the lock is released, every node that has waited for it has tried to take it. */
export function handoverMs(topic: MessageTopic, view: ClusterView): number {
  return ASK_LOWER_ID_AGAIN_MS + lastSendDelayMs(topic, view);
}

export function createSendLock({ ask, isDue, nowMs }: SendLockDeps): SendLock {
  /**
   * The topics that this node intends to send, each with the time at which its claim expires. Peers see only the claims
   * that have not expired.
   */
  const claims = new Map<MessageTopic, number>();

  async function waitForTurn(topic: MessageTopic, view: ClusterView): Promise<void> {
    const { self, nodes } = view;
    const peers = nodes.filter(({ nodeId }) => nodeId !== self.nodeId);
    const { answerMs, followUpAnswerMs, overdueAnswerMs, giveWayMs } = timingForTopic(topic);
    const deadlineMs = nowMs() + giveWayMs;
    const isAhead = ({ nodeId }: ClusterViewNode) => nodeId < self.nodeId;
    const awaitedIds = new Set<number>();

    function askWithin(nodeId: number, timeoutMs: number): Promise<readonly string[] | undefined> {
      const waitMs = awaitedIds.has(nodeId) ? overdueAnswerMs : timeoutMs;
      awaitedIds.add(nodeId);
      return Promise.race([ask(nodeId).finally(() => awaitedIds.delete(nodeId)), sleep(waitMs)]);
    }

    /**
     * Resolves with the peers that have claimed this topic. As soon as a peer with a lower ID than this node reports a
     * claim, the promise resolves with that peer alone. Waiting for the other answers would delay that peer, which
     * cannot send until this node has withdrawn its own claim.
     */
    function findRivals(asked: readonly ClusterViewNode[], timeoutMs: number): Promise<readonly ClusterViewNode[]> {
      return new Promise((resolve, reject) => {
        const answers = asked.map(async (peer) => {
          const answer = await askWithin(peer.nodeId, timeoutMs);
          if (answer?.includes(topic) !== true) return [];
          if (isAhead(peer)) resolve([peer]);
          return [peer];
        });
        Promise.all(answers).then((rivals) => resolve(rivals.flat()), reject);
      });
    }

    const mayWait = () => isDue(topic) && nowMs() < deadlineMs;

    /**
     * Withdraws this node's claim, and waits until the rival has finished. Claiming the topic again meanwhile would
     * make the rival wait.
     */
    async function giveWayTo(rival: ClusterViewNode): Promise<void> {
      claims.delete(topic);
      do await sleep(ASK_LOWER_ID_AGAIN_MS);
      while (mayWait() && (await findRivals([rival], followUpAnswerMs)).length > 0);
    }

    let asked: readonly ClusterViewNode[] = peers;
    let timeoutMs = answerMs;
    while (mayWait()) {
      claims.set(topic, Infinity);
      const askedAtMs = nowMs();
      const rivals = await findRivals(asked, timeoutMs);
      if (rivals.length === 0) return;
      timeoutMs = followUpAnswerMs;
      const ahead = rivals.find(isAhead);
      if (ahead !== undefined) {
        asked = peers;
        await giveWayTo(ahead);
      } else {
        asked = rivals;
        await sleep(Math.max(0, askedAtMs + ASK_HIGHER_ID_AGAIN_MS - nowMs()));
      }
    }
  }

  return {
    async take(topic, view, send) {
      try {
        await waitForTurn(topic, view);
        claims.set(topic, nowMs() + SEND_CLAIM_TIMEOUT_MS);
        return await send(() => claims.set(topic, Infinity));
      } finally {
        claims.delete(topic);
      }
    },
    sending: () => [...claims].flatMap(([topic, untilMs]) => (nowMs() < untilMs ? [topic] : [])),
  };
}

function timingForTopic(topic: MessageTopic): SendLockTiming {
  return topic === "outage" ? urgentMessageWaitTimes : otherMessageWaitTimes;
}

function sleep(ms: number): Promise<undefined> {
  return new Promise((resolve) => setTimeout(resolve, ms, undefined));
}
