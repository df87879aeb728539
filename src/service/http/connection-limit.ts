// Limits for clients without a login, so that they cannot exhaust memory or block the event loop.
import { IncomingMessage } from "node:http";
import type { Socket } from "node:net";

interface ConnectionLimiter {
  readonly add: (socket: Socket) => void;
  readonly destroyAll: () => void;
}

/** Closes the oldest connection when there are more than `max`, so that a new client can always connect. */
export function limitConnections(max: number): ConnectionLimiter {
  const open = new Set<Socket>();
  return {
    add(socket: Socket): void {
      open.add(socket);
      socket.once("close", () => open.delete(socket));
      const [oldest] = open;
      if (open.size <= max || oldest === undefined) return;
      open.delete(oldest);
      oldest.destroy();
    },
    destroyAll(): void {
      for (const socket of open) socket.destroy();
    },
  };
}

/** Connections that received a request in this turn of the event loop. */
const socketsWithRequest = new WeakSet<Socket>();

/**
 * An `IncomingMessage` for `http.createServer()` that refuses HTTP pipelining, which Prometheus and browsers never use.
 *
 * 64 KiB can hold 2,000 small requests, and Node.js handles all that it has read before it serves other clients. Only an
 * upgrade stops its parser. So the second request pretends to be one, and the "upgrade" listener closes the connection.
 */
export class NonPipelinedRequest extends IncomingMessage {
  readonly #isSecond: boolean;

  constructor(socket: Socket) {
    super(socket);
    this.#isSecond = socketsWithRequest.has(socket);
    socketsWithRequest.add(socket);
    process.nextTick(() => socketsWithRequest.delete(socket));
  }
  get upgrade(): boolean {
    return this.#isSecond;
  }
  set upgrade(_: boolean) {
    // Set by Node.js for real upgrades, which are not supported: the request is answered normally.
  }
}
