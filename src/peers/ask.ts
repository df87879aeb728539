// Sends one API request to an exporter. The result is either a value that fits the schema or a failure.
import type { GenericSchema } from "valibot";
import { parseWithSchema } from "../api/schema.ts";
import type { Environment } from "../config/flags/command-line.ts";
import { controlSocketPath } from "../config/control-socket.ts";
import type { Connect } from "../net/connection.ts";
import { type RequestError, toRequestError } from "../net/request-error.ts";
import type { QueryFailure, FailureCode } from "./failure.ts";
import {
  failureForTarget,
  sendToExporter,
  type SocketTarget,
  type ExporterTarget,
  type TargetResponse,
} from "./target.ts";

interface ExporterRequest<Value> {
  /** Default: GET */
  readonly method?: "GET" | "POST";
  readonly path: string;
  readonly schema: GenericSchema<unknown, Value>;
  /** Default: 3 s, or `timeout` of the client file. */
  readonly timeoutMs?: number;
  readonly connect?: Connect | undefined;
}

export type QueryResult<Value> =
  | { readonly value: Value; readonly failure?: undefined }
  | { readonly value?: undefined; readonly failure: QueryFailure };

/** The largest answer, a page of 1,000 events, has a few hundred KiB. */
const MAX_RESPONSE_BYTES = 4 * 2 ** 20;

const failureCodeByLogin: Readonly<Record<TargetResponse["login"], FailureCode>> = {
  none: "login-required",
  sent: "login-refused",
  withheld: "login-needs-tls",
};

export function socketTarget(path: string): SocketTarget {
  return { kind: "socket", name: path };
}

/** The control socket of this host's exporter, which root can open. */
export function controlSocketTarget(env: Environment): SocketTarget {
  return socketTarget(controlSocketPath(env));
}

/** Sends one request to an exporter, and never rejects. */
export async function queryExporter<Value>(
  target: ExporterTarget,
  { method = "GET", path, schema, timeoutMs, connect }: ExporterRequest<Value>,
): Promise<QueryResult<Value>> {
  let response: TargetResponse;
  try {
    response = await sendToExporter(target, { method, path, timeoutMs, connect, maxBytes: MAX_RESPONSE_BYTES });
  } catch (error) {
    return { failure: requestFailure(target, toRequestError(error)) };
  }
  if (response.status !== 200) return { failure: httpStatusFailure(target, response) };
  let json: unknown;
  try {
    json = JSON.parse(response.text);
  } catch {
    return { failure: failureForTarget(target, "foreign") };
  }
  return parseExporterResponse(target, schema, json);
}

export function parseExporterResponse<Value>(
  target: ExporterTarget,
  schema: GenericSchema<unknown, Value>,
  json: unknown,
): QueryResult<Value> {
  const parsed = parseWithSchema(schema, json);
  if (parsed.isValid) return { value: parsed.value };
  const reason = `cannot read its answer (${parsed.problem})`;
  return { failure: failureForTarget(target, "unreadable", reason) };
}

function requestFailure(target: ExporterTarget, error: RequestError): QueryFailure {
  const { code, message, certifiedName } = error;
  const address = target.kind === "port" ? target.address : undefined;
  if (code === "no-permission" && target.kind === "socket") {
    return failureForTarget(
      target,
      code,
      process.geteuid?.() === 0 ? "permission denied" : "only root and the service can open it",
    );
  }
  // An exporter checks the client's certificate after the handshake, and then just closes the connection. That is
  // only one possible cause: an exporter that has no free file handles closes each connection too.
  if (code === "closed" && address?.scheme === "https") {
    return failureForTarget(target, "client-certificate");
  }
  if (code === "unreachable" && /^fe80:[^%]*$/i.test(address?.host ?? "")) {
    return failureForTarget(target, "no-interface");
  }
  if (certifiedName !== undefined && address !== undefined) {
    return failureForTarget(target, code, `the certificate is for ${certifiedName}, not for ${address.host}`);
  }
  const withDetails: readonly FailureCode[] = ["tls", "proxy", "redirect", "too-large", "other"];
  return failureForTarget(target, code, withDetails.includes(code) ? message : undefined);
}

function httpStatusFailure(target: ExporterTarget, { status, login }: TargetResponse): QueryFailure {
  switch (status) {
    case 401:
      return failureForTarget(target, failureCodeByLogin[login]);
    case 404:
      return failureForTarget(target, "foreign");
    case 429:
      return failureForTarget(target, "rate-limited");
    default:
      return failureForTarget(target, "http-status", `HTTP status ${status}`);
  }
}
