// Connects the parts: corosync's events update the store; pager, journal and log subscribe to its changes.
import type { StatusDocument } from "../api/status.ts";
import type { Config } from "../config/config.ts";
import { watchCorosync } from "../corosync/watch.ts";
import { addRoutes, type RouteDeps } from "./http/routes.ts";
import { type Server, startServer } from "./http/server.ts";
import { addTestAlertRoute } from "./http/test-alert.ts";
import { addReloadRoutes } from "./http/reload.ts";
import { trackCertificates } from "./certificates.ts";
import type { ConfigLoadFailure, ConfigSource } from "./config-source.ts";
import { startPersistence } from "./persistence.ts";
import { startDeliveryPreloader } from "./preloader.ts";
import { createReloader, type Reloader } from "./reload.ts";
import { statusDocument, explainUnknownQuorum } from "./status-document.ts";
import type { Journal } from "../journal/journal.ts";
import { type Log, logChange } from "../runtime/log.ts";
import { createMetrics } from "../metrics/metrics.ts";
import { createHttpClient } from "../net/client.ts";
import { systemLookup } from "../net/lookup.ts";
import { createDnsCache } from "../net/names.ts";
import { createNetwork } from "../net/network.ts";
import type { PeerClient } from "../peers/reports.ts";
import type { PeerReportsFetcher } from "../alerting/delivery/send-lock.ts";
import { createPager, type Pager } from "../alerting/delivery/pager.ts";
import type { Instant } from "../instant.ts";
import { currentQuorumState } from "../state/quorum/current.ts";
import { certificateFindings, configFindings } from "../state/health/exporter-findings.ts";
import { findingDefinitionOf, sortFindingsWorstFirst } from "../state/health/table.ts";
import { quorumSummaryText } from "../state/health/explain.ts";
import { initialState, SAVE_INTERVAL_MS } from "../state/quorum/state.ts";
import { createStore } from "../state/store.ts";
import { explainMissingNodes, explainReset } from "../why/own-journal.ts";

/** Logging a state change is delayed by this long, so that its alert is sent first. */
const LOG_DELAY_MS = 10;

interface ExporterDeps {
  readonly build: { readonly version: string; readonly revision: string };
  /** Folder of the native addons. */
  readonly addonDirectory: string;
  readonly bootId: string;
  readonly hostname: string;
  /** Path of a Unix socket for root and this user. */
  readonly controlSocket: string | undefined;
  /** Reads the configuration for a reload. Without it, a reload keeps the current configuration. */
  readonly configSource?: Pick<ConfigSource, "read" | "keep">;
  /** Set if the configuration file could not be used as it is. */
  readonly configRefusal?: ConfigLoadFailure | undefined;
  readonly journal: Journal;
  readonly log: Log;
  readonly now: () => Instant;
  /** The source of corosync's events. The demo plays a recording instead. */
  readonly watchCorosync?: typeof watchCorosync;
  /** Replaces the network requests to peers. The demo needs that, because the peers in its recording do not exist. */
  readonly askPeer?: PeerReportsFetcher;
}

interface RunningExporter {
  /** One-line status. */
  readonly summary: () => string;
  readonly reload: Reloader["reload"];
  /** Waits at most about 3 s for receivers, the disk and corosync. */
  readonly close: () => Promise<void>;
}

/** Starts the exporter, even if corosync, the disk or receivers are unavailable. Rejects only if it cannot listen. */
export async function startExporter(config: Config, deps: ExporterDeps): Promise<RunningExporter> {
  const { build, journal, log, now } = deps;
  const freshForMs = config.pollIntervalMs + config.timeoutMs;
  const names = createDnsCache({ lookup: systemLookup, log, now });
  const network = createNetwork(names);
  let peers: PeerClient | undefined;
  await loadPeersFor(config);
  const store = createStore(initialState(now(), { freshForMs, bootId: deps.bootId }));
  let isStopping = false;
  /** The server is undefined until it listens on all addresses. */
  let server: Server | undefined = undefined;
  const pager: Pager = createPager(config, {
    log,
    now,
    network,
    createClient: createHttpClient,
    generatorUrl: () => config.externalUrl ?? statusPageUrl(config, deps.hostname, server),
    onChange: () => persistence.save(),
    explainer: {
      whyMissing: (nodeIds, state) => explainMissingNodes(nodeIds, state, journal.knownEvents()),
      whyReset: (state) => explainReset(state, journal.knownEvents()),
    },
    askPeer: deps.askPeer ?? ((nodeId) => peers?.ask(nodeId) ?? Promise.resolve([])),
    askStatus: (nodeId) => peers?.askStatus(nodeId) ?? Promise.reject(new Error("no peers")),
    whyUnreachable: (target) => preloader.whyUnreachable(target),
    setupFindings: () => [
      ...configFindings([...reloader.problems(), ...(server?.configProblems() ?? [])]),
      ...certificateFindings(certificates(), now().realtimeMs),
    ],
  });
  const certificates = trackCertificates(() => ({
    server: server?.tls()?.options,
    clients: [
      ...pager.targets().map(({ name, client }) => ({ name, tls: client.tls })),
      { name: "other nodes", tls: peers?.clientFile()?.client.tls ?? {} },
    ],
  }));
  const persistence = startPersistence({ journal, store, pager, names, now, isStopping: () => isStopping });
  const preloader = startDeliveryPreloader({
    network,
    reloadTargets: pager.reloadTargets,
    preparePeers: () => peers?.prepare(),
  });
  const reloader = createReloader(
    { config, refusal: deps.configRefusal },
    {
      read: () => Promise.resolve(config),
      keep: () => Promise.resolve(),
      ...deps.configSource,
      async apply(next) {
        await loadPeersFor(next);
        if (isStopping) return;
        pager.reconfigure(next);
        preloader.renew();
      },
      log,
    },
  );
  const metrics = createMetrics({
    ...store,
    isRestored: persistence.areCountersKnown,
    now,
    journalErrors: journal.errors,
    alertmanagers: pager.alertmanagers,
    receivers: pager.receivers,
    missed: pager.missed,
    isConfigLoaded: reloader.isLoaded,
    isWebConfigLoaded: () =>
      config.webConfigFile === undefined ? undefined : (server?.configProblems() ?? []).length === 0,
    certificates,
    exporterFindings: pager.findings,
    build,
  });

  store.subscribe((changes, state) => {
    pager.update(changes, state);
    if (changes.length === 0) return;
    // Log later, because formatting the first lines takes longer than sending the alert.
    setTimeout(() => {
      for (const change of changes) logChange(log, change);
    }, LOG_DELAY_MS);
  });
  const saveTimer = setInterval(persistence.refresh, SAVE_INTERVAL_MS);
  const corosync = (deps.watchCorosync ?? watchCorosync)(
    { ...config, ...deps },
    { apply: (events) => store.apply(events), log, now },
  );

  const routeDeps: RouteDeps = {
    telemetryPath: config.telemetryPath,
    metrics() {
      // Apply corosync's queued events first. After a stall of this process, the scrape could otherwise overtake them.
      corosync.pump();
      return metrics.render();
    },
    status,
    reports: pager.reports,
    isReady: () => store.state().polledAt !== undefined,
    state: store.state,
    events: journal.events,
    subscribe: (listener) => journal.subscribe(listener),
  };
  server = await startServer(
    { ...config, controlSocket: deps.controlSocket },
    {
      addRoutes(app, options) {
        addTestAlertRoute(app, options, pager.test);
        addReloadRoutes(app, options, reloader);
        addRoutes(app, options, routeDeps);
      },
      log,
    },
  );
  reloader.start();

  /** Loads the code for asking peers only where it is needed, because it takes memory. */
  async function loadPeersFor({ notifiers, webhooks }: Config): Promise<void> {
    if (deps.askPeer !== undefined || notifiers.length + webhooks.length === 0) return;
    const { createPeerClient } = await import("../peers/reports.ts");
    peers ??= createPeerClient({ status, network, log });
  }
  function status(): StatusDocument {
    return statusDocument(
      {
        version: build.version,
        hostname: deps.hostname,
        state: store.state(),
        isRestored: persistence.areCountersKnown(),
        events: journal.knownEvents(),
        alertmanagers: pager.alertmanagers(),
        receivers: pager.receivers(),
        exporterFindings: pager.findings(),
        certificates: certificates(),
        watchesPeers: pager.watchesPeers(),
        listeners: server?.listeners() ?? [],
        problems: [...reloader.problems(), ...(server?.problems() ?? []), ...journal.problems()],
      },
      now(),
    );
  }

  return {
    summary(): string {
      const state = store.state();
      const quorum = currentQuorumState(state, now());
      const headlines = sortFindingsWorstFirst(pager.findings()).map((each) => findingDefinitionOf(each).headline);
      return [
        quorum === undefined ? explainUnknownQuorum(state) : quorumSummaryText(quorum),
        ...new Set(headlines),
      ].join("; ");
    },
    reload: reloader.reload,
    async close(): Promise<void> {
      isStopping = true;
      clearInterval(saveTimer);
      preloader.close();
      await corosync.close();
      await pager.close();
      persistence.save();
      await Promise.all([journal.close(), server.close(), reloader.close()]);
    },
  };
}

/**
 * The URL of the status page, or "" if the exporter listens on Unix sockets only. The port of a socket from systemd is
 * known only once the server runs.
 */
function statusPageUrl({ listen }: Config, hostname: string, server: Server | undefined): string {
  const address = server?.listeners()[0] ?? listen.find((each) => each.kind === "tcp");
  if (address === undefined) return "";
  const scheme = server?.isTls() === true ? "https" : "http";
  return `${scheme}://${hostname}:${address.port}/`;
}
