// Sends one API request to an exporter. The result is either a value that fits the schema or a failure.
import type { GenericSchema } from "valibot";
import { parseWith } from "../api/schema.ts";
import type { Environment } from "../config/flags/command-line.ts";
import { controlSocketPath } from "../config/control-socket.ts";
import { type RequestError, toRequestError } from "../net/request-error.ts";
import type { QueryFailure, FailureCode } from "./failure.ts";
import {
  failureAt,
  sendTo,
  type SocketTarget,
  type ExporterTarget,
  type TargetResponse,
} from "./target.ts";

export interface Question<Value> {
  /** Default: GET */
  readonly method?: "GET" | "POST";
  readonly path: string;
  readonly schema: GenericSchema<unknown, Value>;
  /** Default: 3 s, or `timeout` of the client file. */
  readonly timeoutMs?: number;
}

export type Answer<Value> =
  | { readonly value: Value; readonly failure?: undefined }
  | { readonly value?: undefined; readonly failure: QueryFailure };

/** The largest answer, a page of 1,000 events, has a few hundred KiB. */
const MAX_BYTES = 4 * 2 ** 20;

const loginFailures: Readonly<Record<TargetResponse["login"], FailureCode>> = {
  none: "login-required",
  sent: "login-refused",
  withheld: "login-needs-tls",
};

export function socketTarget(path: string): SocketTarget {
  return { kind: "socket", name: path };
}

/** The control socket of this host's exporter, which root can open. */
export function controlTarget(env: Environment): SocketTarget {
  return socketTarget(controlSocketPath(env));
}

/** Sends one request to an exporter, and never rejects. */
export async function ask<Value>(
  target: ExporterTarget,
  { method = "GET", path, schema, timeoutMs }: Question<Value>,
): Promise<Answer<Value>> {
  let response: TargetResponse;
  try {
    response = await sendTo(target, {
      method,
      path,
      timeoutMs,
      maxBytes: MAX_BYTES,
    });
  } catch (error) {
    return { failure: requestFailure(target, toRequestError(error)) };
  }
  if (response.status !== 200)
    return { failure: statusFailure(target, response) };
  let json: unknown;
  try {
    json = JSON.parse(response.text);
  } catch {
    return { failure: failureAt(target, "foreign") };
  }
  return parseAnswer(target, schema, json);
}

export function parseAnswer<Value>(
  target: ExporterTarget,
  schema: GenericSchema<unknown, Value>,
  json: unknown,
): Answer<Value> {
  const parsed = parseWith(schema, json);
  if (parsed.isValid) return { value: parsed.value };
  const reason = `invalid response (${parsed.problem})`;
  return { failure: failureAt(target, "damaged", reason) };
}

function requestFailure(
  target: ExporterTarget,
  error: RequestError,
): QueryFailure {
  const { code, message, certifiedName } = error;
  const address = target.kind === "port" ? target.address : undefined;
  if (code === "no-permission" && target.kind === "socket") {
    return failureAt(target, code, "only root and the service can open it");
  }
  // An exporter checks the client's certificate after the handshake, and then just closes the connection.
  if (code === "closed" && address?.scheme === "https") {
    return failureAt(target, "client-certificate");
  }
  if (code === "unreachable" && /^fe80:[^%]*$/i.test(address?.host ?? "")) {
    return failureAt(target, "no-interface");
  }
  if (certifiedName !== undefined) {
    return failureAt(target, code, `the certificate is for ${certifiedName}`);
  }
  const withDetails: readonly FailureCode[] = [
    "tls",
    "proxy",
    "redirect",
    "too-large",
    "other",
  ];
  return failureAt(
    target,
    code,
    withDetails.includes(code) ? message : undefined,
  );
}

function statusFailure(
  target: ExporterTarget,
  { status, login }: TargetResponse,
): QueryFailure {
  switch (status) {
    case 401:
      return failureAt(target, loginFailures[login]);
    case 404:
      return failureAt(target, "foreign");
    case 429:
      return failureAt(target, "rate-limited");
    default:
      return failureAt(target, "http-status", `HTTP status ${status}`);
  }
}
