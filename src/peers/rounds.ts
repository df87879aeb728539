// Lets all receivers share one request to each peer, because the response has the message logs of all of them.

/**
 * How long calls are collected. All receivers learn of an incident in the same tick, but each first reads its secret
 * files.
 */
const BATCH_DELAY_MS = 25;

/**
 * Returns a function that merges the calls for one node into one request if they come within a moment. A call never joins
 * a request in flight, because the lock in alerting/delivery/send-lock.ts needs an answer that is newer than the call.
 * @param beginRound is called once per batch, and returns the function that queries a node
 */
export function batchPeerRequests<Answer>(
  beginRound: () => (nodeId: number) => Promise<Answer>,
): (nodeId: number) => Promise<Answer> {
  /** The promised answers of the batch that is being collected, by node ID. */
  const answers = new Map<number, Promise<Answer>>();
  let next: Promise<(nodeId: number) => Promise<Answer>> | undefined;

  async function gather() {
    await new Promise((resolve) => setTimeout(resolve, BATCH_DELAY_MS));
    next = undefined;
    answers.clear();
    return beginRound();
  }

  return (nodeId) => {
    next ??= gather();
    const answer = answers.get(nodeId) ?? next.then((ask) => ask(nodeId));
    answers.set(nodeId, answer);
    return answer;
  };
}
