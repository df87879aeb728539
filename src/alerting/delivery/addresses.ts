// One attempt tries the addresses that the receiver's name has now, and then the one that last delivered. Either can be
// a stranger: a second name server may give a wrong address, and a receiver that has moved leaves its old one behind.
import { type Connect, openConnection } from "../../net/connection.ts";
import { withDeadline } from "../../net/deadline.ts";
import type { HostNames } from "../../net/lookup.ts";
import { errorText } from "../../text.ts";
import { UnconfirmedError } from "./answer.ts";

/** The second address is often switched off, and must not hold up the next attempt at the first. */
const SECOND_CONNECT_TIMEOUT_MS = 2_000;

export interface Dialer {
  readonly connect: Connect;
  /** Whether it has connected to an address that the name no longer has. */
  readonly isAtFormerAddress: () => boolean;
}

interface Connection {
  readonly host: string;
  readonly address: string;
  readonly isFormer: boolean;
  /** The former addresses if this is a present one, and the other way round. */
  readonly others: readonly string[];
}

/** Calls `send` once or twice. If both fail, it rejects with the error of the present address. */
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

  /** The former address comes last in the race, so that a present one that is dead costs no timeout. */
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
      // The former address cannot make a refusal final, but it may have stored the message.
      throw atFormer instanceof UnconfirmedError ? new UnconfirmedError(errorText(atPresent)) : atPresent;
    });
  }
}
