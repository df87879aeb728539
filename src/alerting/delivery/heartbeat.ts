// Requests a URL once a minute, as long as the cluster works on this node and the node can page. The service behind the
// URL raises an alarm when the requests stop.
import type { EndpointConfig } from "../../config/receivers/endpoint-config.ts";
import { outageFindings } from "../../state/health/outages.ts";
import { findingDefinitionOf } from "../../state/health/table.ts";
import type { HttpResponse } from "../../net/client.ts";
import type { CurrentQuorum } from "../../state/quorum/current.ts";
import { startDispatcher } from "./dispatcher.ts";
import { assertAcceptedWithoutWarning, createReceiverEndpoint, type DeliveryOutcome } from "./endpoint.ts";
import type { ConfiguredReceiver, ReceiverDeps } from "./receiver.ts";

const INTERVAL_MS = 60_000;
/**
 * All nodes get quorum at the same moment, and would send their first heartbeat together. Uptime Kuma refuses requests
 * that overlap. So each node sends its first heartbeat this much later than the member with the next lower ID. Later
 * heartbeats stay apart, because all nodes use the same interval.
 */
const STAGGER_MS = 1_000;

export interface Heartbeat extends ConfiguredReceiver<EndpointConfig> {
  readonly kind: "heartbeat";
  /** Call after each batch of events. */
  readonly update: () => void;
  /**
   * When the next heartbeat is due, on the monotonic clock. If the heartbeat is skipped at that time, for example for
   * lack of quorum, no timer retries it. It is reconsidered at the next call of `update`.
   */
  readonly dueAtMs: () => number;
}

export interface HeartbeatDeps extends ReceiverDeps {
  /** The current quorum, or undefined while corosync does not answer. */
  readonly quorum: () => CurrentQuorum | undefined;
  /** The members with a lower node ID than this node's. */
  readonly lowerMemberIds: () => readonly number[];
  /**
   * Whether all receivers other than heartbeats keep failing. The heartbeat then stops, because that is the only way
   * left to show that this node cannot page.
   */
  readonly isMute: () => boolean;
  /**
   * Whether alerting keeps throwing exceptions. The heartbeat then stops, because this node might be unable to page.
   */
  readonly keepsFailing?: () => boolean;
}

export function startHeartbeat(config: EndpointConfig, deps: HeartbeatDeps): Heartbeat {
  const endpoint = createReceiverEndpoint("heartbeat", config, deps);
  const nowMs = () => deps.now().monotonicMs;
  let nextMs = -Infinity;
  let hasFailed = false;
  const dispatcher = startDispatcher(
    {
      due() {
        // Before `nextMs`, the heartbeat is always returned, so that the dispatcher sets a timer and asks again at that time.
        // From then on, it is returned only if there is no reason to skip it.
        const isDue = nowMs() < nextMs || reasonToSkipHeartbeat(deps) === undefined;
        const groupWaitMs = (deps.lowerMemberIds().length * STAGGER_MS) % INTERVAL_MS;
        return isDue ? [{ key: "heartbeat", groupWaitMs, notBeforeMs: nextMs, atMs: nowMs() }] : [];
      },
      send: ping,
      record({ atMs }, { kind }) {
        hasFailed = kind === "failed" || kind === "unconfirmed";
        if (!hasFailed) nextMs = atMs + INTERVAL_MS;
      },
    },
    endpoint,
    nowMs,
  );

  function ping(): Promise<DeliveryOutcome> {
    return endpoint.deliver(async ({ url }) => {
      await endpoint.request({ method: "GET", url, isBodyOptional: true }, explainRefusal);
      return undefined;
    });
  }

  return {
    kind: "heartbeat",
    target: endpoint.target,
    adopt: endpoint.adopt,
    remove: dispatcher.cancel,
    update: dispatcher.wake,
    dueAtMs: () => nextMs,
    reload: endpoint.reload,
    status: () => ({ ...endpoint.status(), pending: hasFailed ? 1 : 0 }),
    async test() {
      // The service takes any request as a sign that all is well, so a test is skipped whenever a heartbeat would be.
      const reason = reasonToSkipHeartbeat(deps);
      if (reason !== undefined) throw new Error(`not sent, because ${reason}`);
      assertAcceptedWithoutWarning(await ping());
    },
    close: dispatcher.close,
  };
}

/** Healthchecks answers with status 200 even if it ignores a ping. */
function explainRefusal({ text }: HttpResponse): string | undefined {
  switch (text.trim()) {
    case "OK (not found)":
      return 'answered "not found": check the UUID in the URL';
    case "OK (rate limited)":
      return 'answered "rate limited": set this URL on fewer nodes';
    default:
      return undefined;
  }
}

function reasonToSkipHeartbeat(deps: HeartbeatDeps): string | undefined {
  if (deps.keepsFailing?.() === true) return "alerting keeps having internal errors";
  if (deps.isMute()) return "all other receivers keep failing";
  const quorum = deps.quorum();
  if (quorum === undefined) return "corosync does not answer, or this node is no longer in its cluster";
  const [outage] = outageFindings(quorum);
  if (outage !== undefined) return `the cluster does not work here: ${findingDefinitionOf(outage).headline}`;
  // A membership change is no outage yet, but it may turn out to cost quorum.
  return quorum.isSyncing ? "membership is changing" : undefined;
}
