// exporter-toolkit's client_auth_type and client_allowed_sans.
import type { X509Certificate } from "node:crypto";
import type { Server } from "node:http";
import { isIP } from "node:net";
import type { TLSSocket } from "node:tls";
import { isDeepStrictEqual } from "node:util";
import type { TlsConfig } from "../../config/web/web-tls.ts";
import type { Warn } from "./http-error.ts";

const REFUSED_BY_CLIENT_MESSAGE =
  "A TLS client has refused this exporter: check the certificate and its chain in cert_file, and which CA the client trusts";

/** Closes connections of clients that are not allowed, and logs address and reason. */
export function enforceClientCertificates(server: Server, tls: TlsConfig, warn: Warn): void {
  function refuse(client: TLSSocket, reason: string, message = "TLS client refused"): void {
    warn({ client: client.remoteAddress ?? "", reason }, message);
    client.destroy();
  }
  // Runs before the server reads a request.
  server.prependListener("secureConnection", (client: TLSSocket) => {
    const reason = clientRefusalReason(tls, client);
    if (reason !== undefined) refuse(client, reason);
  });
  server.on("tlsClientError", (error: Error, client: TLSSocket) => {
    const code = "code" in error ? String(error.code) : error.message;
    // ECONNRESET only means that the client closed the connection, so it is not logged as a refusal.
    if (code === "ECONNRESET") return;
    // OpenSSL names an error after an alert only if the other side has sent that alert.
    refuse(client, code, code.includes("_ALERT_") ? REFUSED_BY_CLIENT_MESSAGE : undefined);
  });
}

/** Whether two settings ask the same of a client. A renewed certificate of the server changes nothing about that. */
export function admitSameClients(a: TlsConfig | undefined, b: TlsConfig | undefined): boolean {
  const demands = (tls: TlsConfig | undefined) => tls && [tls.clientAuth, tls.clientAllowedSans, tls.options.ca];
  return a === b || isDeepStrictEqual(demands(a), demands(b));
}

/** Returns undefined if the client is allowed. */
function clientRefusalReason({ clientAuth, clientAllowedSans }: TlsConfig, client: TLSSocket): string | undefined {
  const certificate = client.getPeerX509Certificate();
  if (certificate === undefined) {
    return clientAuth.isRequired ? "no client certificate" : undefined;
  }
  if (clientAuth.isVerified && !client.authorized) {
    return `client certificate: ${String(client.authorizationError)}`;
  }
  const isAllowed = clientAllowedSans.length === 0 || clientAllowedSans.some((san) => hasSan(certificate, san));
  return isAllowed ? undefined : "no name of the client certificate is in client_allowed_sans";
}

/** Exact match only: no wildcards, no common name. */
function hasSan(certificate: X509Certificate, san: string): boolean {
  if (isIP(san) !== 0) return certificate.checkIP(san) !== undefined;
  if (san.includes("://")) {
    return (certificate.subjectAltName ?? "").split(", ").includes(`URI:${san}`);
  }
  const options = { subject: "never", wildcards: false } as const;
  const match = san.includes("@") ? certificate.checkEmail(san, options) : certificate.checkHost(san, options);
  return match !== undefined;
}
