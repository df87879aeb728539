// Incidents in which the node list changes, as with `pcs cluster node remove` and `add`. Only the simulator plays them.
import { CALM, type MessageIncident } from "./rows.ts";
import { ALL_BACK, down, normal } from "./small-clusters.ts";

interface Row extends Pick<MessageIncident, "name" | "what" | "nodes" | "mode" | "steps" | "lastBody"> {
  /** Patterns for all messages, in their order. */
  readonly story: readonly string[];
}

const DEAD_AND_REMOVED = ["off 3", "wait 60", "remove 3"];

const rows: readonly Row[] = [
  {
    name: "added-again",
    what: "node3 of three dies, is removed, and is added again at once",
    nodes: 3,
    steps: [...DEAD_AND_REMOVED, "wait 30", "boot-host 3", "add 3", "wait 15", "start 3", CALM],
    story: [down("node3"), ALL_BACK],
    lastBody: /^node3 was away( and was reset)?\.$/,
  },
  {
    name: "replaced",
    what: "node3 of three dies and is removed, and the machine node3b takes its ID",
    nodes: 3,
    steps: [...DEAD_AND_REMOVED, "wait 30", "replace 3", "wait 10", "add 3", "wait 15", "start 3", CALM],
    story: [down("node3"), normal("node3 was removed")],
    lastBody: /^node3 was away and left the configuration\.$/,
  },
  {
    name: "pair",
    what: "node3 of three dies and is removed, which sets two_node, and later node2 loses power",
    nodes: 3,
    steps: [...DEAD_AND_REMOVED, "wait 300", "off 2", "wait 60", "boot 2", CALM],
    story: [down("node3"), normal("node3 was removed"), down("node2"), ALL_BACK],
    lastBody: /^node2 was away for 5\d s and was reset\.$/,
  },
  {
    name: "cut-pair",
    what: "a pair with two_node is cut, node2 is removed and added again, and then node1 loses power",
    nodes: 2,
    mode: "two_node",
    steps: [
      ...["cut 2", "wait 20", "remove 2", "wait 300", "heal 2", "add 2", "wait 15", "start 2", "wait 60"],
      ...["off 1", "wait 60", "boot 1", CALM],
    ],
    story: [`${down("node[12]")}{2}`, normal("node2 was removed"), down("node1"), ALL_BACK],
    lastBody: /^node1 was away for 5\d s and was reset\.$/,
  },
];

export const nodeLists = {
  name: "node-lists",
  what: "Clusters whose node list changes",
  rows: rows.map((row): MessageIncident => ({
    ...row,
    variant: "plain",
    story: new RegExp(`^${row.story.join("")}$`),
  })),
};
