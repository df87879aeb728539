// Lets one node at a time send the messages of a topic, by Lamport's one-bit algorithm: a node first shows that it is
// about to send, and then looks at the others, so of two nodes at least one sees the other. The higher ID gives way.
// Every wait has a limit, and a node that does not answer is passed over: a duplicate is better than silence.
import type { Report, Topic } from "../../api/messages.ts";
import type { ClusterView, ViewedNode } from "../messages/view.ts";

interface Timing {
  /** How long the member with the lowest ID waits before it asks the others. */
  readonly groupWaitMs: number;
  /** The extra wait for each member with a lower ID. The first has usually claimed the turn by the time the second asks. */
  readonly stepMs: number;
  readonly maxSteps: number;
  readonly answerMs: number;
  /** How long to wait for the answer when a node with a higher ID is asked whether it has withdrawn its claim. */
  readonly followUpAnswerMs: number;
  /** For how long to give way to a node that is sending. */
  readonly giveWayMs: number;
}

/**
 * A node without quorum may be fenced in seconds, and the other side of a partition may never answer. So it sends after
 * 1.4 s even if all other exporters are slow or dead, which leaves time to reach the receiver within 2 s. The first 100 ms
 * are for reading the new votes.
 */
const urgentTiming: Timing = {
  groupWaitMs: 100,
  stepMs: 100,
  maxSteps: 3,
  answerMs: 1_000,
  followUpAnswerMs: 400,
  giveWayMs: 30_000,
};

/** The group wait lets the side without quorum speak first. A mail server can take a quarter of an hour. */
const normalTiming: Timing = {
  groupWaitMs: 3_100,
  stepMs: 500,
  maxSteps: Infinity,
  answerMs: 3_000,
  followUpAnswerMs: 3_000,
  giveWayMs: 900_000,
};

const ASK_HIGHER_ID_AGAIN_MS = 200;
const ASK_LOWER_ID_AGAIN_MS = 1_000;
/**
 * This node may be the only one that cannot reach the receiver, so its claim to send expires unless it connects within
 * this time.
 */
const CLAIM_TIMEOUT_MS = 5_000;

/** Never rejects. Resolves with no reports if the node cannot be queried. */
export type AskPeer = (nodeId: number) => Promise<readonly Report[]>;

interface TurnDeps {
  /** Resolves with the topics that a peer is about to send, and with none if it does not answer. */
  readonly ask: (nodeId: number) => Promise<readonly string[]>;
  /** Whether a message of the topic is still due, which each answer of a peer can change. */
  readonly isDue: (topic: Topic) => boolean;
  readonly nowMs: () => number;
}

export interface Turns {
  /** Calls `send` when it is this node's turn, or when nothing is due any more. */
  readonly take: <Result>(
    topic: Topic,
    view: ClusterView,
    send: (onSent: () => void) => Promise<Result>,
  ) => Promise<Result>;
  /** The topics that this node is about to send, which it shows to its peers. */
  readonly sending: () => readonly Topic[];
}

/** How long to wait before taking a turn. It only saves questions: the claims alone prevent duplicates. */
export function waitInLineMs(
  topic: Topic,
  { self, nodes }: ClusterView,
): number {
  const { groupWaitMs, stepMs, maxSteps } = timingOf(topic);
  const ahead = nodes.filter(
    ({ nodeId, isMember }) => isMember && nodeId < self.nodeId,
  );
  return groupWaitMs + stepMs * Math.min(ahead.length, maxSteps);
}

export function createTurns({ ask, isDue, nowMs }: TurnDeps): Turns {
  /** Until when each claim is valid. */
  const claims = new Map<Topic, number>();

  async function waitForTurn(topic: Topic, view: ClusterView): Promise<void> {
    const { self, nodes } = view;
    const peers = nodes.filter(({ nodeId }) => nodeId !== self.nodeId);
    const { answerMs, followUpAnswerMs, giveWayMs } = timingOf(topic);
    const deadlineMs = nowMs() + giveWayMs;
    const isAhead = ({ nodeId }: ViewedNode) => nodeId < self.nodeId;

    async function isSending(peer: ViewedNode, timeoutMs: number) {
      const answer = await Promise.race([ask(peer.nodeId), sleep(timeoutMs)]);
      if (answer?.includes(topic) !== true) return false;
      // The peer that is ahead waits until this node withdraws its claim, so withdraw it without waiting for slower
      // peers.
      if (isAhead(peer)) claims.delete(topic);
      return true;
    }

    let asked: readonly ViewedNode[] = peers;
    while (isDue(topic) && nowMs() < deadlineMs) {
      claims.set(topic, Infinity);
      const askedAtMs = nowMs();
      const timeoutMs = asked === peers ? answerMs : followUpAnswerMs;
      const answers = await Promise.all(
        asked.map((peer) => isSending(peer, timeoutMs)),
      );
      const rivals = asked.filter((_, index) => answers[index]);
      if (rivals.length === 0) return;
      if (rivals.some(isAhead)) {
        asked = peers;
        await sleep(ASK_LOWER_ID_AGAIN_MS);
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
        claims.set(topic, nowMs() + CLAIM_TIMEOUT_MS);
        return await send(() => claims.set(topic, Infinity));
      } finally {
        claims.delete(topic);
      }
    },
    sending: () =>
      [...claims].flatMap(([topic, untilMs]) =>
        nowMs() < untilMs ? [topic] : [],
      ),
  };
}

function timingOf(topic: Topic): Timing {
  return topic === "outage" ? urgentTiming : normalTiming;
}

function sleep(ms: number): Promise<undefined> {
  return new Promise((resolve) => setTimeout(resolve, ms, undefined));
}
