// Binds one address.
import dns from "node:dns/promises";
import { once } from "node:events";
import { chmodSync, lstatSync, readFileSync, unlinkSync } from "node:fs";
import { connect, createServer, type Server } from "node:net";
import { formatListenAddress, type ListenAddress } from "../../config/flags/listen-address.ts";
import { errorCodeOf, errorText } from "../../text.ts";
import { limitConnections } from "./connection-limit.ts";
import type { Warn } from "./http-error.ts";

export interface BoundListener {
  /** The address, with the port that the system chose, if 0 was requested. */
  readonly address: ListenAddress;
  readonly close: () => Promise<void>;
}

/** An address cannot be bound. This is not a `UsageError`, because the address may be available a moment later. */
export class ListenError extends Error {}

/** The host does not have the address, or cannot resolve its name. Both are common while it boots. */
export class MissingAddressError extends ListenError {}

const missingAddressCodes = ["EADDRNOTAVAIL", "ENOTFOUND", "EAI_AGAIN"];

/** Each connection takes about 60 KB with TLS. */
const MAX_CONNECTIONS = 256;

const reasonByErrorCode: Readonly<Record<string, string>> = {
  EADDRINUSE: "another process uses this address",
  EACCES: "permission denied",
  EADDRNOTAVAIL: "no network interface has this address",
  ENOTFOUND: "there is no such host name",
  EAI_AGAIN: "the name server does not answer",
  ENOENT: "its directory does not exist",
  EINVAL: "not a listening stream socket",
};

/** All addresses of a host name: `localhost` is 127.0.0.1 and ::1. */
export async function resolveAddress(address: ListenAddress): Promise<readonly ListenAddress[]> {
  if (address.kind !== "tcp" || address.host === "") return [address];
  try {
    const found = await dns.lookup(address.host, { all: true });
    // Skip IPv6 addresses if IPv6 is disabled, because /etc/hosts lists ::1 even then.
    const usable = found.filter(({ family }) => family === 4 || hasIpv6());
    const hosts = new Set((usable.length > 0 ? usable : found).map((each) => each.address));
    return [...hosts].map((host) => ({ ...address, host }));
  } catch (error) {
    throw toListenError(address, error);
  }
}

/** This avoids `os.networkInterfaces()`, which needs a netlink socket. The unit of the service forbids those. */
function hasIpv6(): boolean {
  try {
    return readFileSync("/proc/net/if_inet6", "utf8") !== "";
  } catch {
    return false;
  }
}

/**
 * Binds an address and passes each connection to the current `server()`, which can be replaced without rebinding.
 * @param mode the file permissions, if the address is a Unix socket
 */
export async function listen(
  address: ListenAddress,
  mode: number,
  server: () => Server,
  warn: Warn,
): Promise<BoundListener> {
  const connections = limitConnections(MAX_CONNECTIONS);
  // As Node's HTTP server does: a client may close its side after the request.
  const options = { allowHalfOpen: true, noDelay: true };
  const listener = createServer(options, (socket) => {
    connections.add(socket);
    socket.on("error", () => undefined);
    server().emit("connection", socket);
  });
  try {
    if (address.kind === "unix") await removeStaleSocket(address.path);
    // Without a host, Node.js binds "::", or "0.0.0.0" if there is no IPv6.
    listener.listen(address);
    await once(listener, "listening");
    // Setting the mode after binding is safe, because until then only this user can connect.
    if (address.kind === "unix") chmodSync(address.path, mode);
  } catch (error) {
    throw toListenError(address, error);
  }
  listener.on("error", (error) => {
    warn({ error: errorText(error) }, "Cannot accept a connection");
  });
  const info = listener.address();
  return {
    address: typeof info === "object" && info !== null ? { kind: "tcp", host: info.address, port: info.port } : address,
    async close() {
      const closed = once(listener, "close");
      listener.close();
      connections.destroyAll();
      await closed;
    },
  };
}

function toListenError(address: ListenAddress, error: unknown): ListenError {
  const code = errorCodeOf(error);
  const message = `Cannot listen on ${formatListenAddress(address)}: ${reasonByErrorCode[code] ?? errorText(error)}`;
  return missingAddressCodes.includes(code) ? new MissingAddressError(message) : new ListenError(message);
}

/** Removes the socket that a crashed process left behind. */
async function removeStaleSocket(path: string): Promise<void> {
  const file = lstatSync(path, { throwIfNoEntry: false });
  if (file === undefined) return;
  if (!file.isSocket()) throw new Error("the file exists and is not a socket");
  try {
    const socket = connect(path);
    await once(socket, "connect");
    // Another process still answers on the socket, so listening will fail.
    socket.destroy();
  } catch (error) {
    if (errorCodeOf(error) !== "ECONNREFUSED") throw error;
    unlinkSync(path);
  }
}
