// TCP for the demo: a busy port is no reason to give up.
import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { pipeline } from "node:stream";
import { formatListenAddress } from "../src/config/flags/listen-address.ts";
import { UsageError } from "../src/config/usage-error.ts";
import { errorCodeOf, errorText } from "../src/text.ts";
import { say } from "./prompt.ts";

export interface Address {
  /** "" means all interfaces. */
  readonly host: string;
  readonly port: number;
}

/** If the port is taken, any other is used. */
export async function listen({ host, port }: Address): Promise<Server> {
  const server = createServer().listen(port, host);
  try {
    await once(server, "listening");
    return server;
  } catch (error) {
    if (errorCodeOf(error) !== "EADDRINUSE" || port === 0) {
      throw new UsageError(`${errorText(error)}: choose another --web.listen-address`);
    }
    const other = await listen({ host, port: 0 });
    say(`Port ${port} is in use, so this takes ${portOf(other)}. To choose one: --web.listen-address=localhost:PORT`);
    return other;
  }
}

/** Like `listen()`, for a server that listens by itself. */
export async function freeAddress(wanted: Address): Promise<Address> {
  const server = await listen(wanted);
  const port = portOf(server);
  await once(server.close(), "close");
  return { host: wanted.host, port };
}

export function portOf(server: Server): number {
  return (server.address() as AddressInfo).port;
}

export function listenFlag(address: Address): string {
  return `--web.listen-address=${formatListenAddress({ kind: "tcp", ...address })}`;
}

export function urlOf(scheme: string, { host, port }: Address): string {
  return `${scheme}://${formatListenAddress({ kind: "tcp", host: host || "localhost", port })}`;
}

/** Copies both ways. A failure of one closes the other, which is how its peer finds out. */
export function splice(one: Socket, other: Socket): void {
  pipeline(one, other, one, () => undefined);
}
