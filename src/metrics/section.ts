// The types with which the files in this folder define their metrics.
import type { AlertmanagerStatus, ReceiverStatus } from "../api/status.ts";
import type { ClusterConfig } from "../state/cmap/cluster-config.ts";
import type { CmapStats } from "../state/cmap/cmap-stats.ts";
import type { Instant } from "../instant.ts";
import type { Counters } from "../state/quorum/counters.ts";
import type { CurrentQuorum } from "../state/quorum/current.ts";
import type { State } from "../state/quorum/state.ts";
import type { Certificate } from "../state/health/exporter-findings.ts";
import type { Finding, OpenAlert } from "../state/health/finding.ts";
import type { Store } from "../state/store.ts";

export interface MetricsSources extends Pick<Store, "state" | "isRestored"> {
  readonly now: () => Instant;
  readonly journalErrors: () => number;
  /** The number of errors in each attached part, by its name. */
  readonly partErrors: () => Readonly<Record<string, number>>;
  /** Takes the error of a metric that cannot be read. Only its series are then absent. */
  readonly onError: (error: unknown) => void;
  readonly alertmanagers: () => readonly AlertmanagerStatus[];
  readonly receivers: () => readonly ReceiverStatus[];
  readonly openAlerts: () => readonly OpenAlert[];
  /** Quorum losses that ended before any Alertmanager accepted the alert. */
  readonly missed: () => number | undefined;
  /** The label `losses` of `votequorum_quorum_lost_unnoticed`, or undefined while there is no such series. */
  readonly unnoticedLosses: () => number | undefined;
  /** Whether the last attempt to load the configuration succeeded. */
  readonly isConfigLoaded: () => boolean;
  /** Whether the last attempt to load the web configuration succeeded, or undefined without one. */
  readonly isWebConfigLoaded: () => boolean | undefined;
  readonly certificates: () => readonly Certificate[];
  /** The findings about exporters, as opposed to the cluster. */
  readonly exporterFindings: () => readonly Finding[];
  readonly build: { readonly version: string; readonly revision: string };
}

export interface MetricSection {
  readonly title: string;
  /** When the metrics are absent, for docs/reference/metrics.md. */
  readonly absent: string;
  readonly metrics: MetricsByName;
}

/** Metrics by name. Each is a counter if its name ends with `_total`, and otherwise a gauge. */
export type MetricsByName = Readonly<Record<string, MetricDefinition>>;

export interface MetricDefinition {
  /** The help text ends with the source: a call or field of votequorum, or a key of cmap. */
  readonly help: string;
  readonly read: (scrape: ScrapeSnapshot) => MetricValue | readonly MetricSample[];
  /** The labels in addition to `cluster_name` and `node_name`, which all metrics have. */
  readonly labelNames?: readonly string[];
}

/** The value of a series. If it is undefined, the series is absent. */
export type MetricValue = number | boolean | undefined;

export interface MetricSample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: MetricValue;
}

/** The state at the time of the scrape, read once, so that all series are consistent. */
export interface ScrapeSnapshot {
  readonly at: Instant;
  readonly state: State;
  readonly quorum: CurrentQuorum | undefined;
  readonly config: ClusterConfig | undefined;
  readonly stats: CmapStats | undefined;
  /** The counters are undefined until the journal has been read. */
  readonly counters: Counters | undefined;
  readonly sources: MetricsSources;
}
