// `ok-to-stop`: may these nodes be stopped? Asks the exporters of all nodes, and decides like corosync
// (exec/votequorum.c) and corosync-qnetd (qdevices/qnetd-algo-*.c).
import { textOf } from "../config/command-line.ts";
import type {
  StatusConfig,
  StatusNode,
  StatusQuorum,
} from "../api/status-document.ts";
import { printable } from "../text.ts";
import { findExporter } from "../cluster/client.ts";
import { askNodes, memberIds, type NodeAnswer } from "./cluster.ts";
import type { Command } from "./command.ts";
import { paragraph } from "./layout.ts";

const exitCodes = { yes: 0, no: 1, unknown: 3 } as const;

type Nodes = readonly StatusNode[];
type Settings = StatusConfig["quorum"];
type Answer = readonly [
  answer: keyof typeof exitCodes,
  reason: string,
  advice?: string,
];

export const command: Command = {
  flags: { values: ["url"], switches: ["json"], words: "NODE" },
  isPlugin: true,
  async run(line, { env, print }) {
    const found = await findExporter(textOf(line, "url"), env);
    const own = found.status?.nodeName ?? "";
    const asked = line.words.length > 0 ? line.words : [own];
    const [answer, reason, advice = ""]: Answer = found.status
      ? okToStop(await askNodes(found), asked)
      : ["unknown", "no exporter answers.", found.problems.join("; ")];
    if (line.flags.has("json")) {
      print(printable(JSON.stringify({ answer, reason, advice })));
    } else {
      print(`${answer.toUpperCase()}: ${printable(reason)}`);
      if (advice !== "") paragraph("", advice).forEach(print);
    }
    return exitCodes[answer];
  },
};

/** @param asked names or IDs of nodes */
export function okToStop(
  answers: readonly NodeAnswer[],
  asked: readonly string[],
): Answer {
  const all = answers.flatMap(({ nodeId, status }) =>
    status?.quorum ? [{ nodeId, ...status.quorum }] : [],
  );
  const views = all
    .filter(({ quorate }) => quorate)
    .sort((a, b) => b.expectedVotes - a.expectedVotes);
  const [view = all[0]] = views;
  // Exporters of version 0.1.0 do not report them.
  const settings = Object.assign(
    {},
    ...answers.map(({ status }) => status?.config?.quorum),
  ) as Settings;
  if (view === undefined || Object.keys(settings).length === 0) {
    return ["unknown", "no exporter reports quorum and its settings."];
  }
  const { nodes } = view;
  const found = asked.map((word) =>
    nodes.filter(({ name, nodeId }) => [name, String(nodeId)].includes(word)),
  );
  if (found.some(({ length }) => length === 0)) {
    return ["unknown", "no such node.", `Nodes: ${list(nodes, ", ")}.`];
  }
  if (all.some((each) => each.syncInProgress || each.blockedSince)) {
    return ["unknown", "nodes are joining or leaving.", "Ask again soon."];
  }
  if (new Set(views.map((each) => each.ringRepresentative)).size > 1) {
    return ["no", "the cluster is split, and two parts have quorum."];
  }
  // An exporter can be a moment behind, also after corosync has ended on its node.
  if (new Set(views.map((each) => memberIds(each).join())).size > 1) {
    return ["unknown", "nodes are joining or leaving.", "Ask again soon."];
  }
  const members = nodes.filter(({ state }) => state === "member");
  const missing = nodes.filter((node) => !members.includes(node));
  if (!view.quorate) {
    const silent = answers.filter(({ status }) => status === null);
    return silent.length === 0
      ? ["no", `there is no quorum. Missing: ${list(missing) || "no node"}.`]
      : ["unknown", `no quorum here, and no answer from ${list(silent)}.`];
  }
  const meant = found.flat().map(({ nodeId }) => nodeId);
  const leaving = members.filter(({ nodeId }) => meant.includes(nodeId));
  if (leaving.length === 0) {
    return all.some(({ nodeId }) => meant.includes(nodeId))
      ? ["unknown", `${asked.join(" and ")} may be joining.`, "Ask again soon."]
      : ["yes", `the cluster runs without ${asked.join(" and ")} already.`];
  }

  const remaining = members.filter((node) => !leaving.includes(node));
  const viewOf = ({ nodeId }: StatusNode) =>
    views.find((each) => each.nodeId === nodeId);
  // The others may have failed.
  const sure = remaining.filter(viewOf);
  // Each node counts the vote that its own corosync-qdevice received.
  const hasDevice = sure.every((node) => viewOf(node)?.qdevice?.voting);
  const device = hasDevice ? (view.qdevice?.votes ?? 0) : 0;
  const isFfsplit = settings["quorum.device.net.algorithm"] === "ffsplit";
  // ffsplit votes for half of the nodes or more, lms for the largest partition.
  const votesOf = (partition: Nodes, largestOther: number) => {
    const isVoting = isFfsplit
      ? partition.length * 2 >= nodes.length
      : partition.length > largestOther;
    return sum(partition) + (isVoting ? device : 0);
  };
  // Nodes that do not answer may be off, or run in another partition.
  const least = votesOf(sure, nodes.length - leaving.length - sure.length);
  const most = votesOf(remaining, 0);
  const needed = votesNeeded(view, settings, members, remaining);

  const votes = least === most ? most : `${least} to ${most}`;
  const reason = `without ${list(leaving)}, ${votes} of ${view.expectedVotes} votes would remain, and ${needed} ${needed === 1 ? "is" : "are"} needed.`;
  if (least >= needed) {
    const largest = Math.max(device, ...sure.map((node) => sum([node])));
    return least - largest < needed
      ? ["yes", reason, "The next failure can then stop the cluster."]
      : ["yes", reason];
  }
  if (most >= needed) {
    const silent = remaining.filter((node) => !sure.includes(node));
    return silent.length > 0
      ? ["unknown", reason, `No quorum is reported on ${list(silent)}.`]
      : ["unknown", reason, `qnetd may vote for ${list(missing)}.`];
  }
  if (sum(missing) > 0) {
    const enough = missing.filter((node) => most + sum([node]) >= needed);
    const back = enough.length > 0 ? list(enough, " or ") : list(missing);
    return ["no", reason, `First bring back ${back}.`];
  }
  if (views.some(({ qdevice }) => qdevice?.voting === false)) {
    return ["no", reason, "The quorum device does not vote everywhere."];
  }
  return leaving.length > 1
    ? ["no", reason, "Ask about fewer nodes at once."]
    : ["no", reason, "Plan a downtime, or add nodes or a quorum device."];
}

function votesNeeded(
  { flags, expectedVotes, quorumVotes }: StatusQuorum,
  settings: Settings,
  members: Nodes,
  remaining: Nodes,
): number {
  if (flags.includes("two_node")) return 1;
  const half = Math.floor(expectedVotes / 2);
  const majority = Math.max(half + 1, quorumVotes);
  // With auto_tie_breaker, half of the votes is enough for the lowest, the highest or the first listed member.
  const ids = members.map(({ nodeId }) => nodeId);
  const listed = String(settings["quorum.auto_tie_breaker_node"]).split(" ");
  const first = listed.map(Number).find((id) => ids.includes(id));
  const type = Number(settings["runtime.votequorum.atb_type"]);
  const tieBreaker = [undefined, ids[0], ids.at(-1), first][type];
  const isTie =
    sum(remaining) === half &&
    members.length - remaining.length < majority &&
    remaining.some(({ nodeId }) => nodeId === tieBreaker);
  return isTie ? half : majority;
}

function sum(nodes: Nodes): number {
  return nodes.reduce((total, { votes }) => total + (votes ?? 1), 0);
}

function list(nodes: readonly { name: string }[], glue = " and "): string {
  return nodes.map(({ name }) => name).join(glue);
}
