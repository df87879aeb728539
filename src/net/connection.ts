// Opens a TCP connection, for HTTP and mail, to whichever address of a host answers first (RFC 8305). Node.js' own
// `autoSelectFamily` abandons an address before it tries the next: a long timeout then stalls on a dead IPv6 route, and a
// short one never reaches a distant server.
import { connect, isIP, type Socket } from "node:net";
import { errorCodeOf } from "../text.ts";
import { unlessAborted } from "./deadline.ts";
import type { HostLookup } from "./lookup.ts";
import { RequestError } from "./request-error.ts";

interface HostAndPort {
  /** A name or an IP address, without brackets. */
  readonly host: string;
  readonly port: number;
}

export type Connect = (server: HostAndPort, signal: AbortSignal) => Promise<Socket>;

/** How long to wait before also trying the next address, as RFC 8305 recommends. */
const ATTEMPT_DELAY_MS = 250;

export async function openConnection(
  { host, port }: HostAndPort,
  lookup: HostLookup,
  signal: AbortSignal,
): Promise<Socket> {
  const addresses = isIP(host) ? [host] : await resolveHostname(host, lookup, signal);
  signal.throwIfAborted();
  return connectToFastestAddress(interleaveIpFamilies(addresses), port, signal);
}

export function hostOf({ hostname }: URL): string {
  return hostname.replace(/^\[|\]$/g, "");
}

/** Takes IPv6 and IPv4 addresses in turn, because those of one family tend to fail together. */
export function interleaveIpFamilies(addresses: readonly string[]): readonly string[] {
  const family = isIP(addresses[0] ?? "");
  const preferred = addresses.filter((each) => isIP(each) === family);
  const others = addresses.filter((each) => isIP(each) !== family);
  return addresses.flatMap((_, index) => [preferred[index], others[index]]).filter((address) => address !== undefined);
}

async function resolveHostname(hostname: string, lookup: HostLookup, signal: AbortSignal): Promise<readonly string[]> {
  try {
    return await unlessAborted(lookup(hostname), signal);
  } catch (error) {
    const code = errorCodeOf(error);
    if (code === "aborted") throw error;
    const reason = code === "timeout" || code === "EAI_AGAIN" ? "no answer from the name servers" : code;
    const message = `cannot resolve ${hostname} (${reason})`;
    throw new RequestError("unknown-host", message);
  }
}

function connectToFastestAddress(addresses: readonly string[], port: number, signal: AbortSignal): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const untried = [...addresses];
    const sockets: Socket[] = [];
    const errors: Error[] = [];
    const abort = () => fail(new Error("aborted"));
    let timer: NodeJS.Timeout | undefined;

    function tryNext(): void {
      clearTimeout(timer);
      const host = untried.shift();
      if (host === undefined) return;
      const socket = connect({ host, port, noDelay: true });
      sockets.push(socket);
      socket.once("connect", () => {
        stopTrying(socket);
        resolve(socket);
      });
      // The listener stays after the connection is open, because an error without one would end the process.
      socket.on("error", (error) => {
        if (errors.push(error) < addresses.length) tryNext();
        else fail(errors[0] ?? error);
      });
      timer = setTimeout(tryNext, ATTEMPT_DELAY_MS);
    }

    function stopTrying(winner?: Socket): void {
      clearTimeout(timer);
      signal.removeEventListener("abort", abort);
      untried.length = 0;
      for (const socket of sockets) if (socket !== winner) socket.destroy();
    }

    function fail(error: Error): void {
      stopTrying();
      reject(error);
    }

    signal.addEventListener("abort", abort);
    tryNext();
  });
}
