// Why an exporter cannot be queried, and what to do about it.
import { DEFAULT_CLIENT_FILE } from "../config/client/client-file.ts";
import type { RequestErrorCode } from "../net/request-error.ts";
import { listNames } from "../text.ts";

export type FailureCode =
  | RequestErrorCode
  | "client-certificate"
  | "login-required"
  | "login-refused"
  | "login-needs-tls"
  | "rate-limited"
  | "http-status"
  | "foreign"
  | "unreadable"
  | "other-cluster"
  | "other-node"
  | "no-interface"
  | "no-address";

export interface QueryFailure {
  readonly code: FailureCode;
  /** A URL without path and login, or the path of a socket. */
  readonly where: string;
  readonly port?: number | undefined;
  /** A few words that fit into a table: "connection refused". */
  readonly reason: string;
  /** Advice in whole sentences, the same for all nodes with this failure. "" if there is no advice. */
  readonly fix: string;
}

interface FailureDetails {
  /** A reason to use instead of the usual one for the code. */
  readonly reason?: string | undefined;
  /** The port, or undefined for a Unix socket. */
  readonly port?: number | undefined;
  readonly clientFile?: string | undefined;
}

/**
 * The stages at which a request can fail, in order. If all addresses of a node fail, the latest stage is the most
 * informative.
 */
const requestStages = ["name", "route", "port", "protocol", "identity", "trust", "login", "content"] as const;

interface FailureDescription {
  readonly stage: (typeof requestStages)[number];
  readonly reason: string;
  /** @param file the path of the client file */
  readonly fix?: (file: string) => string;
}

const setAddressAdvice = (file: string) => `Set the address of the node's exporter under "peers" in ${file}.`;
const checkNetworkAdvice = (file: string) =>
  `Check that the node is up and that no firewall blocks the port. To use another network, set "peers" in ${file}.`;
const checkProxyAdvice = (file: string) => `Check proxy_url in ${file}, and that proxy.`;
const checkLogAdvice = () => `Check "journalctl -u votequorum-exporter" on that node.`;

const descriptionsByCode: Readonly<Record<FailureCode, FailureDescription>> = {
  "no-address": { stage: "name", reason: "no usable address", fix: setAddressAdvice },
  "unknown-host": { stage: "name", reason: "host name not found", fix: setAddressAdvice },
  "unknown-proxy": { stage: "name", reason: "proxy not found", fix: checkProxyAdvice },
  "proxy-unreachable": { stage: "name", reason: "no answer from the proxy", fix: checkProxyAdvice },
  "no-socket": { stage: "name", reason: "does not exist" },
  aborted: { stage: "name", reason: "cancelled" },
  "no-permission": { stage: "route", reason: "permission denied" },
  "no-interface": { stage: "route", reason: "address without interface", fix: setAddressAdvice },
  unreachable: { stage: "route", reason: "host unreachable", fix: checkNetworkAdvice },
  timeout: { stage: "route", reason: "no answer in time", fix: checkNetworkAdvice },
  proxy: { stage: "route", reason: "the proxy refused", fix: checkProxyAdvice },
  "beyond-proxy": { stage: "route", reason: "the proxy cannot connect", fix: checkNetworkAdvice },
  refused: {
    stage: "port",
    reason: "connection refused",
    fix: (file) =>
      `Check that the exporter is running. If it listens on another address or port, set "peers" in ${file}.`,
  },
  other: { stage: "protocol", reason: "the request failed" },
  closed: { stage: "protocol", reason: "connection closed", fix: checkLogAdvice },
  redirect: { stage: "protocol", reason: "invalid redirect", fix: setAddressAdvice },
  "not-http": { stage: "protocol", reason: "the response is not HTTP", fix: setAddressAdvice },
  foreign: { stage: "protocol", reason: "the response is not from votequorum-exporter", fix: setAddressAdvice },
  "too-large": { stage: "protocol", reason: "the response is too large", fix: setAddressAdvice },
  "not-tls": {
    stage: "protocol",
    reason: "the port does not use TLS",
    fix: () => "Enable TLS there with --web.config.file, or use an http:// URL.",
  },
  "other-cluster": {
    stage: "identity",
    reason: "belongs to another cluster",
    fix: (file) => `Compare corosync.conf on both nodes, or set the right address under "peers" in ${file}.`,
  },
  "other-node": {
    stage: "identity",
    reason: "another node answers",
    fix: (file) => `Compare the node IDs in corosync.conf, or set the right address under "peers" in ${file}.`,
  },
  "wrong-name": {
    stage: "identity",
    reason: "the certificate is for another name",
    fix: (file) =>
      `Under "peers" in ${file}, list each node with a name or address that is in its certificate. A name must resolve on this host.`,
  },
  tls: {
    stage: "trust",
    reason: "TLS failed",
    fix: (file) => `Compare tls_config in ${file} with the node's web config.`,
  },
  "unknown-ca": {
    stage: "trust",
    reason: "unknown certificate authority",
    fix: (file) =>
      `Set tls_config.ca_file in ${file}. If that is right, check that cert_file in the node's web config has the whole chain, with the intermediate CA that issued its certificate.`,
  },
  expired: {
    stage: "trust",
    reason: "the certificate is expired or not yet valid",
    fix: () => "Renew the certificate, or correct the clock of this host.",
  },
  "client-certificate": {
    stage: "login",
    reason: "connection closed",
    fix: (file) =>
      `${checkLogAdvice()} If the exporter requires a client certificate, set tls_config.cert_file and key_file in ${file} to one that it trusts.`,
  },
  "login-required": { stage: "login", reason: "a login is required", fix: (file) => `Set basic_auth in ${file}.` },
  "login-needs-tls": {
    stage: "login",
    reason: "asks for a login without TLS",
    fix: () => "No password was sent, because this cluster uses TLS. Enable TLS there with --web.config.file.",
  },
  "login-refused": {
    stage: "content",
    reason: "the login was refused",
    fix: (file) => `Compare the login in --url, ${file} or ~/.netrc with basic_auth_users in the node's web config.`,
  },
  "rate-limited": {
    stage: "content",
    reason: "too many requests",
    fix: () => "Try again, or raise rate_limit in the node's web config.",
  },
  "http-status": { stage: "content", reason: "HTTP error", fix: checkLogAdvice },
  unreadable: {
    stage: "content",
    reason: "cannot read its answer",
    fix: () =>
      'Compare the versions of this command and of that exporter with "votequorum-exporter --version". If they are the same, restart that exporter.',
  },
};

/** The reason for a failure is cut off here, because it can quote the peer's response. */
const MAX_REASON_LENGTH = 200;

export function createQueryFailure(code: FailureCode, where: string, details: FailureDetails = {}): QueryFailure {
  const kind = descriptionsByCode[code];
  const { reason = kind.reason, port, clientFile = DEFAULT_CLIENT_FILE } = details;
  const fix = kind.fix?.(clientFile) ?? "";
  return { code, where, port, reason: reason.slice(0, MAX_REASON_LENGTH), fix };
}

/** The failure of the request that got furthest, or the first of several such. */
export function mostUsefulFailure(failures: readonly QueryFailure[]): QueryFailure | undefined {
  const progress = ({ code }: QueryFailure) => requestStages.indexOf(descriptionsByCode[code].stage);
  return [...failures].sort((a, b) => progress(b) - progress(a))[0];
}

export function failureText({ where, reason, fix }: QueryFailure): string {
  return `${where}: ${reason}. ${fix}`.trimEnd();
}

/** One paragraph for each fix: "Cannot query node2 and node3: connection refused on port 10064. Check …" */
export function explainFailures(
  nodes: readonly { readonly name: string; readonly failure: QueryFailure | null }[],
): string[] {
  const failed = nodes.flatMap(({ name, failure }) =>
    failure ? [{ name, reason: reasonWithPort(failure), fix: failure.fix }] : [],
  );
  return [...new Set(failed.map(({ fix }) => fix))].map((fix) => {
    const group = failed.filter((node) => node.fix === fix);
    const reasons = new Set(group.map(({ reason }) => reason));
    const sentences = [...reasons].map((reason) => {
      const affected = group.filter((node) => node.reason === reason);
      return `Cannot query ${listNames(affected)}: ${reason}.`;
    });
    return [...sentences, fix].join(" ").trimEnd();
  });
}

/** Whether the failure is what a host that is off, or an exporter that is not running, would cause. */
export function isUnreachableFailure({ code }: QueryFailure): boolean {
  const { stage } = descriptionsByCode[code];
  return stage === "route" || stage === "port";
}

function reasonWithPort(failure: QueryFailure): string {
  const { code, reason, port } = failure;
  if (port === undefined) return reason;
  if (isUnreachableFailure(failure)) return `${reason} on port ${port}`;
  return descriptionsByCode[code].stage === "protocol" ? `${reason} (port ${port})` : reason;
}
