// Each attempt tries the addresses to which the receiver's name resolves now ("present"), and then the one that last
// accepted a request ("former"). Either can be wrong: a second name server may return a wrong address, and after a
// receiver has moved, its former address may belong to another host.
import { type Connect, openConnection } from "../../net/connection.ts";
import { withDeadline } from "../../net/deadline.ts";
import type { HostNames } from "../../net/lookup.ts";
import { errorText } from "../../text.ts";
import { UnconfirmedError } from "./answer.ts";

/**
 * The connect timeout for the fallback, which tries a receiver's other addresses after a request has failed. The host
 * at such an address is often switched off, and a long wait for it would delay the next regular attempt.
 */
const SECOND_CONNECT_TIMEOUT_MS = 2_000;

export interface Dialer {
  readonly connect: Connect;
  /** Whether `connect` has connected to an address to which the receiver's name no longer resolves. */
  readonly isAtFormerAddress: () => boolean;
}

interface Connection {
  readonly host: string;
  readonly address: string;
  readonly isFormer: boolean;
  /**
   * The addresses to try if this one fails: the former ones after a present address, and the present ones after a
   * former address.
   */
  readonly others: readonly string[];
}

/**
 * Calls `send`. If that fails after connecting, and the receiver has both present and former addresses, calls `send`
 * again with the other kind. If both calls fail, rejects with the error from the present address.
 */
export async function tryKnownAddresses<Result>(
  names: HostNames,
  send: (dialer: Dialer) => Promise<Result>,
): Promise<Result> {
  const connections: Connection[] = [];

  async function sendAndRecord(connect: Connect): Promise<Result> {
    connections.length = 0;
    const result = await send({ connect, isAtFormerAddress: () => connections.some(({ isFormer }) => isFormer) });
    for (const { host, address } of connections) names.recordDelivery(host, address);
    return result;
  }

  /**
   * The former address is tried last within the same connection attempt, so that it is reached without a timeout if the
   * present addresses are dead.
   */
  const connectToAny: Connect = async (server, signal) => {
    let present: readonly string[] = [];
    let former: readonly string[] = [];
    async function lookup(host: string): Promise<readonly string[]> {
      present = await names.lookup(host);
      former = names.formerAddresses(host);
      return [...present, ...former];
    }
    const socket = await openConnection(server, lookup, signal);
    const address = socket.remoteAddress ?? "";
    const isFormer = former.includes(address);
    connections.push({ host: server.host, address, isFormer, others: isFormer ? present : former });
    return socket;
  };

  function connectToOthers({ host, isFormer, others }: Connection): Connect {
    return async (server, signal) => {
      // A redirect can lead to another host.
      if (server.host !== host) return connectToAny(server, signal);
      const socket = await withDeadline(SECOND_CONNECT_TIMEOUT_MS, signal, (stop) =>
        openConnection(server, () => Promise.resolve(others), stop),
      );
      connections.push({ host, address: socket.remoteAddress ?? "", isFormer: !isFormer, others: [] });
      return socket;
    };
  }

  try {
    return await sendAndRecord(connectToAny);
  } catch (first) {
    const failed = connections.find(({ others }) => others.length > 0);
    if (failed === undefined) throw first;
    return sendAndRecord(connectToOthers(failed)).catch((second: unknown) => {
      const [atPresent, atFormer] = failed.isFormer ? [second, first] : [first, second];
      // Report the error of the present address, because a refusal from the former one may come from another host. But
      // if the former one did not answer, it may have stored the message, so the attempt counts as unconfirmed.
      throw atFormer instanceof UnconfirmedError ? new UnconfirmedError(errorText(atPresent)) : atPresent;
    });
  }
}
