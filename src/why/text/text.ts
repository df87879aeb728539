// Faults and incidents as plain text, for the command, the status page and alerts.
import type { Cause } from "../../api/incidents.ts";
import { groupBy } from "../../groups.ts";
import { configEditText } from "../../state/cmap/config-edits.ts";
import { abbreviatedListText, listText } from "../../text.ts";
import { explainDegradation } from "./degradation-text.ts";
import { canBeNetworkFailure, type Fault } from "../causes/fault.ts";
import { incidentHeadline } from "./headline.ts";
import type { Incident } from "../incidents/incidents.ts";
import { earliestStartMs, minOf, nodesOf } from "../periods.ts";
import type { QuorumNote } from "./note.ts";
import { quorumNotes } from "./quorum-text.ts";
import type { NodeNameLookup, NodeId } from "../records.ts";
import { affectsQuorum } from "../incidents/selection.ts";
import { hasKnownTime } from "../timeline/timeline.ts";
import { RESET_TIME_TOLERANCE_MS } from "../tolerances.ts";
import { undatedDowntimesOfFault } from "../causes/undated.ts";
import {
  uncertaintyWordings,
  type ClusterManager,
  diagnosticCommands,
  type FaultTextParams,
  wordingsByCause,
} from "./wording.ts";

export interface ExplainedIncident {
  readonly startMs: number;
  /** The end, or Infinity while the incident is ongoing. */
  readonly endMs: number;
  readonly headline: string;
  readonly affectsQuorum: boolean;
  readonly faults: readonly ExplainedFault[];
  readonly quorumNotes: readonly QuorumNote[];
}

export interface ExplainedFault {
  readonly cause: Cause;
  readonly startMs: number;
  /** The end, or Infinity if none is recorded. */
  readonly endMs: number;
  /** One short sentence without a full stop. */
  readonly summary: string;
  readonly message: string;
  /** Things to check. */
  readonly nextSteps: readonly string[];
  /** The entries of the system log that the message relies on. */
  readonly quotes: readonly string[];
}

/** What a system log shows about a node. */
export interface SystemLogFact {
  readonly nodeId: NodeId;
  readonly timeMs: number;
  /**
   * True if the logged event made the node leave the cluster. False if it may just be a reaction to the leaving.
   */
  readonly isCause: boolean;
  readonly kind: "fenced" | "self-stop" | "watchdog" | "oom-kill" | "carrier-lost";
  readonly message: string;
  readonly quotes: readonly string[];
}

/** The system log facts and the cluster manager of the host on which `why` runs, if that host is a cluster node. */
interface LocalHostEvidence {
  readonly facts: readonly SystemLogFact[];
  readonly manager: ClusterManager;
}

/** A later event that is described together with a fault, such as the reset of a node that was cut off. */
interface FaultSequel {
  readonly atMs: number;
  readonly sentence: string;
  readonly nextSteps?: readonly string[];
}

const EMPTY_HOST_EVIDENCE: LocalHostEvidence = { facts: [], manager: "unknown" };

/** Up to this many nodes are all named, which is enough for the smaller side of any split of 32 nodes. */
const MAX_FULL_LIST = 16;
/** Of a longer list, this many nodes are named. */
const ABBREVIATED_LIST = 3;

/** How long a fence agent usually takes to confirm a reset. */
const USUAL_FENCING_DELAY_MS = 30_000;
/**
 * The longest time from noticing a node's failure until its fencing is logged. Proxmox VE acknowledges a fencing only
 * when the locks of the fenced node have expired.
 */
export const MAX_FENCING_DELAY_MS = 180_000;

export function explainIncident(
  incident: Incident,
  nameOf: NodeNameLookup,
  { facts, manager }: LocalHostEvidence = EMPTY_HOST_EVIDENCE,
): ExplainedIncident {
  const { startMs, endMs, faults } = incident;
  const factsOf = groupBy(facts, (fact) => faultMatchingLogFact(fact, incident));
  return {
    startMs,
    endMs,
    headline: incidentHeadline(incident, nameOf),
    affectsQuorum: affectsQuorum(incident),
    quorumNotes: quorumNotes(incident, nameOf),
    faults: faults.map((fault) => {
      // An event that was logged long after the fault began does not count as the cause of the fault. For example,
      // somebody can fence a node that has already failed.
      const own = (factsOf.get(fault) ?? []).map((fact) => ({
        ...fact,
        isCause: fact.isCause && fact.timeMs < fencingLogDeadlineMs(fault, incident),
      }));
      const explained = explainFault(fault, nameOf, { facts: own, manager }, incident.impact.kind === "all-down");
      const steps = stepsAfterSelfStop(fault, facts, nameOf);
      return steps === undefined ? explained : { ...explained, nextSteps: steps };
    }),
  };
}

/**
 * If a fencing caused the fault, its log entry appears by the returned time. The entry can be much later than the start
 * of the fault, because a fencing is logged only once the cluster is no longer blocked.
 */
function fencingLogDeadlineMs({ startMs, noticedMs }: Fault, { blockedMs }: Incident): number {
  return Math.max(noticedMs, startMs + blockedMs) + USUAL_FENCING_DELAY_MS;
}

function faultMatchingLogFact(fact: SystemLogFact, incident: Incident): Fault | undefined {
  const { kind, nodeId, timeMs } = fact;
  if (kind === "self-stop") return incident.faults.findLast((fault) => isStopAfter(fact, fault));
  const candidates = incident.faults
    .filter(({ cause }) => cause !== "reconfigured")
    // Attach a lost carrier only to possible network faults, because some drivers also log one when the host shuts down.
    .filter(({ cause }) => kind !== "carrier-lost" || canBeNetworkFailure[cause])
    .filter(
      (fault) =>
        fault.nodes.includes(nodeId) &&
        timeMs > fault.startMs - RESET_TIME_TOLERANCE_MS &&
        timeMs <
          Math.max(
            fault.endMs + RESET_TIME_TOLERANCE_MS,
            fencingLogDeadlineMs(fault, incident),
            kind === "fenced" ? fault.noticedMs + MAX_FENCING_DELAY_MS : 0,
          ),
    );
  // A fencing can match two faults of one node: the original failure, and a stop of corosync at the time of the log
  // entry. The fencing is logged only once the cluster works again, and Pacemaker stops corosync when it learns that
  // its own node was fenced. Such a stop is just a result of the fencing, so choose it only if no other fault matches.
  return candidates.findLast((fault) => !isFencing(fact) || !isStopAfter(fact, fault)) ?? candidates.at(-1);
}

/**
 * Whether the fault is a clean stop of corosync on the node that the log entry is about, at about the time of that
 * entry. A stop does not count if the host went down at that time too.
 */
function isStopAfter({ nodeId, timeMs }: SystemLogFact, { cause, nodes, startMs, boots }: Fault): boolean {
  const isNear = (atMs: number) => Math.abs(atMs - timeMs) < RESET_TIME_TOLERANCE_MS;
  return (
    cause === "stopped" && nodes.includes(nodeId) && isNear(startMs) && !boots.some((boot) => isNear(boot.startMs))
  );
}

/**
 * Pacemaker stops itself and corosync when it learns that its own node was fenced. Returns the next steps if a log
 * entry suggests that `fault` is such a stop, and otherwise undefined. Only the system log of the stopped node can
 * prove that Pacemaker did this. So if this host's log shows just the fencing, the first step is to run `why` on the
 * stopped node.
 */
function stepsAfterSelfStop(
  fault: Fault,
  facts: readonly SystemLogFact[],
  nameOf: NodeNameLookup,
): readonly string[] | undefined {
  const kinds = facts.filter((fact) => isStopAfter(fact, fault)).map(({ kind }) => kind);
  const nodes = listText(fault.nodes.map(nameOf));
  const steps =
    fault.endMs === Infinity ? [`whether ${nodes} may run again: it stays out until somebody starts it`] : [];
  if (kinds.includes("self-stop")) return steps;
  if (!kinds.includes("fenced")) return undefined;
  return [
    `"votequorum-exporter why" on ${nodes}: Pacemaker stops itself and corosync if it learns of its own fencing`,
    ...steps,
  ];
}

export function explainFault(
  fault: Fault,
  nameOf: NodeNameLookup,
  { facts, manager }: LocalHostEvidence = EMPTY_HOST_EVIDENCE,
  wereAllDown = false,
): ExplainedFault {
  const { cause, nodes, startMs, endMs, times, uncertainty } = fault;
  const subject = (who: readonly NodeId[]): FaultTextParams => ({
    nodes: abbreviatedListText(who.map(nameOf), who.length > MAX_FULL_LIST ? ABBREVIATED_LIST : MAX_FULL_LIST),
    was: who.length > 1 ? "were" : "was",
    links: listText(fault.links.map(linkName)),
    edits: listText([...new Set(fault.configChanges.map(({ edit }) => configEditText(edit)))]),
    votes: listText([...new Set(fault.expectedVotes.map(({ from, to }) => `from ${from} to ${to}`))]),
    hasRestoredQuorum: fault.hasRestoredQuorum === true,
    commands: diagnosticCommands(manager, wereAllDown),
    hasWatchdogEvidence: facts.some(({ kind }) => kind === "watchdog"),
  });
  const wording =
    uncertainty === undefined
      ? wordingsByCause[cause](subject(nodes))
      : uncertaintyWordings[uncertainty](subject(nodes), cause);
  const factsAbout = (node: NodeId) => facts.filter(({ nodeId }) => nodeId === node);

  // If the system log shows the cause for every node, leave out the list of possible causes.
  const isDecided = nodes.every((node) => factsAbout(node).some(({ isCause }) => isCause));
  const isFencedFirst = isDecided && facts.every(isFencing);
  const sentences = [`${wording.summary}${isDecided ? "" : (wording.detail ?? "")}.`];
  const nextSteps = isFencedFirst ? [] : [...wording.nextSteps];
  if (times > 1) sentences.push(`This happened at least ${times} times in a row.`);

  sentences.push(...undatedDowntimeSentences(fault, subject));

  const degradation = isDecided ? undefined : explainDegradation(fault.degradations, nameOf);
  if (degradation) {
    sentences.push(degradation.message);
    nextSteps.unshift(degradation.nextStep);
  }
  sentences.push(...new Set(facts.map(({ message }) => message)));

  const sequels = faultSequels(fault, subject, facts);
  sentences.push(...sequels.map(({ sentence }) => sentence));
  nextSteps.push(...sequels.flatMap((sequel) => sequel.nextSteps ?? []));
  return {
    cause,
    startMs,
    endMs,
    summary: wording.summary + laterResetClause(fault, subject),
    message: sentences.join(" "),
    nextSteps,
    quotes: [...new Set(facts.flatMap(({ quotes }) => quotes))],
  };
}

/**
 * Returns a clause such as ", and node3 was reset" for a fault's summary. Lists of incidents show only the summary, so
 * without the clause a node that was cut off and fenced would seem to have simply reconnected.
 */
function laterResetClause(fault: Fault, subject: (nodes: readonly NodeId[]) => FaultTextParams): string {
  const resets = fault.boots.filter(({ kind }) => kind === "reset");
  if (resets.length === 0) return "";
  const { nodes, was } = subject(nodesOf(resets));
  return `, and ${nodes} ${was} reset`;
}

/** The boots that followed a fault, in the order in which they happened. */
function faultSequels(
  fault: Fault,
  subject: (nodes: readonly NodeId[]) => FaultTextParams,
  facts: readonly SystemLogFact[],
): readonly FaultSequel[] {
  const { cause } = fault;
  const boots = fault.boots.filter(hasKnownTime);
  const wasFenced = (node: NodeId) => facts.some((fact) => fact.nodeId === node && isFencing(fact));
  const sequels = (["reset", "rebooted", "shut-down"] as const).flatMap((kind): FaultSequel[] => {
    const downtimes = boots.filter((boot) => boot.kind === kind && !(kind === "reset" && wasFenced(boot.node)));
    if (downtimes.length === 0) return [];
    const when = { downMs: earliestStartMs(downtimes), bootedMs: minOf(downtimes, ({ endMs }) => endMs) };
    return [bootSequel(kind, cause, subject(nodesOf(downtimes)), when)];
  });
  return sequels.sort((a, b) => a.atMs - b.atMs);
}

function bootSequel(
  kind: "reset" | "rebooted" | "shut-down",
  cause: Cause,
  params: FaultTextParams,
  { downMs, bootedMs }: { readonly downMs: number; readonly bootedMs: number },
): FaultSequel {
  const { nodes, was, commands } = params;
  if (kind === "rebooted") return { atMs: bootedMs, sentence: `Later ${nodes} booted.` };
  if (kind === "shut-down") return { atMs: downMs, sentence: `Then ${nodes} ${was} shut down cleanly.` };
  const { summary, nextSteps } = wordingsByCause.reset(params);
  // If the node had left cleanly before the reset, do not name fencing as the probable reason for the reset. A node is
  // not fenced for leaving cleanly.
  if (cause === "stopped" || cause === "shut-down") return { atMs: downMs, sentence: `Then ${summary}.` };
  if (cause === "vanished") {
    return { atMs: bootedMs, sentence: `Later ${nodes} booted without having been shut down.`, nextSteps };
  }
  return {
    atMs: downMs,
    sentence: `Then ${nodes} ${was} reset: probably fenced, or by a watchdog.`,
    nextSteps: [`${commands.fencingHistory} ${commands.isFencingHistoryLocal ? "on" : "for who fenced"} ${nodes}`],
  };
}

function undatedDowntimeSentences(
  fault: Fault,
  subject: (nodes: readonly NodeId[]) => FaultTextParams,
): readonly string[] {
  return undatedDowntimesOfFault(fault).map((part, index, parts) => {
    const { cause, node, kind, hasCrashed } = part;
    const what =
      cause === undefined ? `${subject([node]).nodes} booted` : wordingsByCause[cause](subject([node])).summary;
    const told = [...fault.downtimes.filter(hasKnownTime), ...parts.slice(0, index)];
    const isAgain = told.some((each) => each.node === node && each.kind === kind && each.hasCrashed === hasCrashed);
    return `At some point in that time, ${what}${isAgain ? " again" : ""}.`;
  });
}

function isFencing({ kind }: SystemLogFact): boolean {
  return kind === "fenced" || kind === "watchdog";
}

export function linkName(link: number): string {
  return `link ${link}`;
}
