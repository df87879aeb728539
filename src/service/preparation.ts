// Keeps in memory what a page needs, because the name servers and the disk can fail together with the cluster: the secrets,
// addresses and TLS settings of the receivers, and the login for the peers.
import type { Target } from "../config/receivers/endpoint-config.ts";
import { type Network, prepareConnection } from "../net/network.ts";

/** The manual names this interval. */
const INTERVAL_MS = 5 * 60_000;

export interface Preparation {
  /** Call when the receivers have changed. Waits for nothing. */
  readonly renew: () => void;
  readonly close: () => void;
}

export interface PreparationDeps {
  readonly network: Network;
  /** Reads the files of all receivers again. Never rejects. */
  readonly reloadTargets: () => Promise<readonly Target[]>;
  readonly preparePeers: () => void;
}

export function startPreparation({
  network,
  reloadTargets,
  preparePeers,
}: PreparationDeps): Preparation {
  async function prepare(): Promise<void> {
    network.secureContexts.refresh();
    preparePeers();
    for (const { url, client } of await reloadTargets())
      void prepareConnection(network, new URL(url), client);
  }

  const renew = () => void prepare();
  const timer = setInterval(renew, INTERVAL_MS);
  renew();
  return { renew, close: () => clearInterval(timer) };
}
