// `doctor`: prints one paragraph for each check, and the way to the runbook.
import { findExporter, type FindExporterResult } from "../peers/find-exporter.ts";
import { ClientFileError } from "../config/client/client-file.ts";
import { flagTable } from "../config/flags/flag-table.ts";
import type { CheckOutcome } from "./doctor/check.ts";
import { runAllChecks } from "./doctor/examine.ts";
import { createHostAccess } from "./doctor/host.ts";
import { wrapParagraph } from "./help/layout.ts";
import { runbookLines } from "./help/manual.ts";
import { printable } from "../text.ts";
import type { Command } from "../runtime/command.ts";

const outcomeLabels: Readonly<Record<CheckOutcome, string>> = { passed: "ok    ", warning: "WARN  ", failed: "FAIL  " };

export const command: Command<"doctor"> = {
  flags: flagTable.doctor,
  async run(line, { env, addonDirectory, print }) {
    let found: FindExporterResult;
    try {
      found = await findExporter(line, env);
    } catch (error) {
      if (!(error instanceof ClientFileError)) throw error;
      print(outcomeLabels.failed + printable(error.message));
      return 3;
    }
    const host = line.flags.url ? undefined : createHostAccess(env);
    const { checks, runbook } = await runAllChecks(found, host, addonDirectory);
    for (const { outcome, text } of checks) {
      wrapParagraph(outcomeLabels[outcome], text).forEach(print);
    }
    runbookLines(runbook).forEach(print);
    return checks.some(({ outcome }) => outcome === "failed") ? 1 : 0;
  },
};
