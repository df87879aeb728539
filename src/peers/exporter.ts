// The status of one exporter, and how its clock compares with this host's.
import * as v from "valibot";
import {
  type ReceivedStatus,
  type StatusDocument,
  statusSchema,
} from "../api/status.ts";
import { upgradeStatus } from "../api/upgrade-status.ts";
import { type Answer, ask, parseAnswer } from "./ask.ts";
import { failureAt, portTarget, type ExporterTarget } from "./target.ts";

export interface Exporter {
  /** Where the exporter answered. */
  readonly target: ExporterTarget;
  readonly status: StatusDocument;
  /** The status as it was received, for `--json`. */
  readonly json: unknown;
  readonly clock: ClockOffset;
}

interface ClockOffset {
  /** Positive if its clock is ahead of this host's. */
  readonly offsetMs: number;
  /** The possible error in either direction: half the time that the answer took. */
  readonly uncertaintyMs: number;
}

/**
 * JSON that is nested deeper is refused, because unknown fields are kept and could overflow the stack in
 * `JSON.stringify`.
 */
const MAX_DEPTH = 32;

/** Tells a damaged status from the JSON of another program. */
const anyStatus = v.object({ quorum: v.unknown() });

export async function askStatus(
  target: ExporterTarget,
): Promise<Answer<Exporter>> {
  const startMs = performance.now();
  const answer = await ask(target, {
    path: "/api/v1/status",
    schema: v.unknown(),
  });
  const uncertaintyMs = (performance.now() - startMs) / 2;
  const middleMs = Date.now() - uncertaintyMs;
  if (answer.failure) return answer;
  const json = answer.value;
  if (!v.is(anyStatus, json) || isDeeperThan(MAX_DEPTH, json)) {
    return { failure: failureAt(target, "foreign") };
  }
  const parsed = parseAnswer<ReceivedStatus>(target, statusSchema, json);
  if (parsed.failure) return parsed;
  const status = upgradeStatus(parsed.value);
  const offsetMs = Date.parse(status.time) - middleMs;
  return {
    value: { target, status, json, clock: { offsetMs, uncertaintyMs } },
  };
}

/** Sends one request to one address of an exporter. Never rejects. */
export type Query<Value> = (target: ExporterTarget) => Promise<Answer<Value>>;

/** Like `askStatus`, but tries again with TLS if the port closes a plain connection. */
export function reachExporter(
  target: ExporterTarget,
): Promise<Answer<Exporter>> {
  return withTlsIfNeeded(target, askStatus);
}

/** Switches to TLS if the port closes a plain connection, as an exporter with TLS does. */
export async function withTlsIfNeeded<Value>(
  target: ExporterTarget,
  query: Query<Value>,
): Promise<Answer<Value>> {
  const plain = await query(target);
  if (target.kind === "socket" || plain.failure?.code !== "closed")
    return plain;
  const { address, access } = target;
  const secure = await query(
    portTarget({ ...address, scheme: "https" }, access),
  );
  return secure.failure?.code === "not-tls" ? plain : secure;
}

/** Whether the exporter uses TLS, or undefined if it does not report its listeners. */
export function servesTls({ target, status }: Exporter): boolean | undefined {
  if (target.kind === "port" && target.address.scheme === "https") return true;
  return status.listeners?.some(({ scheme }) => scheme === "https");
}

function isDeeperThan(depth: number, json: unknown): boolean {
  if (typeof json !== "object" || json === null) return false;
  return (
    depth === 0 ||
    Object.values(json).some((child) => isDeeperThan(depth - 1, child))
  );
}
