// Scrapes an exporter that a package or a container has started on its default port.
import type { ClusterNode } from "../../lab/cluster.ts";
import { parseSamples, type Scrape } from "../../lab/samples.ts";
import { until } from "../../lab/until.ts";

interface Expected {
  readonly quorate: boolean;
  /** How often the node has lost quorum. */
  readonly losses: number;
}

export function scrapeShows({ address }: ClusterNode, { quorate, losses }: Expected): Promise<Scrape> {
  return until(`a scrape shows ${quorate ? "quorum" : "no quorum"} after ${losses} losses`, async () => {
    const scrape = parseSamples(await (await fetch(`http://${address}:10064/metrics`)).text());
    const counted = scrape.value("votequorum_quorum_changes_total", { to: "inquorate" });
    return scrape.value("votequorum_quorate") === Number(quorate) && counted === losses && scrape;
  });
}
