// Histories in which it is easy to say something false, and which a short random run may not contain.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { History } from "../../robustness/histories/history.ts";
import { historyOf, type Row } from "../../robustness/histories/rows.ts";
import { judgeMessages } from "./judge.ts";
import { isAllClear } from "./reading.ts";
import { playMessages, type Route } from "./simulation.ts";

interface Example {
  readonly history: History;
  readonly route?: Route;
  /** One of the messages has to say this. The judge checks all others. */
  readonly says: RegExp;
}

const examples: Readonly<Record<string, Example>> = {
  "a loss of quorum does not wait for the retry of a rejected message about stuck membership": {
    history: historyOf(2, ["answers 404", [1], 5, 123], ["hang in sync", [2], 10, 300], ["cut", [1], 119, 400]),
    says: /node1 has lost quorum/,
  },
  "an incident is not called over while a node is still missing": {
    history: historyOf(3, ["power off", [2, 3], 80, 200], ["power off", [1], 110, 1_000]),
    says: /Still missing: node1\.\nRun/,
  },
  "another all-clear follows when a stopped node that was still missing is back": {
    history: historyOf(5, ["cut", [3], 100, 115], ["shut down", [5], 130, 500]),
    says: /Still missing: node5\.\nprod: all 5 nodes are back\nnode5 was away for 6 min/,
  },
  "a stopped node that was still missing is reported once more if it stays away": {
    history: historyOf(5, ["cut", [3], 100, 115], ["shut down", [5], 130, 1_330]),
    says: /Still missing: node5\.\nprod: node5 has not come back\n[^]*are back\nnode5 was away for 20 min/,
  },
  "a freeze of corosync on all nodes is reported as no working corosync, not as stuck membership": {
    history: historyOf(3, ["freeze corosync", [1, 2, 3], 60, 480]),
    says: /^node1, node2 and node3 had no working corosync for 7 min\.$/m,
  },
  "the reported duration of a second hang counts from its start, not from its page": {
    history: historyOf(3, ["freeze corosync", [1, 2, 3], 60, 660], ["freeze corosync", [1, 2, 3], 690, 1_290]),
    says: /2 times \(20 min in all\)/,
  },
  "the wait for quorum after repeated crashes does not count as time without a working corosync": {
    history: historyOf(
      2,
      ["kill corosync", [1, 2], 20, 40],
      ["kill corosync", [1, 2], 60, 80],
      ["kill corosync", [1], 100, 130],
      ["kill corosync", [2], 100, 190],
    ),
    says: /^node1 .*had no working corosync\.$/m,
  },
  "a node that is cut off and then stopped is reported as having had no quorum": {
    history: historyOf(3, ["cut", [3], 60, 400], ["stop corosync", [3], 200, 500]),
    route: "nowhere",
    says: /^node3 had no quorum\.$/m,
  },
  "an all-clear does not say that all nodes were down at once, because a stopped node may have returned cut off": {
    history: historyOf(2, ["stop corosync", [2], 60, 80], ["cut", [2], 70, 170], ["shut down", [1], 110, 140]),
    route: "management network",
    says: /^Each node was down after a clean stop\.$/m,
  },
  "a node's absence is reported without a duration if no exporter saw it begin": {
    history: historyOf(3, ["stop exporter", [1, 2], 30, 400], ["shut down", [3], 60, 1_300]),
    says: /^node3 was away\.$/m,
  },
  "a corosync that resumes after a freeze does not shorten the reported absence of a node that failed meanwhile": {
    history: historyOf(
      3,
      ["stop exporter", [1, 2, 3], 45, 69],
      ["freeze corosync", [1], 57, 151],
      ["power off", [2], 87, 987],
    ),
    route: "management network",
    says: /node2 was .*reset/,
  },
  "a message does not say how a node left if the sender's corosync was stopped at that time": {
    history: {
      ...historyOf(2, ["unplug", [1], 140, 248], ["stop corosync", [1], 268, 1_504], ["cut", [1, 2], 828, 2_000]),
      mode: "qdevice lms",
    },
    route: "nowhere",
    says: /node2 is down or cut off\nThe cluster has quorum/,
  },
  "setting the clock ahead while the exporters are down does not lengthen a node's reported absence": {
    history: historyOf(
      3,
      ["shut down", [3], 60, 1_300],
      ["stop exporter", [1, 2], 300, 400],
      ["clock ahead", [1, 2], 350, 1_200],
    ),
    says: /node3 has not come back\nThe cluster has quorum/,
  },
  "a short return of a node that no receiver was there to see does not count as absence": {
    history: historyOf(
      3,
      ["broken file", [1, 2], 30, 900],
      ["stop corosync", [3], 60, 700],
      ["stop corosync", [3], 718, 1_500],
    ),
    says: /node3 has not come back\nThe cluster has quorum/,
  },
  "a node's reported absence ends at its return, even if another node is cut off and does not see that": {
    history: historyOf(5, ["power off", [5], 60, 300], ["cut", [1], 200, 400]),
    says: /node5 was away for 4 min/,
  },
  "a node that joins a sync with all votes reports stuck membership, and no loss of quorum": {
    history: historyOf(3, ["shut down", [1], 60, 150], ["hang in sync", [1], 70, 220]),
    says: /membership is stuck/,
  },
  "nodes that are cut off during a long sync are not called stopped": {
    history: historyOf(3, ["hang in sync", [1], 60, 300], ["cut", [1], 120, 400]),
    says: /It cannot reach node2 and node3/,
  },
  "an exporter that connects while the token is lost does not call the missing nodes stopped": {
    history: historyOf(
      3,
      ["cut", [1], 132, 158],
      ["freeze corosync", [1], 138, 229],
      ["broken file", [1], 178, 190],
      ["cut", [1], 228, 254],
    ),
    route: "nowhere",
    says: /It cannot reach node2 and node3/,
  },
  "stuck membership counts twice across a pause in which the members settle, but not across a shorter one": {
    history: historyOf(
      2,
      ["hang in sync", [1], 2, 26],
      ["hang in sync", [1], 40, 64],
      ["hang in sync", [1], 65, 89],
      ["hang in sync", [1], 90, 114],
    ),
    says: /was stuck 2 times/,
  },
  "stuck membership gets no duration, which would include the restarts that kept the members from settling": {
    history: historyOf(
      2,
      ["hang in sync", [1], 1, 25],
      ["stop corosync", [1], 36, 37],
      ["hang in sync", [1], 46, 47],
      ["stop corosync", [1], 47, 48],
    ),
    says: /^Cluster membership was stuck\.$/m,
  },
  "stuck membership that ended just before corosync hung is not reported again when corosync resumes": {
    history: {
      ...historyOf(2, ["hang in sync", [1], 10, 60], ["freeze corosync", [1], 65, 900]),
      mode: "two_node",
    },
    says: /^(?![^]*no working corosync[^]*is stuck)[^]*both nodes are back/,
  },
  "a message that waits for its repetition does not hold up one about another node": {
    history: historyOf(5, ["hangs", [1], 89, 1_900], ["shut down", [1], 119, 5_000], ["power off", [2], 3_000, 3_600]),
    says: /^prod: node2 is down or cut off/,
  },
  "the attempts at an all-clear start anew on all nodes after another failure, so that each learns of its delivery": {
    history: {
      ...historyOf(
        2,
        ["swallows", [1], 51, 765],
        ["unplug", [1, 2], 68, 183],
        ["unplug", [1, 2], 314, 429],
        ["cut", [1], 7_366, 8_214],
      ),
      mode: "two_node",
    },
    says: /^node1 and node2 were away for 14 min\.$/m,
  },
  "a page is in time if the node to which it gave way stops, and a third exporter does not answer": {
    history: historyOf(3, ["shut down", [2], 33, 1_400], ["cut", [1], 35, 42], ["shut down", [1], 42, 492]),
    route: "management network",
    says: /node3 has lost quorum/,
  },
  "a page is in time if the node to which it gave way is shut down at once, and all other exporters are off": {
    history: historyOf(5, ["power off", [2, 3, 4], 29, 324], ["shut down", [1], 36, 38]),
    says: /node5 have lost quorum/,
  },
  "a shutdown that is mistaken for a reset pages if corosync has run since only while the exporter was down": {
    history: historyOf(
      3,
      ["kill exporter", [3], 10, 172],
      ["shut down", [3], 94, 125],
      ["stop corosync", [3], 170, 387],
    ),
    route: "nowhere",
    says: /node3 was reset, and corosync is not running there/,
  },
  "after a shutdown that is mistaken for a reset, each stopped node that was called missing gets its all-clear": {
    history: historyOf(
      5,
      ["kill exporter", [2], 49, 136],
      ["shut down", [2], 55, 62],
      ["shut down", [5], 64, 331],
      ["shut down", [4], 208, 720],
    ),
    says: /Still missing: node4, node5\.[^]*Still missing: node4\.\nprod: all 5 nodes are back/,
  },
  "two planned absences with an unseen return between them can end with a late all-clear": {
    history: {
      ...historyOf(2, ["shut down", [1], 50, 57], ["kill exporter", [1, 2], 56, 606], ["stop corosync", [1], 92, 679]),
      mode: "two_node",
    },
    route: "nowhere",
    says: /^prod: node1 was away and is back/,
  },
  "an absence counts from when corosync drops the node, even if a hang has put that off": {
    history: historyOf(3, ["freeze corosync", [1], 60, 64], ["power off", [3], 61, 130]),
    route: "nowhere",
    says: /node3 was away for 60 s/,
  },
  "a node that is stuck in its first sync neither claims quorum, nor pages again when it has joined": {
    history: historyOf(
      3,
      ["shut down", [1], 60, 150],
      ["hang in sync", [1], 70, 400],
      ["stop exporter", [1], 140, 155],
      ["cut", [1], 157, 400],
    ),
    route: "nowhere",
    says: /^prod: node1 has lost quorum(?![^]*(reports quorum|is stuck))/,
  },
  "with two_node, no all-clear is sent until the split has ended": {
    history: { ...historyOf(2, ["power off", [1, 2], 60, 90], ["cut", [1], 130, 600]), mode: "two_node" },
    says: /both nodes are back/,
  },
  "with two_node, a split that lasts is urgent, names the sides, and is in the all-clear": {
    history: { ...historyOf(2, ["cut", [1], 60, 1_500]), mode: "two_node" },
    route: "management network",
    says: /has a split brain\n.*: node1 \/ node2\.\nDo not reconnect[^]*both nodes are back\n[^]*had a split brain/,
  },
  "with two_node, a split that fencing ends is not urgent": {
    history: { ...historyOf(2, ["cut", [1], 60, 400], ["power off", [1], 100, 400]), mode: "two_node" },
    route: "management network",
    says: /^(?![^]*a split brain)[^]*both nodes are back/,
  },
  "a split brain is not over when the exporter of the other side stops answering": {
    history: { ...historyOf(2, ["cut", [1], 60, 1_500], ["stop exporter", [1], 300, 1_400]), mode: "two_node" },
    route: "management network",
    says: /^The cluster had a split brain\.$/m,
  },
  "with two_node, two short cuts do not add up to an urgent message, and the all-clear tells of the split brain": {
    history: { ...historyOf(2, ["cut", [1], 60, 110], ["cut", [1], 115, 165]), mode: "two_node" },
    route: "management network",
    says: /^(?![^]*has a split brain)[^]*both nodes are back[^]*had a split brain/,
  },
  "with two_node, a split brain of which the receiver never heard does not hold back the message about the next cut": {
    history: {
      ...historyOf(2, ["answers 401", [1], 50, 180], ["cut", [1], 60, 170], ["cut", [1], 190, 230]),
      mode: "two_node",
    },
    route: "management network",
    says: /^prod: node\d is down or cut off\n[^]*had a split brain/,
  },
  "a node that returns while the all-clear that misses it is still unanswered gets no duration": {
    history: historyOf(3, ["cut", [1, 2, 3], 1, 17], ["swallows", [1], 61, 166], ["shut down", [1], 80, 156]),
    route: "management network",
    says: /Still missing: node1[^]*node1 was away\./,
  },
  "with two_node, a fenced node that cannot ask the survivor does not say that the survivor was away": {
    history: { ...historyOf(2, ["cut", [2], 60, 200], ["power off", [2], 90, 200]), mode: "two_node" },
    route: "nowhere",
    says: /^(?![^]*node1 was away)[^]*node2 was reset/,
  },
  "nodes that were reset and not started are one urgent message, however slowly they boot": {
    history: historyOf(
      5,
      ["power off", [1, 2], 60, 100],
      ["power off", [3], 60, 130],
      ["power off", [4, 5], 60, 160],
      ["stop corosync", [1, 2, 3, 4, 5], 70, 900],
    ),
    says: /^prod: all 5 nodes have no working corosync\n.*\n.*\nprod: all 5 nodes are back/,
  },
  "nodes that were reset and not started are urgent after a restart of their exporters too": {
    history: historyOf(
      2,
      ["power off", [1, 2], 60, 100],
      ["stop corosync", [1, 2], 70, 900],
      ["stop exporter", [1, 2], 130, 135],
    ),
    says: /^prod: both nodes have no working corosync/,
  },
  "nodes that were reset after a crash of corosync, and not started, are urgent": {
    history: historyOf(
      2,
      ["kill corosync", [1, 2], 40, 70],
      ["power off", [1, 2], 60, 100],
      ["stop corosync", [1, 2], 70, 900],
    ),
    says: /^prod: both nodes have no working corosync/,
  },
  "the reset of hosts whose corosync had been stopped is not urgent": {
    history: historyOf(2, ["stop corosync", [1, 2], 30, 900], ["power off", [1, 2], 60, 100]),
    says: /^prod: both nodes were reset and are back/,
  },
  "hosts that were rebooted cleanly, and have not started corosync, are silent": {
    history: historyOf(2, ["shut down", [1, 2], 60, 100], ["stop corosync", [1, 2], 70, 900]),
    says: /^(?![^]*no working corosync)/,
  },
  "if the quorum device moves to a cut-off node and back, its urgent message stays open until it has rejoined for good":
    {
      history: {
        ...historyOf(3, ["cut", [1, 2], 15, 1_091], ["stop corosync", [1], 33, 455], ["cut", [1, 2], 1_145, 2_221]),
        mode: "qdevice lms",
      },
      says: /node2 is back\n[^]*node2 has lost quorum\n.*\n.*\n(?:Run .*\n)?prod: all 3 nodes are back/,
    },
  "the title of a late all-clear names all nodes that were away, whether they vanished or were stopped": {
    history: historyOf(5, ["refuses", [1], 5, 1_000], ["shut down", [4], 10, 800], ["power off", [5], 100, 800]),
    says: /^prod: node4 and node5 were away and are back/m,
  },
  "an exporter that starts while a node is back for a moment counts its next absence anew": {
    history: historyOf(
      3,
      ["stop corosync", [1], 1, 301],
      ["stop exporter", [1, 2], 2, 346],
      ["stop corosync", [1], 346, 646],
    ),
    says: /^(?![^]*not come back)/,
  },
};

for (const [title, { history, route = "ring", says }] of Object.entries(examples)) {
  test(title, async () => {
    const played = await playMessages(history, route);
    assert.deepEqual(judgeMessages(played), []);
    const texts = played.messages.flatMap((each) => [each.title, each.body]);
    assert.match(texts.join("\n"), says);
  });
}

test("an all-clear that gets no answer is sent six times in all, however many nodes had lost quorum", async () => {
  const history = historyOf(5, ["cut", [1, 2, 3, 4, 5], 10, 110], ["swallows", [1], 70, 10_000]);
  const played = await playMessages(history, "ring");
  assert.deepEqual(judgeMessages(played), []);
  assert.equal(played.messages.filter(isAllClear).length, 6);
});

for (const failure of ["power off", "cut"] as const) {
  test(`a ${failure} just after an all-clear counts once, although not all nodes had learned of that all-clear`, async () => {
    const allClearsOf = async (...rows: readonly Row[]) => {
      const played = await playMessages(historyOf(5, ["cut", [5], 10, 60], ...rows), "ring", [20, 39, 122, 130, 170]);
      assert.deepEqual(judgeMessages(played), []);
      return played.messages.filter(isAllClear);
    };
    const [first = assert.fail()] = await allClearsOf();
    const seconds = Math.ceil(first.ms / 1_000);
    const [, second = assert.fail()] = await allClearsOf([failure, [5], seconds, seconds + 60]);
    assert.match(second.body, /^node5 was away for 5\d s/);
  });
}
