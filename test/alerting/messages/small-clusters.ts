// The table "Two nodes" of docs/alerting/alerts.md, with three nodes beside it. transcripts.thorough.test.ts plays these rows in the
// simulator, and `npm run incidents` on real daemons. Counts and priorities are those of the table.
import { CALM, type MessageIncident } from "./rows.ts";

interface SmallCluster extends Pick<MessageIncident, "nodes" | "mode"> {
  readonly name: "two-node" | "device" | "plain" | "three";
  readonly what: string;
}

interface Row extends Pick<MessageIncident, "name" | "what" | "steps" | "lastBody"> {
  /** Patterns for all messages, in their order. */
  readonly story: readonly string[];
}

const clusters: readonly SmallCluster[] = [
  { name: "two-node", what: "Two nodes with two_node and fencing", nodes: 2, mode: "two_node" },
  { name: "device", what: "Two nodes with a quorum device", nodes: 2, mode: "qdevice" },
  { name: "plain", what: "Two nodes with neither two_node nor a quorum device", nodes: 2 },
  { name: "three", what: "Three nodes", nodes: 3 },
];

const urgent = (title: string) => `(5 \\w+: ${title}\n)`;
const high = (title: string) => `(4 \\w+: ${title}\n)`;
export const normal = (title: string) => `(3 \\w+: ${title}\n)`;
const lost = (node: string) => urgent(`${node} has lost quorum`);
export const down = (node: string) => high(`${node} is down or cut off`);
export const ALL_BACK = normal("(both|all 3) nodes are back");

const nightRow: Row = {
  name: "night",
  what: "node2 is shut down for the night, and quorum is forced on node1",
  steps: ["shutdown 2", "wait 20", "force 1", "wait 60", "boot 2", CALM],
  story: [lost("node1"), high("quorum is forced on node1"), ALL_BACK],
};

export const smallClusters: readonly (SmallCluster & { readonly rows: readonly MessageIncident[] })[] = clusters.map(
  (cluster) => ({
    ...cluster,
    rows: rowsFor(cluster).map((row) => ({
      ...cluster,
      ...row,
      name: `ntfy-${cluster.name}-${row.name}`,
      variant: "plain",
      story: new RegExp(`^${row.story.join("")}$`),
    })),
  }),
);

function rowsFor({ name, nodes, mode }: SmallCluster): readonly Row[] {
  const all = Array.from({ length: nodes }, (_, index) => index + 1);
  const others = all.slice(1).join(" ");
  const withDevice = <Item>(...items: readonly Item[]) => (mode === "qdevice" ? items : []);
  const oneSideLoses = `(${lost("node2")}${down("node2")}?|${down("node2")}${lost("node2")})`;
  const afterCut = {
    "two-node": `(${down("node2")}${down("node1")}?|${down("node1")}${down("node2")})`,
    device: oneSideLoses,
    plain: `${urgent(".* quorum")}{1,2}`,
    three: oneSideLoses,
  }[name];
  const forcedIds = { "two-node": [], device: [2], plain: [1, 2], three: [2] }[name];
  const shutDownInTurn = all.toReversed().flatMap((id) => [`shutdown ${id}`, "wait 10"]);
  // Only with two_node does the last node keep quorum to the end. With a device, it loses quorum between the stops of
  // corosync-qdevice and corosync, which can be too short for an urgent message, or even for corosync to report it.
  const afterShutdown = {
    "two-node": [],
    device: [`(${lost("node1")}${ALL_BACK}|${normal("node1 had no quorum and is back")})?`],
    plain: [lost("node1"), ALL_BACK],
    three: [lost("node1"), ALL_BACK],
  }[name];
  const shortSplit: Row = {
    name: "short-split",
    what: "the ring is cut for 40 s, and nobody is fenced",
    steps: ["cut 2", "wait 40", "heal 2", CALM],
    story: [afterCut, ALL_BACK],
    lastBody: /had a split brain\.\nCheck the data/,
  };
  return [
    {
      name: "cut",
      what:
        name === "plain"
          ? "the ring is cut, and repaired"
          : "the ring is cut, and node2 is fenced 18 s after it was dropped",
      steps:
        name === "plain" ? ["cut 2", "wait 60", "heal 2", CALM] : ["cut 2", "fence 2 18", "wait 70", "boot 2", CALM],
      story: [afterCut, ALL_BACK],
      ...(name !== "plain" && { lastBody: /^node2 was away for .* and was reset\.$/ }),
    },
    {
      name: "split-brain",
      what: "the ring is cut, and both sides still have quorum after a minute",
      steps: [
        ...["cut 2", "wait 30", ...forcedIds.map((id) => `force ${id}`), "wait 100"],
        ...["off 2", "wait 20", "boot 2", CALM],
      ],
      story: [
        afterCut,
        forcedIds.length > 0 ? high("quorum is forced on node.") : "",
        urgent("the cluster has a split brain"),
        ALL_BACK,
      ],
      lastBody: /had a split brain/,
    },
    ...(name === "two-node" ? [shortSplit] : []),
    {
      name: "power",
      what: "node2 loses power, and comes back",
      steps: ["off 2", "wait 60", "boot 2", CALM],
      story: [name === "plain" ? lost("node1") : down("node2"), ALL_BACK],
      lastBody: /node2 .*was reset/,
    },
    ...withDevice({
      name: "no-vote",
      what: "node2 loses power, and is back without the vote of the device",
      steps: ["off 2", "wait 45", "boot 2", "wait 5", "stop-qdevice 2", CALM, "start-qdevice 2", CALM],
      story: [down("node2"), normal("node2 is back"), normal("the quorum device votes again")],
    }),
    {
      name: "reboots",
      what: "the nodes are rebooted in turn",
      steps: [...all.flatMap((id) => [`shutdown ${id}`, "wait 30", `boot ${id}`, "wait 30"]), CALM],
      story: name === "plain" ? [lost("node2"), lost("node1"), ALL_BACK] : [],
    },
    {
      name: "stop",
      what: "all nodes are shut down in turn, and boot together",
      steps: [...shutDownInTurn, "wait 30", `boot 1 ${others}`, CALM],
      story: afterShutdown,
    },
    ...(name === "plain" ? [nightRow] : []),
    ...withDevice({
      name: "slow-stop",
      what: "all nodes are shut down in turn, and the last stops corosync 5 s after corosync-qdevice",
      steps: ["shutdown 2", "wait 10", "stop-qdevice 1", "wait 5", "shutdown 1", "wait 30", "boot 1 2", CALM],
      story: [lost("node1"), ALL_BACK],
    }),
    {
      name: "alone",
      what: "after a power failure, node1 boots alone and has no quorum",
      steps: [
        ...[`off 1 ${others}`, ...withDevice("kill qnetd"), "wait 20", "boot 1", "wait 150"],
        ...[...withDevice("start qnetd"), `boot ${others}`, CALM],
      ],
      story: [urgent("node1 has no quorum"), ALL_BACK],
    },
    {
      name: "not-started",
      what: "all nodes are reset, and corosync is started on none",
      steps: [
        `off 1 ${others}`,
        ...all.flatMap((id) => ["wait 20", `boot-host ${id}`]),
        "wait 150",
        `start 1 ${others}`,
        CALM,
      ],
      story: [`${urgent(".* no working corosync")}{1,2}`, ALL_BACK],
    },
    {
      name: "one-not-started",
      what: "node2 is reset, and corosync is not started there",
      steps: ["off 2", "wait 30", "boot-host 2", "wait 150", "start 2", CALM],
      story: [name === "plain" ? lost("node1") + urgent("node2 has no working corosync") : down("node2"), ALL_BACK],
    },
  ];
}
