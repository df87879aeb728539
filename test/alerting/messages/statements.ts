// Compares each sentence of a message with what was done to the cluster. A sentence that is not listed here is an error, so
// new words need a check.
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import {
  isMistakenForReset,
  isMistakenForShutdown,
  isStillSettling,
  SETTLES_MS,
} from "../../robustness/histories/exceptions.ts";
import {
  during,
  factsOf,
  isHealthy,
  knewOfRemovalMs,
  lastRemoval,
  listedIds,
  listedNodes,
  modelOf,
  momentAt,
  type Period,
  periods,
} from "../../robustness/histories/periods.ts";
import type { ModelFacts, Moment, Recording } from "../../robustness/histories/recording.ts";
import { areSplit, type Failure, hasOccurred, POLL_MS } from "./failures.ts";
import {
  countIn,
  durationsIn,
  HIGH,
  historyOf,
  isAllClear,
  nodesIn,
  NORMAL,
  QUIET,
  sentencesOf,
  type Span,
  SPLIT_BRAIN_TITLE,
  type Subject,
  subjectsIn,
  URGENT,
} from "./reading.ts";
import type { Played, Received, Route } from "./simulation.ts";

/** What a sentence is compared with. */
interface Scene {
  readonly recording: Recording;
  readonly route: Route;
  readonly message: Received;
  /** The nodes that the title is about. */
  readonly titled: readonly number[];
  /** When this sender last told the whole story of a subject. */
  readonly clearedMs: (subject: Subject) => number;
}

interface Statement {
  /** Matches the whole sentence. */
  readonly form: string;
  /** @param parts the groups of `form` */
  readonly isTrue: (scene: Scene, ...parts: string[]) => boolean;
}

interface Title extends Statement {
  readonly priority: number;
}

/** A peer's answer is used for this long. */
const HEARSAY_MS = 10_000;
/** An exporter is reported after so long without an answer, and the last question can be this old. */
const SILENT_FOR_MS = 15 * 60_000;
const PEER_WATCH_MS = 5 * 60_000;
/** A node asks at its polls, which the simulation leaves out for up to this long. */
const LAST_ANSWER_MS = 130_000;
const SPLIT_BRAIN_AFTER_MS = 60_000;
/** A side that is blocked for no longer than this still belongs to the same split brain. */
const SPLIT_BRAIN_GAP_MS = 30_000;

const NODES = String.raw`node\d+(?:(?:, | and )node\d+)*`;
const SUBJECT = String.raw`(?:node\d+|[Cc]luster membership|[Tt]he quorum device|\d+ more nodes|all \d+ nodes|both nodes)`;
const WHO = `${SUBJECT}(?:(?:, | and )${SUBJECT})*`;
const FAILED = "(?:was|were|had|did) (away|no quorum|no working corosync|stuck|not vote|reset)";
const DURATION = String.raw`\d+ \w+(?: to \d+ \w+)?`;
const EXTENT = String.raw`(?: for ${DURATION}| \d+ times(?: \(${DURATION} in all\))?)?`;
const LEFT = " and left the configuration";
const VOTES = String.raw`(\d+ of \d+) votes`;

const titles: readonly Title[] = [
  {
    form: `${WHO} (?:has|have) (?:lost|no) quorum|no node has quorum`,
    priority: URGENT,
    isTrue: (scene) => scene.titled.every((id) => lately(scene, (moment) => mayLackQuorum(modelOf(moment, id)))),
  },
  {
    form: `${WHO} (?:has|have) no working corosync`,
    priority: URGENT,
    isTrue: (scene) => scene.titled.every((id) => lacksCorosync(scene, id)),
  },
  { form: "cluster membership is stuck", priority: URGENT, isTrue: isStuck },
  {
    form: SPLIT_BRAIN_TITLE,
    priority: URGENT,
    isTrue: hasSplitLasted,
  },
  {
    form: "the cluster (?:had a split brain and )?is whole again",
    priority: NORMAL,
    isTrue: ({ message }) => message.body.includes("had a split brain"),
  },
  { form: `${WHO} (?:is|are) down or cut off`, priority: HIGH, isTrue: (scene) => areMissing(scene, scene.titled) },
  { form: `${WHO} (?:has|have) not come back`, priority: NORMAL, isTrue: (scene) => areMissing(scene, scene.titled) },
  {
    form: `quorum is forced on ${NODES}`,
    priority: HIGH,
    isTrue: (scene) => own(scene).isForced && isSame(scene.titled, own(scene).members),
  },
  { form: "the quorum device is not voting", priority: NORMAL, isTrue: (scene) => !own(scene).hasQdeviceVote },
  {
    form: `${WHO} keeps? failing`,
    priority: HIGH,
    isTrue: (scene) => isInHistory(scene, " times") && historyOf(scene.message).every((each) => countIn(each) > 1),
  },
  {
    form: `${WHO}(?: ${FAILED} and)? (?:is back|are back|works again|votes again)`,
    priority: NORMAL,
    isTrue: (scene, failure = "") =>
      scene.titled.every((id) => own(scene).members.includes(id)) &&
      historyOf(scene.message).length > 0 &&
      (isInHistory(scene, failure) || (failure === "" && isSame(scene.titled, listed(scene)))),
  },
  {
    form: `${WHO} (?:was|were) removed`,
    priority: NORMAL,
    isTrue: (scene) => isInHistory(scene, LEFT) && scene.titled.every((id) => !isListedAsBefore(scene, id)),
  },
  {
    form: "the exporter of a node does not report",
    priority: QUIET,
    isTrue: ({ message }) => message.body.includes("its exporter has not"),
  },
  {
    form: "notifications are failing",
    priority: QUIET,
    isTrue: ({ message }) => message.body.includes("The last attempt"),
  },
  { form: "the token was late", priority: QUIET, isTrue: ({ message }) => message.body.includes("The token was late") },
];

/** These claim nothing about the cluster. Each has to be safe to obey at any later time, so none stops anything. */
const advice = [
  String.raw`Run "votequorum-exporter (?:why|doctor)" on (?:any node|node\d+)`,
  'After the repair, run "votequorum-exporter test-alert" on that node',
  "Look for backups or migrations on the cluster network, and for overloaded or paused nodes",
  "If that node loses quorum, it may page nobody",
  'Run "votequorum-exporter status --cluster" to see the present state',
  'Do not stop a node before "votequorum-exporter ok-to-stop" allows it',
  "Do not stop any node yet",
  'Run "votequorum-exporter status --cluster", which leads to the check of the fencing',
];

const sentences: readonly Statement[] = [
  ...advice.map((form) => ({ form, isTrue: () => true })),
  { form: `Affected: (${NODES})`, isTrue: (scene, names) => isSame(nodesIn(names), scene.titled) },
  {
    form: String.raw`(It|node\d+)(?: cannot reach (${NODES}),)? has ${VOTES},? and may be fenced`,
    isTrue(scene, who, unreachable = "", votes) {
      const stopped = sentencesOf(scene.message).filter((each) => each.endsWith("stopped cleanly"));
      return (
        isSame(who === "It" ? scene.titled : nodesIn(who), [scene.message.sender]) &&
        isSame(nodesIn([unreachable, ...stopped].join()), missing(scene)) &&
        hasVotes(scene, votes)
      );
    },
  },
  { form: `(${NODES}) (?:was|were) stopped cleanly`, isTrue: (scene, names) => wereStopped(scene, nodesIn(names)) },
  { form: "The vote of the quorum device is missing", isTrue: (scene) => !own(scene).hasQdeviceVote },
  { form: "Each node was down after a clean stop", isTrue: (scene) => wereStopped(scene, listed(scene)) },
  {
    form: String.raw`corosync does not answer on node(\d+), which may be fenced`,
    isTrue: (scene, id) => lacksCorosync(scene, Number(id)),
  },
  {
    form: String.raw`corosync keeps failing: it has crashed or hung (\d+) times in a row`,
    isTrue: (scene, count) =>
      countPeriods(scene, (moment) => factsOf(moment, scene.message.sender).corosync === "crashed") >= Number(count),
  },
  {
    form: String.raw`Cluster services on node(\d+) are blocked even if corosync reports quorum, and nodes may be reset`,
    isTrue: (scene, id) => Number(id) === scene.message.sender && isStuck(scene),
  },
  {
    form: "No notice of a clean stop arrived",
    isTrue: (scene) => scene.titled.every((id) => hasVanished(scene, id)),
  },
  {
    form: `The cluster has quorum with ${VOTES}`,
    isTrue: (scene, votes) => mayHaveQuorum(own(scene)) && hasVotes(scene, votes) && !isTwoNode(scene),
  },
  {
    form: String.raw`node(\d+) has quorum with ${VOTES}`,
    isTrue: (scene, id, votes) =>
      Number(id) === scene.message.sender && mayHaveQuorum(own(scene)) && hasVotes(scene, votes),
  },
  {
    form: "The next failure stops it",
    isTrue: (scene) => own(scene).votes.total <= own(scene).votes.needed || own(scene).members.length === 1,
  },
  {
    form: "With two_node, a node that is only cut off keeps quorum too|Fencing should settle that, and can hit either node",
    isTrue: isTwoNode,
  },
  { form: `This has lasted for at least (${DURATION})`, isTrue: hasLasted },
  { form: `(?:Missing|Still missing): (${NODES})`, isTrue: (scene, names) => isSame(nodesIn(names), missing(scene)) },
  {
    form: `Not over: the quorum device is not voting for (${NODES})`,
    isTrue(scene, names) {
      const moment = momentAt(scene.recording, scene.message.ms);
      return isSame(
        nodesIn(names),
        own(scene).members.filter((id) => !modelOf(moment, id).hasQdeviceVote),
      );
    },
  },
  { form: "Not over: (.*)", isTrue: (scene, text) => subjectsIn(text).every((each) => goesOn(scene, each)) },
  {
    form: "This is already over",
    isTrue: (scene) => missing(scene).length === 0 && !scene.message.body.includes("Not over"),
  },
  { form: `(${WHO}) ${FAILED}(${EXTENT})((?: and|,) (?:was|were) reset)?(${LEFT})?`, isTrue: hasHappened },
  {
    form: String.raw`On node(\d+): The token was late (once|\d+ times) in the last hour(?::|, at worst) beyond its timeout of 3\.0 s, but the cluster recovered`,
    isTrue: (scene, id, times) =>
      countPeriods(scene, (moment) => modelOf(moment, Number(id)).isTokenLost) >= countIn(times),
  },
  {
    form: `Several partitions have quorum, and can write to the same data: (${NODES}(?: / ${NODES})+)`,
    isTrue: (scene, text) =>
      hasSplitLasted(scene) && lately(scene, (moment) => areSides(moment, text.split("/").map(nodesIn)), POLL_MS),
  },
  {
    form: String.raw`The cluster had a split brain(?: (\d+) times)?`,
    isTrue: (scene, count = "1") => countPeriods(scene, isSplit) >= Number(count) && !lately(scene, isSplit, 0),
  },
  { form: "Check the data to which both sides could write", isTrue: (scene) => countPeriods(scene, isSplit) > 0 },
  { form: "Do not reconnect the partitions yet", isTrue: hasSplitLasted },
  {
    form: String.raw`Expected votes are (\d+) instead of the (\d+) in corosync\.conf, as after .*`,
    isTrue: (scene, votes, configured) =>
      own(scene).votes.expected === Number(votes) && listed(scene).length === Number(configured),
  },
  {
    form: String.raw`The votes of node(\d+) are (\d+) instead of the 1 in corosync\.conf, as after .*`,
    isTrue: (scene, id, votes) => isSame(own(scene).members, [Number(id)]) && own(scene).votes.total === Number(votes),
  },
  {
    form: "If other nodes run without a connection to this one, both sides can run the services",
    isTrue: (scene) => own(scene).isForced,
  },
  {
    form: "Do not start or reconnect the missing nodes before you have looked",
    isTrue: (scene) => own(scene).isForced && !wereStopped(scene, missing(scene)),
  },
  {
    form: "Quorum was forced",
    isTrue: (scene) => lately(scene, ({ nodes }) => nodes.some(({ model }) => model?.isForced), Infinity),
  },
  {
    form: String.raw`(It|node\d+) has ${VOTES}, and has been waiting for (${NODES}) since corosync started`,
    isTrue: (scene, who, votes, awaited) =>
      isSame(who === "It" ? scene.titled : nodesIn(who), [scene.message.sender]) &&
      hasVotes(scene, votes) &&
      isSame(nodesIn(awaited), missing(scene)) &&
      haveNotJoinedSinceStart(scene) &&
      !hasSeenQuorumSinceStart(scene),
  },
  {
    form: String.raw`node(\d+) was reset, and corosync is not running there`,
    isTrue: (scene, id) => wasReset(scene, Number(id)) && lacksCorosync(scene, Number(id)),
  },
  {
    form: "No other node is known to work",
    isTrue: (scene) =>
      lately(scene, (moment) => !canSeeQuorum(scene, moment), POLL_MS) &&
      listed(scene).every((id) => lately(scene, (moment) => canAsk(scene, moment, id), LAST_ANSWER_MS)),
  },
  {
    form: `(${NODES}) could not be asked, and may be working`,
    isTrue: (scene, names) =>
      lately(scene, (moment) => !canSeeQuorum(scene, moment), POLL_MS) &&
      // The recording does not show which paths of the ring work while corosync is down.
      (scene.route === "ring" ||
        nodesIn(names).every((id) => lately(scene, (moment) => !canAsk(scene, moment, id), LAST_ANSWER_MS))),
  },
  { form: "The cluster has quorum", isTrue: (scene) => own(scene).isQuorate },
  {
    form: String.raw`On node\d+: node(\d+) is a member, but its exporter has not reported for (${DURATION}): .*`,
    isTrue: (scene, id, duration) => wasSilent(scene, Number(id), duration),
  },
  {
    form: String.raw`On node(\d+): The last attempt to reach \S+ \(notify\) failed: .*`,
    isTrue: (scene, id) =>
      lately(
        scene,
        (moment) => {
          const { isUnplugged, hasHangingRequests } = factsOf(moment, Number(id));
          return moment.failing.length > 0 || isUnplugged || hasHangingRequests;
        },
        Infinity,
      ),
  },
];

export function falseStatements(played: Played): readonly string[] {
  return played.messages.flatMap((message) => {
    const scene = sceneOf(played, message);
    const title = message.title.replace(/^prod: /, "");
    const fitting = titles.filter(({ priority }) => priority === message.priority);
    const isTitleTrue = title !== message.title && isCountRight(scene) && isTrue(fitting, scene, title);
    return [
      ...(isTitleTrue ? [] : [title]),
      ...sentencesOf(message).filter((each) => !isTrue(sentences, scene, each)),
    ].map((text) => `a message is true: not "${text}" from node${message.sender} at ${message.ms / 1_000} s`);
  });
}

function isTrue(statements: readonly Statement[], scene: Scene, text: string): boolean {
  return statements.some((statement) => {
    const match = new RegExp(`^(?:${statement.form})$`).exec(text);
    return match !== null && statement.isTrue(scene, ...match.slice(1));
  });
}

function sceneOf({ recording, route, messages }: Played, message: Received): Scene {
  const { title, body, sender, ms } = message;
  const isAboutAll = /all \d+ nodes|both nodes|no node has/.test(title);
  const named = nodesIn(`${title} ${/^Affected.*/m.exec(body)?.[0] ?? ""}`);
  // Each node learns of an all-clear when its own turn comes, and remembers it by the time of day.
  const isRemembered = (earlier: Received) =>
    during(recording, earlier.ms - 1, earlier.ms + 60_000).every(isHealthy) &&
    during(recording, 0, ms).every(({ nodes }) => nodes.every((node) => !node.isClockWrong && !node.isDiskFull));
  const allClears = messages
    .filter((each) => each.ms < ms && each.sender === sender && isAllClear(each))
    .filter(isRemembered);
  return {
    recording,
    route,
    message,
    titled: isAboutAll ? listedIds(momentAt(recording, ms)) : [...new Set(named)],
    clearedMs: (subject) =>
      allClears.findLast((each) => historyOf(each).flatMap(subjectsIn).includes(subject))?.ms ?? 0,
  };
}

/** For "all 5 nodes", "both nodes" and "node1, node2 and 3 more nodes". */
function isCountRight({ message, titled }: Scene): boolean {
  const title = message.title.replace("both nodes", "all 2 nodes");
  const [, count, more] = /(\d+) (more )?nodes/.exec(title) ?? [];
  if (count === undefined) return true;
  const failure = new RegExp(FAILED).exec(title)?.[0] ?? "";
  const told = historyOf(message)
    .filter((each) => !each.endsWith(LEFT))
    .filter((each) => failure.endsWith(failure && (new RegExp(FAILED).exec(each)?.[1] ?? "")));
  const counted = more && told.length > 0 ? told.flatMap(nodesIn) : titled;
  return nodesIn(title).length + Number(count) === counted.length;
}

/** What holds on the sender when it sends. */
function own({ recording, message: { ms, sender } }: Scene) {
  const moment = momentAt(recording, ms);
  return { ...factsOf(moment, sender), ...modelOf(moment, sender) };
}

function lately({ recording, message }: Scene, holds: (moment: Moment) => boolean, withinMs = HEARSAY_MS): boolean {
  return during(recording, message.ms - withinMs, message.ms).some(holds);
}

function countPeriods({ recording, message }: Scene, holds: (moment: Moment) => boolean): number {
  return periods(recording, (moment) => moment.ms <= message.ms && holds(moment)).length;
}

function isSame(a: readonly number[], b: readonly number[]): boolean {
  return isDeepStrictEqual(a.toSorted(), b.toSorted());
}

function listed({ recording, message }: Scene): readonly number[] {
  return listedIds(momentAt(recording, message.ms));
}

/** False for a node that is removed, and for the old name of one that is replaced. */
function isListedAsBefore({ recording, message }: Scene, nodeId: number): boolean {
  const { isRemoved, isReplaced } = factsOf(momentAt(recording, message.ms), nodeId);
  return !isRemoved && !isReplaced;
}

function missing(scene: Scene): readonly number[] {
  return listed(scene).filter((id) => !own(scene).members.includes(id));
}

function areMissing(scene: Scene, nodeIds: readonly number[]): boolean {
  return nodeIds.every((id) => missing(scene).includes(id));
}

function haveNotJoinedSinceStart(scene: Scene): boolean {
  const { ms, sender } = scene.message;
  const facts = during(scene.recording, 0, ms).map((moment) => factsOf(moment, sender));
  const start = facts.findLastIndex(({ corosync }) => corosync === "stopped" || corosync === "crashed");
  return start >= 0 && facts.slice(start).every(({ members }) => !missing(scene).some((id) => members.includes(id)));
}

/** Whether the exporter that sends has seen the present corosync with quorum, which that has then lost. */
function hasSeenQuorumSinceStart(scene: Scene): boolean {
  const { ms, sender } = scene.message;
  const facts = during(scene.recording, 0, ms).map((moment) => factsOf(moment, sender));
  const start = facts.findLastIndex(({ corosync }) => corosync === "stopped" || corosync === "crashed");
  return facts
    .slice(start + 1)
    .some(({ corosync, exporter }) => corosync === "works" && exporter === own(scene).exporter);
}

function canAsk({ route, message: { sender } }: Scene, moment: Moment, nodeId: number): boolean {
  const { exporter, isExporterBlind, isUnplugged } = factsOf(moment, nodeId);
  const runs = exporter !== undefined || isExporterBlind;
  return nodeId === sender || (route !== "nowhere" && runs && !isUnplugged && !factsOf(moment, sender).isUnplugged);
}

/** Whether the sender can ask a node on which the cluster works. */
function canSeeQuorum({ route, message }: Scene, moment: Moment): boolean {
  return (
    route === "management network" &&
    !factsOf(moment, message.sender).isUnplugged &&
    moment.nodes.some(
      ({ corosync, exporter, isUnplugged }) => corosync === "works" && exporter !== undefined && !isUnplugged,
    )
  );
}

function isSplit(moment: Moment): boolean {
  return moment.nodes.some((_, a) => moment.nodes.some((_, b) => areSplit(moment, a + 1, b + 1)));
}

/** Fencing ends a split with two_node within seconds, which must wake nobody. */
function hasSplitLasted({ recording, message: { ms } }: Scene): boolean {
  const staysApart = (moment: Moment) =>
    listedNodes(moment).some(({ members }) => members.length < listedIds(moment).length);
  return periods(recording, isSplit, SPLIT_BRAIN_GAP_MS).some(
    ({ fromMs, untilMs }) =>
      fromMs <= ms - SPLIT_BRAIN_AFTER_MS &&
      untilMs > ms - POLL_MS &&
      during(recording, ms - SPLIT_BRAIN_AFTER_MS, ms).every(staysApart),
  );
}

function areSides(moment: Moment, sides: readonly (readonly number[])[]): boolean {
  return sides.every((side) =>
    side.some((id) => factsOf(moment, id).corosync === "works" && isSame(factsOf(moment, id).members, side)),
  );
}

/** During a sync, corosync's callback and its votes can disagree. A message may follow either. */
function mayHaveQuorum({ isQuorate, hasEnoughVotes }: ModelFacts): boolean {
  return isQuorate || hasEnoughVotes;
}

function mayLackQuorum({ isQuorate, hasEnoughVotes }: ModelFacts): boolean {
  return !isQuorate || !hasEnoughVotes;
}

function isTwoNode(scene: Scene): boolean {
  const { expected, needed } = own(scene).votes;
  return expected === 2 && needed === 1;
}

function hasVotes(scene: Scene, text: string): boolean {
  const { total, expected } = own(scene).votes;
  return text === `${total} of ${expected}`;
}

function lacksCorosync(scene: Scene, nodeId: number): boolean {
  return lately(scene, (moment) => ["crashed", "stopped"].includes(factsOf(moment, nodeId).corosync));
}

/** A lost token counts if it takes much longer than corosync needs for one decision. */
function isStuck(scene: Scene): boolean {
  const conditionOf = (moment: Moment) => factsOf(moment, scene.message.sender).corosync;
  return (
    isStillSettling(scene.recording, scene.message.sender, scene.message.ms) ||
    !lately(scene, (moment) => conditionOf(moment) !== "token lost", SETTLES_MS)
  );
}

function isInHistory({ message, titled }: Scene, words: string): boolean {
  const told = historyOf(message)
    .filter((each) => each.includes(words))
    .flatMap(subjectsIn);
  return [...titled, ...subjectsIn(message.title)].every((each) => told.includes(each));
}

function wereStopped(scene: Scene, nodeIds: readonly number[]): boolean {
  return nodeIds.every(
    (id) =>
      lately(scene, (moment) => isStoppedCleanly(moment, id), Infinity) ||
      isMistakenForShutdown(scene.recording, id, scene.message.ms),
  );
}

function isStoppedCleanly(moment: Moment, nodeId: number): boolean {
  return factsOf(moment, nodeId).corosync === "stopped" && modelOf(moment, nodeId).host !== "reset";
}

/** Whether it took the token with it, the last time that the sender's exporter saw it leave. */
function hasVanished({ recording, message: { ms, sender } }: Scene, nodeId: number): boolean {
  const last = during(recording, 0, ms)
    .map((moment) => factsOf(moment, sender))
    .findLast(({ members, exporter }) => members.includes(nodeId) && exporter !== undefined);
  return last?.corosync !== "works";
}

function hasLasted({ recording, message, titled }: Scene, duration: string): boolean {
  const { ms, sender } = message;
  const [{ minMs } = assert.fail(duration)] = durationsIn(duration);
  const lasts = (moment: Moment) =>
    titled.length === 0
      ? !modelOf(moment, sender).hasQdeviceVote
      : titled.every((id) => !factsOf(moment, sender).members.includes(id) && !factsOf(moment, id).isRemoved);
  // The manual says that a return counts only if the exporter has seen it.
  return (
    minMs < ms &&
    during(recording, ms - minMs, ms).every((moment) => lasts(moment) || factsOf(moment, sender).exporter === undefined)
  );
}

function goesOn(scene: Scene, subject: Subject): boolean {
  if (subject === "quorum device") return !own(scene).hasQdeviceVote;
  return lately(
    scene,
    (moment) =>
      subject === "membership"
        ? moment.nodes.some(({ corosync }) => corosync === "stuck")
        : factsOf(moment, subject).corosync !== "works",
    HEARSAY_MS + SETTLES_MS,
  );
}

/** "node2 and node3 were away 3 times (95 s to 4 min in all) and were reset" */
function hasHappened(
  scene: Scene,
  who: string,
  failure: string,
  extent: string,
  andReset?: string,
  andLeft?: string,
): boolean {
  const subjects = subjectsIn(who);
  const count = countIn(extent);
  const ends = durationsIn(extent);
  const range = { minMs: ends[0]?.minMs ?? 0, maxMs: ends.at(-1)?.maxMs ?? Infinity };
  const fits = (subject: Subject, span: Span) =>
    hasOccurred(
      scene.recording,
      { failure: failure as Failure, subject, count, span },
      windowOf(scene, subject, andLeft !== undefined, extent !== ""),
    );
  if (!nodesIn(who).every((id) => (andLeft === undefined ? listed(scene).includes(id) : !isListedAsBefore(scene, id))))
    return false;
  const areReset = () => nodesIn(who).every((id) => wasReset(scene, id));
  if (failure === "reset" && count === 1) return extent === "" && areReset();
  return (
    subjects.every((each) => fits(each, range)) &&
    ends.every((end) => subjects.some((each) => fits(each, end))) &&
    (andReset === undefined || areReset())
  );
}

/** The time from which the failures in a sentence may be. Those of a node that is back begin anew when it has joined. */
function windowOf(scene: Scene, subject: Subject, hasLeft: boolean, hasFigures: boolean): Period {
  const { recording, message } = scene;
  const whole = { fromMs: scene.clearedMs(subject), untilMs: message.ms };
  const removal = typeof subject === "number" ? lastRemoval(recording, subject, message.ms) : undefined;
  if (typeof subject !== "number" || removal === undefined) return whole;
  if (hasLeft) return { ...whole, untilMs: removal.fromMs };
  if (!hasFigures) return whole;
  const joined = during(recording, removal.untilMs, message.ms).find((moment) => modelOf(moment, subject).isQuorate);
  return { ...whole, fromMs: Math.max(whole.fromMs, joined?.ms ?? message.ms) };
}

function wasReset(scene: Scene, nodeId: number): boolean {
  const {
    recording,
    message: { ms },
  } = scene;
  const sinceMs = knewOfRemovalMs(recording, nodeId, ms) ?? -Infinity;
  return (
    lately(scene, (moment) => modelOf(moment, nodeId).host === "reset", ms - sinceMs) ||
    isMistakenForReset(recording, nodeId, ms)
  );
}

/** Peers ask only now and then, so it has to have been a member without an exporter that long ago, and lately. */
function wasSilent({ recording, message: { ms, sender } }: Scene, nodeId: number, duration: string): boolean {
  const [{ minMs, maxMs } = assert.fail(duration)] = durationsIn(duration);
  const wasSilentBetween = (fromMs: number, untilMs: number) =>
    during(recording, fromMs - PEER_WATCH_MS, untilMs).some(
      (moment) => factsOf(moment, sender).members.includes(nodeId) && factsOf(moment, nodeId).exporter === undefined,
    );
  return maxMs >= SILENT_FOR_MS && wasSilentBetween(ms - maxMs, ms - minMs) && wasSilentBetween(ms, ms);
}
