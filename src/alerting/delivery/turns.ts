// Lets one node at a time send the messages of a topic, by Lamport's one-bit algorithm: a node first shows that it is
// about to send, and then looks at the others, so of two nodes at least one sees the other. The higher ID gives way.
// Every wait has a limit, and a node that does not answer is passed over: a duplicate is better than silence.
import type { Topic } from "../../api/messages.ts";
import type { View, ViewedNode } from "../messages/view.ts";

/** Lets the side without quorum speak first, and all nodes notice that an incident is over. */
const GROUP_WAIT_MS = 3_000;
/** For each member with a lower ID. The first has usually delivered by the time the second asks. */
const WAIT_IN_LINE_MS = 500;
const ANSWER_MS = 3_000;
/** The other side of a partition may never answer, and a node without quorum may be fenced in seconds. */
const URGENT_ANSWER_MS = 1_000;
/** One dead exporter must not delay the message. Those further back can afford to wait for a slow answer. */
const URGENT_POSITIONS = 2;
const ASK_AGAIN_MS = 200;
const GIVE_WAY_MS = 1_000;
/** The route to the receiver may be dead on this node only. */
const LONGEST_TURN_MS = 5_000;
const LONGEST_WAIT_MS = 30_000;

export interface TurnDeps {
  /** Resolves with the topics that a peer is about to send, and with none if it does not answer. */
  readonly ask: (nodeId: number) => Promise<readonly string[]>;
  /** Each answer can change it. */
  readonly isDue: (topic: Topic) => boolean;
  readonly nowMs: () => number;
}

export interface Turns {
  /** Calls `send` when it is this node's turn, or when nothing is due any more. */
  readonly take: <Result>(
    topic: Topic,
    view: View,
    send: () => Promise<Result>,
  ) => Promise<Result>;
  /** For peers. */
  readonly sending: () => readonly Topic[];
}

export function createTurns({ ask, isDue, nowMs }: TurnDeps): Turns {
  /** Until when each claim is valid. */
  const claims = new Map<Topic, number>();

  async function waitForTurn(topic: Topic, view: View): Promise<void> {
    const { self, nodes } = view;
    const peers = nodes.filter(({ nodeId }) => nodeId !== self.nodeId);
    const position = peers.filter((peer) => isAhead(peer, view)).length;
    const delayMs =
      (topic === "outage" ? 0 : GROUP_WAIT_MS) + position * WAIT_IN_LINE_MS;
    const isUrgent = topic === "outage" && position < URGENT_POSITIONS;
    const timeoutMs = isUrgent ? URGENT_ANSWER_MS : ANSWER_MS;
    await sleep(delayMs);

    const deadlineMs = nowMs() + LONGEST_WAIT_MS;
    let rivals: readonly ViewedNode[] = peers;
    while (isDue(topic) && nowMs() < deadlineMs) {
      claims.set(topic, Infinity);
      rivals = await whoIsSending(topic, rivals, timeoutMs);
      if (rivals.length === 0) return;
      const mustGiveWay = rivals.some(({ nodeId }) => nodeId < self.nodeId);
      if (mustGiveWay) {
        claims.delete(topic);
        rivals = peers;
      }
      await sleep(mustGiveWay ? GIVE_WAY_MS : ASK_AGAIN_MS);
    }
  }

  async function whoIsSending(
    topic: Topic,
    peers: readonly ViewedNode[],
    timeoutMs: number,
  ): Promise<readonly ViewedNode[]> {
    const answers = await Promise.all(
      peers.map(({ nodeId }) => Promise.race([ask(nodeId), sleep(timeoutMs)])),
    );
    return peers.filter((_, index) => answers[index]?.includes(topic));
  }

  return {
    async take(topic, view, send) {
      try {
        await waitForTurn(topic, view);
        claims.set(topic, nowMs() + LONGEST_TURN_MS);
        return await send();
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

function isAhead({ nodeId, isMember }: ViewedNode, { self }: View): boolean {
  return isMember && nodeId < self.nodeId;
}

function sleep(ms: number): Promise<undefined> {
  return new Promise((resolve) => setTimeout(resolve, ms, undefined));
}
