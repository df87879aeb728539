// Where the HTTP server listens.
import { isIP, isIPv6 } from "node:net";
import type { Environment, ValueFormat } from "./command-line.ts";
import { UsageError } from "../usage-error.ts";

export type ListenAddress =
  /** `host` "" means all interfaces, IPv6 and IPv4. */
  | { readonly kind: "tcp"; readonly host: string; readonly port: number }
  | { readonly kind: "unix"; readonly path: string }
  /** A socket that systemd passes with `--web.systemd-socket`. */
  | { readonly kind: "systemd"; readonly fd: number };

/** Linux limits the path of a Unix socket to 108 bytes, including the terminating null byte. */
const MAX_SOCKET_PATH_BYTES = 107;
/** The file descriptor of the first socket that systemd passes, see sd_listen_fds(3). */
const FIRST_SYSTEMD_FD = 3;

/** The format of `--web.listen-address`. */
export const listenAddressFormat: ValueFormat<ListenAddress> = {
  accepted: ":PORT, HOST:PORT, [IPv6]:PORT or unix:/PATH",
  parse: parseListenAddress,
};

function parseListenAddress(text: string): ListenAddress | undefined {
  if (text.startsWith("unix:")) {
    const path = text.slice("unix:".length);
    const isPath = /^\/.*[^/]$/.test(path);
    return isPath && Buffer.byteLength(path) <= MAX_SOCKET_PATH_BYTES ? { kind: "unix", path } : undefined;
  }
  const match = /^(?:\[(.+)\]|([\w.-]*)):(\d{1,5})$/.exec(text);
  if (match === null || Number(match[3]) > 65535) return undefined;
  const [, ipv6, name = "", port] = match;
  const host = ipv6 ?? name;
  // A host of only digits and dots must be a valid IPv4 address, so that 10.0.0.300 does not pass as a host name.
  const isAddress = /^[\d.]+$/.test(host) ? isIP(host) === 4 : true;
  if (ipv6 === undefined ? !isAddress : !isIPv6(host)) return undefined;
  return { kind: "tcp", host, port: Number(port) };
}

/** An address in the format of the flag, for logs and errors. */
export function formatListenAddress(address: ListenAddress): string {
  switch (address.kind) {
    case "unix":
      return `unix:${address.path}`;
    case "systemd":
      return `fd ${address.fd} of systemd`;
    case "tcp":
      return isIPv6(address.host) ? `[${address.host}]:${address.port}` : `${address.host}:${address.port}`;
  }
}

/** The sockets of a .socket unit. */
export function systemdSockets({ LISTEN_FDS, LISTEN_PID }: Environment): readonly ListenAddress[] {
  const count = LISTEN_PID === String(process.pid) ? Number(LISTEN_FDS) : 0;
  if (!(count > 0)) {
    throw new UsageError(
      "--web.systemd-socket: systemd passed no socket; start the exporter from a .socket unit, or remove the flag",
    );
  }
  return Array.from({ length: count }, (_, index) => {
    return { kind: "systemd", fd: FIRST_SYSTEMD_FD + index };
  });
}
