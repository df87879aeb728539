// `doctor`: prints one paragraph for each check.
import { findExporter, type ExporterSearch } from "../peers/find-exporter.ts";
import { ClientFileError } from "../config/client/client-file.ts";
import { flagTable } from "../config/flags/flag-table.ts";
import type { CheckOutcome } from "./doctor/check.ts";
import { examine } from "./doctor/examine.ts";
import { thisHost } from "./doctor/host.ts";
import { paragraph } from "./help/layout.ts";
import { printable } from "../text.ts";
import type { Command } from "../runtime/command.ts";

const labels: Readonly<Record<CheckOutcome, string>> = {
  passed: "ok    ",
  warning: "WARN  ",
  failed: "FAIL  ",
};

export const command: Command<"doctor"> = {
  flags: flagTable.doctor,
  async run(line, { env, addonDirectory, print }) {
    let found: ExporterSearch;
    try {
      found = await findExporter(line, env);
    } catch (error) {
      if (!(error instanceof ClientFileError)) throw error;
      print(labels.failed + printable(error.message));
      return 3;
    }
    const host = line.flags.url ? undefined : thisHost(env);
    const checks = await examine(found, host, addonDirectory);
    for (const { outcome, text } of checks) {
      paragraph(labels[outcome], text).forEach(print);
    }
    return checks.some(({ outcome }) => outcome === "failed") ? 1 : 0;
  },
};
