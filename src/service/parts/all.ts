// The parts that attach to the exporter, and when the code of each is loaded.
import type { Config } from "../../config/config.ts";
import { allReceivers } from "../../config/receivers/receivers-file.ts";
import { createGuard } from "../guard.ts";
import type { ExporterView, Part } from "../part.ts";
import { createAlertingPart } from "./alerting.ts";
import type { DeliveryDeps } from "./delivery.ts";
import { onDemand } from "./on-demand.ts";
import { createPagesPart } from "./pages.ts";
import { createWhyPart } from "./why.ts";

/** Loads what the configuration needs from the start, and returns the function that creates the parts. */
export async function loadParts(
  config: Config,
  options: Pick<DeliveryDeps, "askPeer"> = {},
): Promise<(exporter: ExporterView) => readonly Part[]> {
  const delivery = onDemand(() => import("./delivery.ts"));
  const explanations = onDemand(() => import("./explanations.ts"));
  const pageRoutes = onDemand(() => import("./page-routes.ts"));
  const peerReports = onDemand(() => import("../../peers/reports.ts"));
  const needsPeers = ({ notifiers, webhooks }: Config) =>
    options.askPeer === undefined && notifiers.length + webhooks.length > 0;
  // A module that cannot be loaded is tried again by its part, whose guard then reports the error.
  if (allReceivers(config).length > 0) await Promise.allSettled([delivery.loadAtStart(), explanations.loadAtStart()]);
  if (needsPeers(config)) await Promise.allSettled([peerReports.loadAtStart()]);

  return (exporter) => {
    const guardOf = (name: string, isNeededToPage: boolean) => createGuard({ name, isNeededToPage }, exporter);
    const why = createWhyPart(exporter, guardOf("why", false), explanations);
    const deliveryDeps = { ...options, explainer: why.explainer, peerReports, needsPeers };
    return [
      createAlertingPart(exporter, guardOf("alerting", true), { delivery, deliveryDeps, loadWhy: why.load }),
      why,
      createPagesPart(exporter, guardOf("pages", false), {
        pageRoutes,
        telemetryPath: config.telemetryPath,
        loadWhy: why.load,
      }),
    ];
  };
}
