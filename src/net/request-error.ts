// Why a request got no response. Path, query and login of a URL can be secrets, and are never part of a message.
import * as v from "valibot";
import { errorCodeOf, errorText } from "../text.ts";

export type RequestErrorCode =
  | "timeout"
  /** The caller gave up. */
  | "aborted"
  | "refused"
  | "unreachable"
  | "unknown-host"
  | "no-socket"
  | "no-permission"
  | "closed"
  | "not-http"
  | "not-tls"
  | "unknown-ca"
  | "wrong-name"
  | "expired"
  /** Any other failure of the handshake. */
  | "tls"
  /** The name of the proxy does not resolve. */
  | "unknown-proxy"
  | "proxy-unreachable"
  /** The proxy refuses the login, or to connect to that server. */
  | "proxy"
  /** The proxy answers, but cannot connect to the server. */
  | "beyond-proxy"
  | "redirect"
  | "too-large"
  | "other";

export class RequestError extends Error {
  readonly code: RequestErrorCode;
  /** With "wrong-name": a DNS name that the server's certificate is valid for. */
  readonly certifiedName: string | undefined;

  constructor(code: RequestErrorCode, message: string, certifiedName?: string) {
    super(message);
    this.code = code;
    this.certifiedName = certifiedName;
  }
}

/** Our error codes, by the code of Node.js or OpenSSL. */
const codesByNodeError: Readonly<Record<string, RequestErrorCode>> = {
  ETIMEDOUT: "timeout",
  ABORT_ERR: "aborted",
  ECONNREFUSED: "refused",
  EHOSTUNREACH: "unreachable",
  ENETUNREACH: "unreachable",
  EADDRNOTAVAIL: "unreachable",
  EINVAL: "unreachable",
  ENOENT: "no-socket",
  EACCES: "no-permission",
  ECONNRESET: "closed",
  EPIPE: "closed",
  DEPTH_ZERO_SELF_SIGNED_CERT: "unknown-ca",
  SELF_SIGNED_CERT_IN_CHAIN: "unknown-ca",
  UNABLE_TO_GET_ISSUER_CERT: "unknown-ca",
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: "unknown-ca",
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: "unknown-ca",
  CERT_SIGNATURE_FAILURE: "unknown-ca",
  ERR_TLS_CERT_ALTNAME_INVALID: "wrong-name",
  CERT_HAS_EXPIRED: "expired",
  CERT_NOT_YET_VALID: "expired",
};

/** OpenSSL reports one of these errors if the server answers in plain HTTP. */
const PLAIN_HTTP_ERRORS = ["wrong version number", "packet length too long"];

/** Classifies any error. The original error is not kept as `cause`, because its properties can hold a secret URL. */
export function toRequestError(error: unknown): RequestError {
  if (error instanceof RequestError) return error;
  const text = errorText(error);
  // "…:error:0A00010B:SSL routines:ssl3_get_record:wrong version number:../deps/…"
  const tlsReason = /SSL routines:[^:]*:([^:]+)/.exec(text)?.[1];
  if (tlsReason !== undefined) {
    const code = PLAIN_HTTP_ERRORS.includes(tlsReason) ? "not-tls" : "tls";
    return new RequestError(code, `TLS failed: ${tlsReason}`);
  }
  if (errorCodeOf(error).startsWith("HPE_")) {
    return new RequestError("not-http", "the response is not valid HTTP");
  }
  const code = codesByNodeError[errorCodeOf(error)] ?? "other";
  if (code === "wrong-name") {
    // Remove the trailing colon that Node.js leaves if the certificate has no IP addresses to list.
    const message = text.replace(/: $/, "");
    return new RequestError(code, message, dnsNameInCertificate(error));
  }
  return code === "closed"
    ? new RequestError(code, "connection closed without a response")
    : new RequestError(code, text);
}

const certificateErrorSchema = v.object({ cert: v.object({ subjectaltname: v.string() }) });

function dnsNameInCertificate(error: unknown): string | undefined {
  if (!v.is(certificateErrorSchema, error)) return undefined;
  return /DNS:(?!localhost\b)([^,]+)/.exec(error.cert.subjectaltname)?.[1];
}

/** Attributes an error on the way to a proxy to that proxy. @param origin its URL without the login */
export function toProxyError(error: unknown, origin: string): RequestError {
  const failure = toRequestError(error);
  if (failure.code === "aborted") return failure;
  const code = failure.code === "unknown-host" ? "unknown-proxy" : "proxy-unreachable";
  return new RequestError(code, `cannot use the proxy ${origin} (${failure.message})`);
}
