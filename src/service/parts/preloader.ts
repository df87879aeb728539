// Preloads what is needed to send an alert: the secrets, addresses and TLS settings of the receivers, and the login for
// the peers. Name servers and the disk can fail together with the cluster.
import type { ReceiverTarget } from "../../config/receivers/endpoint-config.ts";
import { type Network, prepareConnection } from "../../net/network.ts";

/** How often secrets and addresses are renewed. The manual names this interval. */
const PRELOAD_INTERVAL_MS = 5 * 60_000;
/**
 * A receiver counts as unreachable only after this many failed DNS lookups: at the first, the network may not be up yet.
 */
const LOOKUP_FAILURE_THRESHOLD = 2;
const UNRESOLVED_HOST_MESSAGE =
  "the host name cannot be resolved, so only its addresses of the last 7 days can be used: check the host in the URL or of the proxy, and this node's name servers";

interface DeliveryPreloader {
  /** Preloads everything again in the background. Call it when the receivers have changed. */
  readonly renew: () => void;
  /** Why the next message to this receiver may fail, if that is known without sending one. */
  readonly whyUnreachable: (target: ReceiverTarget) => string | undefined;
  readonly close: () => void;
}

interface DeliveryPreloaderDeps {
  readonly network: Network;
  /** Reads the files of all receivers again. Never rejects. */
  readonly reloadTargets: () => Promise<readonly ReceiverTarget[]>;
  readonly preparePeers: () => void;
  readonly onError: (error: unknown) => void;
}

export function startDeliveryPreloader({
  network,
  reloadTargets,
  preparePeers,
  onError,
}: DeliveryPreloaderDeps): DeliveryPreloader {
  /** The number of consecutive failed DNS lookups, by receiver URL. */
  let failures: ReadonlyMap<string, number> = new Map();

  async function prepareOne({ url, client }: ReceiverTarget): Promise<readonly [string, number]> {
    const { isResolved } = await prepareConnection(network, new URL(url), client);
    return [url, isResolved ? 0 : (failures.get(url) ?? 0) + 1];
  }

  async function prepare(): Promise<void> {
    network.secureContexts.refresh();
    preparePeers();
    const targets = await reloadTargets();
    failures = new Map(await Promise.all(targets.map(prepareOne)));
  }

  const renew = () => void prepare().catch(onError);
  const timer = setInterval(renew, PRELOAD_INTERVAL_MS).unref();
  renew();
  return {
    renew,
    whyUnreachable: ({ url }) =>
      (failures.get(url) ?? 0) >= LOOKUP_FAILURE_THRESHOLD ? UNRESOLVED_HOST_MESSAGE : undefined,
    close: () => clearInterval(timer),
  };
}
