// Connects the pager to the network, to the exporters of other nodes and to the journal.
import { createPager, type Pager } from "../../alerting/delivery/pager.ts";
import type { PeerReportsFetcher } from "../../alerting/delivery/send-lock.ts";
import type { CauseExplainer } from "../../alerting/rules/explainer.ts";
import type { Config } from "../../config/config.ts";
import { parseSavedParts } from "../../journal/saved-state.ts";
import { createHttpClient } from "../../net/client.ts";
import { systemLookup } from "../../net/lookup.ts";
import { createDnsCache } from "../../net/names.ts";
import { createNetwork } from "../../net/network.ts";
import type * as PeerReports from "../../peers/reports.ts";
import type { Guard } from "../guard.ts";
import type { ExporterView, PartFactReaders } from "../part.ts";
import type { OnDemand } from "./on-demand.ts";
import { startDeliveryPreloader } from "./preloader.ts";
import type { AlertingStage } from "./standby.ts";

export interface Delivery extends AlertingStage, Pick<Pager, "test" | "close"> {
  readonly configure: (config: Config) => Promise<void>;
}

export interface DeliveryDeps {
  readonly explainer: CauseExplainer;
  /** The code for asking peers is loaded only where it is needed, because it takes memory. */
  readonly peerReports: OnDemand<typeof PeerReports>;
  readonly needsPeers: (config: Config) => boolean;
  /** Replaces the network requests to peers. The demo needs that, because the peers in its recording do not exist. */
  readonly askPeer?: PeerReportsFetcher;
}

export async function createDelivery(
  firstConfig: Config,
  exporter: ExporterView,
  guard: Guard,
  { explainer, peerReports, needsPeers, askPeer }: DeliveryDeps,
): Promise<Delivery> {
  const { log, now, status } = exporter;
  const names = createDnsCache({ lookup: systemLookup, log, now });
  const network = createNetwork(names);
  let peers: PeerReports.PeerClient | undefined;
  let isClosed = false;

  async function loadPeersFor(config: Config): Promise<void> {
    if (!needsPeers(config)) return;
    const { createPeerClient } = await peerReports.load();
    peers ??= createPeerClient({ status, network, log });
  }

  await loadPeersFor(firstConfig);
  const pager = createPager(firstConfig, {
    log,
    now,
    network,
    explainer,
    createClient: createHttpClient,
    generatorUrl: exporter.statusPageUrl,
    onChange: exporter.save,
    onError: guard.report,
    keepsFailing: guard.keepsFailing,
    askPeer: askPeer ?? ((nodeId) => peers?.ask(nodeId) ?? Promise.resolve([])),
    askStatus: (nodeId) => peers?.askStatus(nodeId) ?? Promise.reject(new Error("no peers")),
    whyUnreachable: (target): string | undefined => preloader.whyUnreachable(target),
    setupFindings: exporter.ownFindings,
  });
  const preloader = startDeliveryPreloader({
    network,
    reloadTargets: pager.reloadTargets,
    preparePeers: () => peers?.prepare(),
    onError: guard.report,
  });

  const facts: PartFactReaders = {
    findings: pager.findings,
    alertmanagers: pager.alertmanagers,
    receivers: pager.receivers,
    messages: pager.reports,
    watchesPeers: pager.watchesPeers,
    missed: pager.missed,
    clientTls: () => [
      ...pager.targets().map(({ name, client }) => ({ name, tls: client.tls })),
      { name: "other nodes", tls: peers?.clientFile()?.client.tls ?? {} },
    ],
  };
  return {
    async configure(config) {
      await loadPeersFor(config);
      if (isClosed) return;
      pager.reconfigure(config);
      preloader.renew();
    },
    update: pager.update,
    saved: () => ({ alert: pager.saved(), ...names.saved() }),
    restore(saved, options) {
      names.restore(saved);
      pager.restore(parseSavedParts(saved).alert, options);
    },
    facts: () => facts,
    test: pager.test,
    close() {
      isClosed = true;
      preloader.close();
      return pager.close();
    },
  };
}
