// Asks a node at all its addresses, and takes the first answer. All connections are opened at once, because a dead ring
// must not delay the answer. But the first one that is open has a head start, in which the others stay unused: with 32
// nodes, a TLS handshake on each of them would cost enough CPU time to delay a page.
import { type Connect, openConnection } from "../net/connection.ts";
import { lowPriorityLookup } from "../net/lookup.ts";
import { RequestError } from "../net/request-error.ts";
import type { QueryResult } from "./ask.ts";
import type { QueryFailure } from "./failure.ts";

export interface AddressAttempt<Value> {
  /** Asks at one address, with connections from `connect`. Never rejects. */
  readonly ask: (connect: Connect) => Promise<QueryResult<Value>>;
  /** Such an attempt leaves the head start to the others. */
  readonly isLikelyToFail: boolean;
}

/** The first answer, or else the failure of each attempt, in their order. */
type RaceResult<Value> = { readonly value: Value } | { readonly failures: readonly QueryFailure[] };

/** @param headStartMs ends early if the attempt that has it fails */
export async function raceAddresses<Value>(
  attempts: readonly AddressAttempt<Value>[],
  headStartMs: number,
): Promise<RaceResult<Value>> {
  const failures: QueryFailure[] = [];
  let leader: AddressAttempt<Value> | undefined;
  let timer: NodeJS.Timeout | undefined;
  let isDecided = false;
  let endHeadStart = (): void => undefined;
  const headStart = new Promise<void>((resolve) => (endHeadStart = resolve));

  function connectFor(attempt: AddressAttempt<Value>): Connect {
    return async (server, signal) => {
      const socket = await openConnection(server, lowPriorityLookup, signal);
      if (!attempt.isLikelyToFail) leader ??= attempt;
      timer ??= setTimeout(endHeadStart, headStartMs);
      if (attempt !== leader) await headStart;
      if (!isDecided && !socket.destroyed) return socket;
      // After an ordinary close, an exporter with TLS would wait for the handshake, and then log a refused client.
      socket.resetAndDestroy();
      throw new RequestError("other", "the connection was closed before its request");
    };
  }

  const answers = attempts.map(async (attempt, index) => {
    const { value, failure } = await attempt.ask(connectFor(attempt));
    if (failure === undefined) return { value };
    failures[index] = failure;
    if (attempt === leader) endHeadStart();
    throw new Error(failure.reason);
  });
  const result = await Promise.any(answers).catch(() => ({ failures }));
  isDecided = true;
  clearTimeout(timer);
  endHeadStart();
  return result;
}
