// The findings of `status`, so that rules and dashboards need not derive them again.
import { detectAllFindings } from "../state/health/explain.ts";
import type { Finding } from "../state/health/finding.ts";
import type { MetricSample, MetricSection, ScrapeSnapshot } from "./section.ts";

export const findingsSection: MetricSection = {
  title: "Findings",
  absent:
    "A series exists only while its finding holds. While `votequorum_up` is 0, only findings about the exporter remain. The [runbooks](../runbooks/README.md#findings) list the codes.",
  metrics: {
    votequorum_finding: {
      help: "1 for each finding that holds on this node (findings of votequorum-exporter status).",
      read: findingSamples,
      labelNames: ["code", "severity"],
    },
  },
};

function findingSamples(scrape: ScrapeSnapshot): readonly MetricSample[] {
  const samples = new Map<string, MetricSample>();
  // A code can hold several times, such as once for each link or receiver.
  for (const { code, severity } of [...clusterFindings(scrape), ...scrape.sources.exporterFindings()]) {
    if (!samples.has(code)) samples.set(code, { labels: { code, severity }, value: 1 });
  }
  return [...samples.values()];
}

/**
 * `status` also looks up in the journal why nodes are missing, which is too costly for a scrape. Its only effect on the
 * codes is that `status` omits `never-joined` for a node that was stopped cleanly.
 */
function clusterFindings({ state, quorum, at, sources }: ScrapeSnapshot): readonly Finding[] {
  try {
    return quorum === undefined ? [] : detectAllFindings(state, quorum, at);
  } catch (error) {
    // The findings about the exporter stay, because one of them tells of this error.
    sources.onError(error);
    return [];
  }
}
