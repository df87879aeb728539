// Chooses the IP addresses for a request to a receiver. The "present" addresses are those to which its host name
// resolves now. A "former" address has accepted an earlier request, but the name no longer resolves to it.
//
// Each attempt tries the present addresses and then the former one, because either kind can be wrong. A second name
// server may return a wrong present address. After a receiver has moved, its former address may belong to another host.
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
 * Calls `send`. If `send` connects to a present address and then fails, it is called once more with the former address,
 * if there is one. Likewise, a failure at the former address is followed by a call with the present addresses. If both
 * calls fail, this function rejects with the error from the present address.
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
   * Connects to any known address of the host. The former address is appended to the present ones in a single call of
   * `openConnection`. If the present addresses are dead, the former one is thus reached without waiting for a whole
   * attempt to time out.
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
