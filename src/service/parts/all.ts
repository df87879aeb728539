// The parts that attach to the exporter.
import { loadMailLibrary } from "../../alerting/delivery/smtp.ts";
import type { Config } from "../../config/config.ts";
import type { PeerClient } from "../../peers/reports.ts";
import { createGuard } from "../guard.ts";
import type { ExporterView, Part } from "../part.ts";
import { createAlertingPart } from "./alerting.ts";
import { createPagesPart } from "./pages.ts";
import { createWhyPart } from "./why.ts";

/** @param peerClient replaces the requests to other exporters, which do not exist in the recording of the demo */
export function createParts(exporter: ExporterView, peerClient?: PeerClient): readonly Part[] {
  const guardOf = (name: string, isNeededToPage: boolean) => createGuard({ name, isNeededToPage }, exporter);
  const why = createWhyPart(exporter, guardOf("why", false));
  return [
    createAlertingPart(exporter, guardOf("alerting", true), why.explainer, peerClient),
    why,
    createPagesPart(exporter, guardOf("pages", false)),
  ];
}

/** Loads the libraries that the parts need for this configuration, so that no page has to wait for the disk. */
export async function loadLibraries(config: Config): Promise<Config> {
  if (config.notifiers.some(({ service }) => service === "mail")) await loadMailLibrary();
  return config;
}
