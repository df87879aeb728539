// `status --cluster`: compares the exporters of all nodes.
import type {
  StatusConfig,
  StatusDocument,
  StatusQuorum,
} from "../api/status-document.ts";
import { RELOAD_REFUSED } from "../quorum/explain.ts";
import { distinctName } from "../quorum/names.ts";
import { errorText } from "../text.ts";
import { askStatus, DEFAULT_TARGET, type Exporter } from "../cluster/client.ts";
import { paragraph, type Report, type Row, table, texts } from "./layout.ts";

export type NodeAnswer = Awaited<ReturnType<typeof askNodes>>[number];
type ConfiguredNode = StatusConfig["nodes"][number];

/** The status of all nodes. */
export async function askNodes(asked: Exporter) {
  const answers = await eachNode(asked, ({ status }) => status);
  return answers.map(({ answer, ...node }) => ({ ...node, status: answer }));
}

/** Asks the exporters of all nodes of corosync's node list concurrently. */
export function eachNode<Answer>(
  asked: Exporter,
  question: (exporter: Exporter) => Answer | Promise<Answer>,
) {
  const { config, nodeName } = asked.status;
  const listed = config?.nodes ?? [];
  const id = ownId(asked.status);
  // It can run on after it was removed from corosync.conf, or got another ID there.
  const isListed = !id || listed.some(({ nodeId }) => nodeId === id);
  const self = { nodeId: id ?? 0, name: nodeName ?? "", addresses: [] };
  return Promise.all(
    (isListed ? listed : [...listed, self]).map(async (node) => {
      const { nodeId, name } = node;
      try {
        const answer = await question(await reachNode(asked, node));
        return { nodeId, name, answer, error: null };
      } catch (error) {
        return { nodeId, name, answer: null, error: errorText(error) };
      }
    }),
  );
}

/**
 * Finds the exporter of a node by its ring addresses and its name, with the protocol, port and login of `asked`.
 * Rejects with the error of the first address, because the others usually fail for the same reason.
 */
async function reachNode(
  asked: Exporter,
  node: ConfiguredNode,
): Promise<Exporter> {
  // Without votequorum it does not know which node it is.
  const isKnown = asked.status.nodeName !== null;
  if (isKnown && isFrom(asked.status, node)) return asked;
  const base = asked.target.socketPath ? DEFAULT_TARGET : asked.target;
  const attempts = [...node.addresses, node.name].map(async (hostname) => {
    const target = { ...base, hostname };
    const status = await askStatus(target);
    if (isFrom(status, node)) return { target, status };
    // A name can resolve to another node.
    throw new Error(
      `${hostname} is ${status.nodeName}, which runs with ID ${ownId(status)}`,
    );
  });
  return Promise.any(attempts).catch(() => Promise.race(attempts));
}

/** By ID, because two nodes can have the same name. Exporters of version 0.1.0 only tell the name. */
function isFrom(status: StatusDocument, node: ConfiguredNode): boolean {
  const id = ownId(status);
  if (id !== undefined) return id === node.nodeId;
  // It never reached corosync.
  return status.nodeName === null || status.nodeName === node.name;
}

function ownId({ config }: StatusDocument): number | undefined {
  const { quorum }: Partial<StatusConfig> = config ?? {};
  const id = quorum?.["runtime.votequorum.this_node_id"];
  return id === undefined ? undefined : Number(id);
}

/** What a node sees. */
interface View extends StatusQuorum {
  readonly name: string;
  readonly config: StatusConfig | null;
}

/** @param asked the node that asked the others */
export function clusterReport(
  answers: readonly NodeAnswer[],
  asked: StatusDocument,
): Report {
  const nodes = answers.map((node) => {
    return { ...node, name: distinctName(node, answers) };
  });
  const views = nodes.flatMap(({ name, status }): readonly View[] =>
    status?.quorum ? [{ ...status.quorum, name, config: status.config }] : [],
  );
  // What only some nodes know, such as why others are missing.
  const causes = groupNames(
    views.flatMap(({ name, causes }) => causes.map((text) => ({ name, text }))),
    ({ text }) => text,
  );
  const details = [
    ...[...causes].flatMap(([text, on]) => paragraph("- ", `${on}: ${text}`)),
    "",
    ...table(rows(nodes, views)),
  ];
  if (views.length === 0) {
    const headline =
      nodes.length === 0
        ? "the exporter does not know the nodes of the cluster yet"
        : "no exporter sees corosync";
    return { state: "UNKNOWN", headline, details };
  }
  const failures = findFailures(views);
  const silent = names(nodes.filter(({ status }) => !status?.quorum));
  const [headline, ...others] = [...failures, ...findWarnings(views, silent)];
  if (headline === undefined) {
    const agreed = `${nodes.length} nodes agree: ${asked.summary}`;
    return { state: "OK", headline: agreed, details };
  }
  // What to do stands behind the colon.
  const errors = nodes.flatMap(({ error }) =>
    error?.includes(": ") ? error : [],
  );
  const view = `This is the view of ${asked.nodeName}: ${asked.summary}`;
  const notes = [...others, ...new Set(errors), view];
  return {
    state: failures.length > 0 ? "CRITICAL" : "WARNING",
    headline,
    details: [...notes.flatMap((text) => paragraph("- ", text)), ...details],
  };
}

function findFailures(views: readonly View[]): readonly string[] {
  const quorate = views.filter((view) => view.quorate);
  const inquorate = names(views.filter((view) => !view.quorate));
  const blocked = names(quorate.filter((view) => view.blockedSince));
  const membersOf = (view: View) => memberIds(view).join(" ");
  const sides = [...groupNames(views, membersOf).values()];
  return texts(
    groupNames(quorate, membersOf).size > 1 &&
      "split brain: several partitions have quorum",
    inquorate !== "" && `no quorum on ${inquorate}`,
    blocked !== "" && `a change of members does not end on ${blocked}`,
    sides.length > 1 && `${sides.length} partitions: ${sides.join(" / ")}`,
  );
}

/** @param silent names of the nodes without an answer */
function findWarnings(
  views: readonly View[],
  silent: string,
): readonly string[] {
  const quorate = views.filter((view) => view.quorate);
  const hasDevice = quorate.some(({ qdevice }) => qdevice !== null);
  // Without quorum, it does not vote on purpose.
  const noDevice = names(quorate.filter(({ qdevice }) => !qdevice?.voting));
  const refused = names(
    views.filter(({ causes }) => causes.includes(RELOAD_REFUSED)),
  );
  const unknown =
    quorate.length > 0
      ? '"?" means unknown, not down'
      : "there may be quorum, so run this there as well";
  const differ = (what: string, valueOf: (view: View) => unknown) => {
    const groups = [...groupNames(views, (view) => String(valueOf(view)))];
    const values = groups.map(([value, on]) => `${value} on ${on}`);
    return groups.length > 1 && `${what} differ: ${values.join("; ")}`;
  };
  return texts(
    silent !== "" && `no answer from ${silent}: ${unknown}`,
    hasDevice &&
      noDevice !== "" &&
      `the quorum device does not vote on ${noDevice}`,
    quorate.some((view) => view.nodeFailuresTolerated === 0) &&
      "the next failure stops the cluster",
    refused !== "" && `corosync refused the last reload on ${refused}`,
    differ("expected votes", (view) => view.expectedVotes),
    differ("configuration versions", ({ config }) => config?.version),
    differ("node lists", ({ config }) =>
      config?.nodes.map(({ nodeId, name }) => `${nodeId} ${name}`).join(", "),
    ),
  );
}

/** Returns the names of the nodes for each value. */
function groupNames<Named extends { readonly name: string }>(
  views: readonly Named[],
  valueOf: (view: Named) => string,
): ReadonlyMap<string, string> {
  const values = new Set(views.map(valueOf));
  return new Map(
    [...values].map((value) => [
      value,
      names(views.filter((view) => valueOf(view) === value)),
    ]),
  );
}

function names(nodes: readonly { readonly name: string }[]): string {
  return nodes.map(({ name }) => name).join(", ");
}

export function memberIds({ nodes }: StatusQuorum): readonly number[] {
  return nodes
    .filter(({ state }) => state === "member")
    .map(({ nodeId }) => nodeId);
}

/** The last column lists the members that a node sees, such as "1 2 - 4", or its error. */
function rows(
  nodes: readonly NodeAnswer[],
  views: readonly View[],
): readonly Row[] {
  const members = views.flatMap(memberIds);
  return [
    ["ID", "NODE", "QUORUM", "VOTES", "CONFIG", "SEES"],
    ...nodes.map(({ nodeId, name, status, error }) => {
      const quorum = status?.quorum;
      if (!quorum) {
        const [why = ""] = (status?.summary ?? error ?? "").split(": ");
        const note = members.includes(nodeId) ? " (a member for others)" : "";
        return [nodeId, name, "?", "", "", why + note];
      }
      const ids = memberIds(quorum);
      const sees = nodes.map(({ nodeId: id }) =>
        ids.includes(id) ? String(id) : "-".padStart(String(id).length),
      );
      const votes = `${quorum.totalVotes} of ${quorum.expectedVotes}`;
      const version = status.config?.version ?? "-";
      const state = quorum.quorate ? "yes" : "NO";
      return [nodeId, name, state, votes, version, sees.join(" ")];
    }),
  ];
}
