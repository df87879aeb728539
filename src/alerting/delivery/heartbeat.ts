// A dead man's switch: requests a URL once a minute, as long as the cluster works on this node.
import type { EndpointConfig } from "../../config/receivers/endpoint-config.ts";
import { outages } from "../../state/health/outages.ts";
import { meaningOf } from "../../state/health/table.ts";
import type { HttpResponse } from "../../net/client.ts";
import type { Current } from "../../state/quorum/current.ts";
import { assertFlawless, connectEndpoint, type Outcome } from "./endpoint.ts";
import { backoffMs, type Receiver, type ReceiverDeps } from "./receiver.ts";

const INTERVAL_MS = 60_000;
/** How often to check whether an overdue heartbeat may be sent. */
const CHECK_MS = 1_000;

export interface HeartbeatDeps extends ReceiverDeps {
  /** undefined while corosync does not answer. */
  readonly quorum: () => Current | undefined;
}

export function startHeartbeat(
  config: EndpointConfig,
  deps: HeartbeatDeps,
): Receiver {
  const endpoint = connectEndpoint("heartbeat", config, deps);
  let timer: NodeJS.Timeout | undefined;
  let failures = 0;
  let isClosed = false;

  function schedule(delayMs: number): void {
    if (isClosed) return;
    timer = setTimeout(() => void beat().then(schedule), delayMs).unref();
  }

  function ping(): Promise<Outcome> {
    return endpoint.deliver(async ({ url }) => {
      await endpoint.request(
        { method: "GET", url, isBodyOptional: true },
        objection,
      );
      return undefined;
    });
  }

  /** Resolves with the time until the next attempt. */
  async function beat(): Promise<number> {
    if (reasonForSilence(deps.quorum()) !== undefined) return CHECK_MS;
    const nextMs = deps.now().monotonicMs + INTERVAL_MS;
    const outcome = await ping();
    if (outcome.kind === "failed") {
      failures += 1;
      return Math.max(endpoint.waitMs(), backoffMs(failures));
    }
    failures = 0;
    return Math.max(0, nextMs - deps.now().monotonicMs);
  }

  schedule(CHECK_MS);
  return {
    status: () => ({ ...endpoint.status(), pending: Math.min(failures, 1) }),
    async test() {
      // Even a test must not claim that the cluster works.
      const reason = reasonForSilence(deps.quorum());
      if (reason !== undefined) throw new Error(`not sent, because ${reason}`);
      assertFlawless(await ping());
    },
    close() {
      isClosed = true;
      clearTimeout(timer);
      return Promise.resolve();
    },
  };
}

/** Healthchecks answers with status 200 even if it ignores a ping. */
function objection({ text }: HttpResponse): string | undefined {
  switch (text.trim()) {
    case "OK (not found)":
      return 'answered "not found": check the UUID in the URL';
    case "OK (rate limited)":
      return 'answered "rate limited": set this URL on fewer nodes';
    default:
      return undefined;
  }
}

function reasonForSilence(quorum: Current | undefined): string | undefined {
  if (quorum === undefined) return "corosync does not answer";
  const [outage] = outages(quorum);
  if (outage !== undefined)
    return `the cluster does not work here: ${meaningOf(outage).headline}`;
  // Stricter than the table of health: the change may turn out to cost quorum.
  return quorum.isSyncing ? "membership is changing" : undefined;
}
