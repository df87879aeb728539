// `why`: tells from the journals of all nodes why quorum was lost, or why a node left.
import { textOf, valueOf } from "../config/command-line.ts";
import { parseDuration } from "../config/duration.ts";
import { UsageError } from "../config/usage-error.ts";
import type { RecordedChange } from "../quorum/change.ts";
import { dateText, printable } from "../text.ts";
import { findIncidents, type Incident } from "../why/incidents.ts";
import { consequence, explain } from "../why/text.ts";
import { ask, findExporter, FOREIGN, type Target } from "../cluster/client.ts";
import { eachNode } from "./cluster.ts";
import type { Command } from "./command.ts";
import { paragraph } from "./layout.ts";

/** Other incidents, in a line each. */
const MAX_OTHERS = 10;
/** For the whole journal of a node. */
const TIMEOUT_MS = 10_000;
/** So many events an exporter returns at once, the newest first. */
const PAGE = 1000;

const duration = {
  accepted: "a duration like 90m, 24h or 7d",
  parse: parseDuration,
};

export const command: Command = {
  flags: { values: ["since", "url"], switches: ["json"], words: "NODE" },
  isPlugin: true,
  async run(line, { env, print }) {
    const sinceMs = Date.now() - valueOf(line, "since", duration, "24h");
    const found = await findExporter(textOf(line, "url"), env);
    if (!found.status) {
      throw new UsageError(`no exporter answers: ${found.problems.join("; ")}`);
    }
    const nodes = found.status.config?.nodes ?? [];
    const words = line.words.join(" ");
    const asked = nodes.find(({ name, nodeId }) => {
      return words === name || words === String(nodeId);
    })?.name;
    if (asked === undefined && (words || nodes.length === 0)) {
      const names = nodes.map(({ name }) => name).join(", ");
      throw new UsageError(
        `unknown node "${words}", known are ${names || "none yet"}`,
      );
    }
    const answers = await eachNode(found, ({ target }) =>
      readJournal(target, sinceMs),
    );
    const journals = answers.map(({ name, answer }) => [name, answer] as const);
    const hasLinks = found.status.links.length > 0;
    const incidents = findIncidents(new Map(journals), hasLinks).filter(
      ({ faults }) =>
        faults.some(({ nodes }) => !asked || nodes.includes(asked)),
    );
    if (line.flags.has("json")) {
      print(printable(JSON.stringify(incidents)));
      return 0;
    }
    const isSearched = ({ quorumLost }: Incident) =>
      asked !== undefined || quorumLost.length > 0;
    const shown = incidents.findLast(isSearched) ?? incidents.at(-1);
    const others = incidents.filter((each) => each !== shown);
    const about = asked ? ` about ${asked}` : "";
    const silent = answers.filter(({ error }) => error !== null);
    [
      ...(shown
        ? inFull(shown)
        : [`Nothing is recorded${about} since ${moment(sinceMs)} UTC`]),
      ...silent.flatMap(({ name, error }) =>
        paragraph("  Unknown   ", `no answer from ${name}: ${error}`),
      ),
      ...(others.length > 0 ? ["", "Other incidents"] : []),
      ...others.slice(-MAX_OTHERS).flatMap(inShort),
    ].forEach(print);
    return 0;
  },
};

/** All changes since then, oldest first. */
async function readJournal(target: Target, sinceMs: number) {
  const changes: RecordedChange[] = [];
  const endMs = Date.now() + TIMEOUT_MS;
  let until = "";
  while (Date.now() < endMs) {
    const path = `/api/v1/events?limit=${PAGE}&since=${sinceMs / 1000}${until}`;
    const page = Object(await ask(target, "GET", path)) as { events?: unknown };
    if (!isJournal(page.events)) throw new Error(FOREIGN);
    // A page begins with the last moment of the one before.
    const lastId = changes.at(-1)?.id ?? Infinity;
    const older = page.events.filter(({ id }) => id < lastId);
    changes.push(...older);
    const isLast = page.events.length < PAGE || older.length === 0;
    if (isLast) return changes.reverse();
    until = `&until=${older.at(-1)?.time}`;
  }
  throw new Error("no answer in time");
}

function isJournal(events: unknown): events is readonly RecordedChange[] {
  const isChange = (each: Partial<RecordedChange> | null) =>
    each?.kind && Date.parse(each.time ?? "") > 0;
  return Array.isArray(events) && events.every(isChange);
}

function inFull(incident: Incident): readonly string[] {
  return [
    `${moment(incident.startMs)} UTC`,
    ...paragraph("  ", consequence(incident)),
    ...incident.faults.flatMap((fault) => {
      const [words, ...checks] = explain(fault);
      const hasEnd = fault.cause !== "expected";
      const back = hasEnd ? moment(fault.endMs).slice(11) : "";
      return [
        ...paragraph(
          `  ${moment(fault.startMs).slice(11)}  `,
          words + (back && ` Back at ${back}.`),
        ),
        ...checks.flatMap((text) => paragraph("  Check     ", text)),
      ];
    }),
  ];
}

function inShort({ startMs, faults }: Incident): readonly string[] {
  const [words = ""] = explain(faults[0])[0].split(/[.:;](?: |$)/);
  return paragraph(`  ${moment(startMs)}  `, words);
}

/** "" if it is not known. */
function moment(ms: number): string {
  return ms === Infinity ? "" : dateText(ms);
}
