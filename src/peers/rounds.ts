// Lets all receivers share one question to each peer, because an answer covers them all.

/** The receivers learn of an incident in the same tick, but each reads its files before it asks. */
const BATCH_DELAY_MS = 25;

/**
 * Returns a function that merges the calls for one node into one request if they come within a moment. A call never joins
 * a request that has been sent, because a node that claims the turn to send needs an answer from after its claim.
 * @param beginRound returns how to ask in a new round
 */
export function batchQuestions<Answer>(
  beginRound: () => (nodeId: number) => Promise<Answer>,
): (nodeId: number) => Promise<Answer> {
  /** The answers for the round that has not begun yet, by node ID. */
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
