// `ok-to-stop`: the first word and the exit code are for scripts, the rest is for people.
import { ownNodeId } from "../api/node-names.ts";
import { explainFailures, failureText } from "../peers/failure.ts";
import { findExporter, type ExporterSearch } from "../peers/find-exporter.ts";
import {
  okToStop,
  stopAnswers,
  stopWarnings,
  type StopVerdict,
} from "./cluster/ok-to-stop.ts";
import { askNodes } from "../peers/peers.ts";
import { flagTable } from "../config/flags/flag-table.ts";
import { findStandalone } from "./doctor/standalone.ts";
import type { Environment } from "../config/flags/command-line.ts";
import { paragraph } from "./help/layout.ts";
import { printable } from "../text.ts";
import type { Command } from "../runtime/command.ts";

const exitCodes = { yes: 0, no: 1, unknown: 3 } as const;

interface StopResult extends StopVerdict {
  /** Warnings, and the exporters that could not be queried. */
  readonly notes: readonly string[];
}

export const command: Command<"ok-to-stop"> = {
  flags: flagTable["ok-to-stop"],
  isPlugin: true,
  async run(line, { env, print }) {
    const found = await findExporter(line, env);
    const { code, reason, advice, notes } = await decide(
      found,
      line.words,
      env,
    );
    const answer = stopAnswers[code];
    const details = advice === undefined ? notes : [advice, ...notes];
    if (line.flags.json) {
      const json = { answer, reason, advice: details.join(" "), code };
      print(printable(JSON.stringify(json)));
    } else {
      print(`${answer.toUpperCase()}: ${printable(reason)}`);
      details.flatMap((text) => paragraph("", text)).forEach(print);
    }
    return exitCodes[answer];
  },
};

async function decide(
  { exporter, failures }: ExporterSearch,
  words: readonly string[],
  env: Environment,
): Promise<StopResult> {
  if (exporter === undefined) {
    return {
      code: "no-exporter",
      reason: "no exporter answers.",
      notes: failures.map(failureText),
    };
  }
  const nodes = await askNodes(exporter);
  // Nodes are identified by ID, because two nodes can have the same name.
  const asked =
    words.length > 0 ? words : [String(ownNodeId(exporter.status) ?? "")];
  const verdict = okToStop(nodes, asked);
  const standalone = await findStandalone(exporter, env);
  if (verdict.code === "no-state" && standalone !== undefined)
    return { code: verdict.code, reason: `${standalone}.`, notes: [] };
  const warnings =
    stopAnswers[verdict.code] === "yes" ? stopWarnings(nodes) : [];
  return { ...verdict, notes: [...warnings, ...explainFailures(nodes)] };
}
