// How a web config protects the port. A file that a full disk or a template has cut short is often still valid, and
// differs from the whole one only in that it protects less.
import { listText } from "../../text.ts";
import type { TlsConfig } from "./web-tls.ts";

export interface Access {
  /** The TLS settings, or undefined for plain HTTP. */
  readonly tls: TlsConfig | undefined;
  /** Bcrypt hashes by user name. If empty, no login is required. */
  readonly users: ReadonlyMap<string, string>;
}

/** What a client needs, in words. */
export function requirementsOf(config: Access): readonly string[] {
  return [
    ...(config.tls ? ["TLS"] : []),
    ...(config.users.size > 0 ? ["a password"] : []),
    ...(verifiesClients(config) ? ["a valid client certificate"] : []),
  ];
}

/** What `--config.check` says about a valid web config. */
export function protectionLines(config: Access & { readonly warnings: readonly string[] }): readonly string[] {
  const needs = requirementsOf(config);
  const summary = `Clients need ${listText(needs, "and")}${hasAuthentication(config) ? "" : ", but no login"}`;
  return [...(needs.length > 0 ? [summary] : []), ...config.warnings.map((warning) => `Warning: ${warning}`)];
}

/** Names what `next` would turn off. Passwords and client certificates may replace each other. */
export function lostProtection(current: Access, next: Access): string | undefined {
  if (current.tls && !next.tls) return "TLS";
  if (hasAuthentication(current) && !hasAuthentication(next)) return "authentication";
  // Without the list of names, everybody who has a certificate of that CA gets in.
  return hasAllowedNames(current) && !hasAllowedNames(next) && next.users.size === 0
    ? "client_allowed_sans"
    : undefined;
}

/**
 * TLS without a login, or a login without TLS, can be intended. It gets a warning only if the file has begun the section
 * for the other.
 * @param sections the keys at the top of the file, including those without a value
 */
export function protectionWarnings(path: string, config: Access, sections: readonly string[]): readonly string[] {
  const consequence = "so everybody who reaches the port can read everything: check that the file is complete";
  if (requirementsOf(config).length === 0) return [`${path} has neither TLS nor users, ${consequence}`];
  if (sections.includes("basic_auth_users") && !hasAuthentication(config))
    return [`${path} has no user under basic_auth_users, ${consequence}`];
  if (sections.includes("tls_server_config") && !config.tls)
    return [
      `${path} has no certificate under tls_server_config, so passwords are sent in plain text: check that the file is complete`,
    ];
  return [];
}

function hasAuthentication(config: Access): boolean {
  return config.users.size > 0 || verifiesClients(config);
}

/** A certificate that is not verified is no authentication, because anybody can make one. */
function verifiesClients({ tls }: Access): boolean {
  return tls !== undefined && tls.clientAuth.isRequired && tls.clientAuth.isVerified;
}

function hasAllowedNames({ tls }: Access): boolean {
  return tls !== undefined && tls.clientAllowedSans.length > 0;
}
