// The last message of an incident is a true all-clear, also if nodes were stopped or set up again on the way.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Mode } from "../../robustness/histories/history.ts";
import { PAGES_WITHIN_MS } from "../../robustness/histories/judge.ts";
import { historyOfSteps } from "../../robustness/histories/steps.ts";
import { judgeMessages } from "./judge.ts";
import { playMessages } from "./simulation.ts";

interface Incident {
  readonly what: string;
  readonly nodes: number;
  readonly mode?: Mode;
  readonly steps: readonly string[];
  /** All all-clears in their order, each as "TITLE | BODY", and with "N s" for each duration. */
  readonly allClears: readonly string[];
}

/** The node reaches no receiver, so the phone does not hear from it that it has lost quorum. */
function cutAndRebooted(node: string): readonly string[] {
  return [`unplug ${node}`, "wait 60", `shutdown ${node}`, "wait 20", `boot ${node}`];
}

/** As with `pcs cluster destroy`. It lasts long enough for the nodes to know that they have left. */
function destroyed(nodes: string): readonly string[] {
  return [`stop ${nodes}`, `delete-conf ${nodes}`, "wait 300", `restore-conf ${nodes}`];
}

const stops: readonly Incident[] = [
  ...[1, 3].map((id) => ({
    what: `node${id} of three is cut off, and then rebooted`,
    nodes: 3,
    steps: cutAndRebooted(`${id}`),
    allClears: [`all 3 nodes are back | node${id} was away for N s.`],
  })),
  {
    what: "node2 of a pair with a quorum device is cut off, and then rebooted",
    nodes: 2,
    mode: "qdevice ffsplit",
    steps: cutAndRebooted("2"),
    allClears: ["both nodes are back | node2 was away for N s."],
  },
  {
    what: "node4 and node5 are cut off together, and node4 sees the corosync of node5 stop",
    nodes: 5,
    steps: ["split 4 5", "wait 60", "stop 5", "wait 20", "heal 4 5", "start 5"],
    allClears: ["all 5 nodes are back | node4 and node5 were away for N s."],
  },
  {
    what: "node4 and node5 are cut off together, and node5 is shut down and stays off",
    nodes: 5,
    steps: ["split 4 5", "wait 60", "shutdown 5", "wait 20", "heal 4", "wait 300", "boot 5"],
    allClears: [
      "node4 is back | node4 was away for N s. Still missing: node5.",
      "all 5 nodes are back | node5 was away for 6 min.",
    ],
  },
  {
    what: "the switch dies, and all nodes are rebooted",
    nodes: 3,
    steps: ["cut 1 2 3", "wait 60", "shutdown 1 2 3", "wait 20", "boot 1 2 3"],
    allClears: ["all 3 nodes are back | node1, node2 and node3 had no quorum."],
  },
  {
    what: "node3 is dead, the stop of node2 costs node1 its quorum, and node1 is rebooted",
    nodes: 3,
    steps: ["off 3", "wait 60", "shutdown 2", "wait 60", "shutdown 1", "wait 20", "boot 1 2 3"],
    allClears: ["all 3 nodes are back | node2 was stopped cleanly. node1 had no quorum. node3 was away and was reset."],
  },
];

const rebuilds: readonly Incident[] = [
  ...(["two_node", "qdevice ffsplit"] as const).flatMap((mode) =>
    [1, 2].map((id) => ({
      what: `node${id} of a pair with ${mode} dies, and the pair is set up again`,
      nodes: 2,
      mode,
      steps: [`off ${id}`, "wait 60", ...destroyed(`${3 - id}`), "boot 1 2"],
      allClears: [`both nodes are back | node${id} was away and was reset.`],
    })),
  ),
  {
    what: "node1 of three dies, and the cluster is set up again",
    nodes: 3,
    steps: ["off 1", "wait 60", ...destroyed("2 3"), "boot 1 2 3"],
    allClears: ["all 3 nodes are back | node1 was away and was reset."],
  },
  {
    what: "the quorum device stops voting, and the pair is set up again",
    nodes: 2,
    mode: "qdevice ffsplit",
    steps: ["kill qnetd", "wait 700", ...destroyed("1 2"), "start qnetd", "start 1 2"],
    allClears: ["the quorum device votes again | The quorum device did not vote."],
  },
  {
    what: "node3 of three dies, node1 loses quorum, the cluster is set up again, and node3 starts late",
    nodes: 3,
    steps: ["off 3", "wait 60", "stop 2", "wait 10", ...destroyed("1 2"), "start 1 2", "wait 200", "boot 3"],
    allClears: [
      "node1 is back | node1 had no quorum. Still missing: node3.",
      "all 3 nodes are back | node3 was away and was reset.",
    ],
  },
  {
    what: "a pair with two_node is cut, and node2 is added again after the all-clear for its removal",
    nodes: 2,
    mode: "two_node",
    steps: ["cut 2", "wait 20", "remove 2", "wait 300", "heal 2", "add 2", "wait 15", "start 2"],
    allClears: ["node2 was removed | node2 was away for N s and left the configuration."],
  },
];

for (const [promise, incidents] of [
  ["an all-clear does not name the clean stop of a node that had already lost quorum", stops],
  ["what was announced before a node left gets one all-clear, without a count or time from before", rebuilds],
] as const) {
  for (const { what, nodes, mode = "majority", steps, allClears } of incidents) {
    test(`${promise}: ${what}`, async () => {
      const played = await playMessages(
        { ...historyOfSteps(nodes, ["wait 30", ...steps]), mode },
        "management network",
      );
      // Each history ends with one more cut, which is not part of the incident.
      const texts = played.messages
        .filter(({ ms }) => ms < played.recording.endMs - PAGES_WITHIN_MS)
        .map(({ title, body }) => `${title.replace("prod: ", "")} | ${body.replaceAll("\n", " ")}`)
        .map((text) => text.replaceAll(/\d+ s\b/g, "N s"));
      assert.deepEqual(
        texts.filter((text) => /^[^|]*( back|again|removed) \|/.test(text)),
        allClears,
      );
      assert.equal(texts.at(-1), allClears.at(-1));
      assert.deepEqual(judgeMessages(played), []);
    });
  }
}
