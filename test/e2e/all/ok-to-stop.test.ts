// corosync is the judge. Compares every node's view of every node with corosync-quorumtool, reads the margin and asks
// `ok-to-stop`. Then it stops the nodes of a real cluster whatever the answer was, and compares. Prints a table.
// @needs lab prometheus
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { describe, test } from "node:test";
import { type Cluster, type ClusterNode, type ClusterOptions, startCluster } from "../../../lab/cluster.ts";
import { type Exporter, startExporters, untilJournalIsRead } from "../../../lab/exporter.ts";
import { runCommand } from "../../../lab/launcher.ts";
import { until } from "../../../lab/until.ts";
import type { StatusDocument } from "../../../src/api/status.ts";
import { assertExample } from "../../helpers/example.ts";

interface Lab {
  readonly cluster: Cluster;
  readonly exporters: readonly Exporter[];
}

/** What is asked, the answer, and the node to ask if not the first; or what happens to the cluster in between. */
type Step = readonly [asked: string, answer: "YES" | "NO" | "UNKNOWN", on?: number] | ((lab: Lab) => Promise<unknown>);

type Mode = readonly [name: string, ClusterOptions, ...Step[]];

const lastMan = { last_man_standing: 1, last_man_standing_window: 2000, wait_for_all: 1 };

const BUSY = "node3 is leaving";

const modes: readonly Mode[] = [
  [
    "five nodes",
    { nodes: 5 },
    async ({ cluster }) => {
      const node = cluster.node(1);
      assertExample("ok-to-stop", await ask(node, "", false), await ask(node, "node3 node4 node5", false));
    },
    tolerates(2),
    ["node5", "YES"],
    // It is off already.
    ["node5", "YES"],
    ["node4", "YES"],
    ["node3", "NO"],
    ["node2", "NO"],
  ],
  ["two nodes", { nodes: 2 }, ["node2", "NO"]],
  ["two_node", { nodes: 2, quorum: { two_node: 1 } }, tolerates(1), ["node2", "YES"], ["node1", "NO"]],
  [
    "two_node, node1 cut off and booted",
    { nodes: 2, quorum: { two_node: 1 } },
    // It waits for node2, which still has quorum.
    async ({ cluster }) => {
      const node = cluster.node(1);
      await node.cut();
      await node.corosync.stop();
      await node.corosync.start();
    },
    ["node1", "UNKNOWN"],
  ],
  [
    "wait_for_all",
    { nodes: 3, quorum: { wait_for_all: 1 } },
    ["node3", "YES"],
    ["node2", "NO"],
    // Both are up again, and still have no quorum.
    ({ cluster }) => cluster.node(2).corosync.start(),
    ["node2", "NO"],
  ],
  [
    "last_man_standing",
    { nodes: 4, quorum: lastMan },
    ["node4", "YES"],
    needsVotes(2),
    ["node3", "YES"],
    // Before that, the end of the window could give node1 quorum again.
    expectsVotes(2),
    ["node2", "NO"],
  ],
  ["last_man_standing, two at once", { nodes: 4, quorum: lastMan }, ["node3 node4", "NO"]],
  [
    "last_man_standing, auto_tie_breaker",
    { nodes: 4, quorum: { ...lastMan, auto_tie_breaker: 1 } },
    ["node3 node4", "YES"],
    needsVotes(2),
    ["node2", "YES"],
  ],
  ["auto_tie_breaker", { nodes: 4, quorum: { auto_tie_breaker: 1 } }, ["node1 node2", "NO"]],
  [
    "auto_tie_breaker_node: 3 2",
    { nodes: 4, quorum: { auto_tie_breaker: 1, auto_tie_breaker_node: "3 2" } },
    ["node1 node4", "YES"],
    ["node3", "NO"],
  ],
  [
    "auto_tie_breaker_node changed by a reload",
    { nodes: 2, quorum: { auto_tie_breaker: 1, auto_tie_breaker_node: 2 } },
    async ({ cluster, exporters }) => {
      for (const node of cluster.nodes)
        await node.run("sed -i 's/breaker_node: 2/breaker_node: 1/' /etc/corosync/corosync.conf");
      await cluster.node(1).run("corosync-cfgtool -R");
      await until("cmap has the new list", async () => {
        const { config } = await statusOf(exporters[0]);
        return config?.quorum["quorum.auto_tie_breaker_node"] === "1";
      });
    },
    ["node2", "UNKNOWN"],
  ],
  [
    "lms, wait_for_all, qnetd dead",
    { nodes: 2, qdevice: "lms", quorum: { wait_for_all: 1 } },
    ({ cluster }) => cluster.qnetd.kill(),
    ["node2", "UNKNOWN"],
  ],
  [
    "udpu, node3 cut off but reachable",
    { nodes: 3, resolveNames: true, totem: { transport: "udpu" } },
    cutOff(3),
    ["node3", "YES", 3],
  ],
  ["allow_downscale", { nodes: 4, quorum: { allow_downscale: 1 } }, ["node4", "YES"], ["node3", "NO"]],
  ["ffsplit", { nodes: 2, qdevice: "ffsplit" }, tolerates(1), ["node2", "YES"], ["node1", "NO"]],
  ["ffsplit, node4 cut off", { nodes: 4, qdevice: "ffsplit" }, cutOff(4), ["node3", "YES"], ["node2", "NO"]],
  [
    "ffsplit, qnetd dead",
    { nodes: 2, qdevice: "ffsplit" },
    async ({ cluster }) => {
      await cluster.qnetd.kill();
      await until("no vote of the quorum device", async () => {
        return (await cluster.node(1).quorumtool()).totalVotes === 2;
      });
    },
    ["node2", "NO"],
  ],
  [
    "ffsplit, node1 has just booted",
    { nodes: 2, qdevice: "ffsplit" },
    // corosync runs, but corosync-qdevice does not yet.
    async ({ cluster, exporters }) => {
      const node = cluster.node(1);
      await node.powerOff();
      await node.reset();
      await node.heal();
      await node.corosync.start();
      await exporters[0]?.service.start();
      await until("both see each other", async () => {
        const all = await Promise.all(cluster.nodes.map((n) => n.quorumtool()));
        return all.every(({ members }) => members.length === 2);
      });
    },
    ["node2", "NO"],
  ],
  [
    "ffsplit, expected votes set by hand",
    { nodes: 4, qdevice: "ffsplit" },
    ["node3 node4", "YES"],
    ({ cluster }) => cluster.node(1).run("corosync-quorumtool -e 3"),
    needsVotes(2),
    // The quorum device does not vote for one node of four.
    ["node2", "NO"],
  ],
  [
    "lms",
    { nodes: 3, qdevice: "lms" },
    ["node3", "YES"],
    ({ exporters }) =>
      until("node3 is known to be stopped", async () => (await statusOf(exporters[0])).quorum?.nodes[2]?.stopped),
    tolerates(1),
    ["node2", "YES"],
    async ({ cluster }) => {
      const { stdout } = await runCommand(cluster.node(1), ["why"]);
      assert.doesNotMatch(stdout, /lost quorum|device/);
    },
  ],
  // node3 runs, and could get the vote.
  ["lms, node3 cut off", { nodes: 3, qdevice: "lms" }, cutOff(3), ["node2", "UNKNOWN"]],
  [
    "ffsplit, corosync-qdevice dead on node1",
    { nodes: 2, qdevice: "ffsplit" },
    endsQdevice("stop", 1),
    tolerates(0),
    ({ cluster }) => cluster.node(1).qdevice.start(),
    ({ cluster }) => cluster.untilComplete(),
    tolerates(1),
    endsQdevice("kill", 1),
    tolerates(0),
    ["node2", "NO"],
  ],
  [
    "ffsplit, corosync-qdevice dead on the node that stops",
    { nodes: 2, qdevice: "ffsplit" },
    endsQdevice("kill", 1),
    ["node1", "YES"],
  ],
  [
    "ffsplit, corosync-qdevice dead on one of four",
    { nodes: 4, qdevice: "ffsplit" },
    tolerates(2),
    endsQdevice("kill", 3),
    tolerates(1),
    ["node1", "YES"],
    ["node2", "NO"],
  ],
  [
    "lms, corosync-qdevice dead on node1",
    { nodes: 3, qdevice: "lms" },
    tolerates(2),
    endsQdevice("kill", 1),
    tolerates(0),
    ["node3", "NO"],
  ],
  [
    "lms, corosync-qdevice dead on all",
    { nodes: 3, qdevice: "lms" },
    endsQdevice("kill", 1, 2, 3),
    tolerates(0),
    ["node3", "NO"],
  ],
  ["lms, two at once", { nodes: 3, qdevice: "lms" }, ["node2 node3", "YES"]],
  ["lms, node4 cut off", { nodes: 4, qdevice: "lms" }, cutOff(4), ["node3", "YES"]],
  [
    BUSY,
    { nodes: 3, qdevice: "ffsplit", start: false },
    // corosync waits for its quorum device before it completes the membership change.
    async ({ cluster, exporters }) => {
      for (const { configFile } of cluster.nodes) {
        const conf = await readFile(configFile, "utf8");
        await writeFile(configFile, conf.replace(/(?<key>timeout: )\d+/g, "$<key>30000"));
      }
      await Promise.all(cluster.nodes.map((node) => node.boot()));
      await cluster.untilComplete();
      const qdevice = "/run/corosync-qdevice/corosync-qdevice.pid";
      await cluster.node(1).run(`kill -STOP $(cat ${qdevice})`);
      await cluster.node(3).corosync.stop();
      await until("a sync", async () => {
        return (await statusOf(exporters[0])).quorum?.syncInProgress;
      });
    },
    ["node2", "UNKNOWN"],
  ],
  ["votes 3, 1, 1", { nodes: 3, votes: [3, 1, 1] }, tolerates(0), ["node2", "YES"], ["node1", "NO"]],
  [
    "votes 1, 1, 1, 0",
    { nodes: 4, votes: [1, 1, 1, 0] },
    tolerates(1),
    ["node4", "YES"],
    ["node3", "YES"],
    ["node2", "NO"],
  ],
  [
    "expected votes set by hand",
    { nodes: 5 },
    ["node4 node5", "YES"],
    ({ cluster }) => cluster.node(1).run("corosync-quorumtool -e 3"),
    needsVotes(2),
    ["node3", "YES"],
  ],
  [
    "expected votes 4, 4, 3",
    { nodes: 3 },
    async ({ cluster }) => {
      for (const { configFile } of cluster.nodes.slice(0, 2)) {
        const conf = await readFile(configFile, "utf8");
        const node4 = "node {\n nodeid: 4\n name: node4\n ring0_addr: 10.0.0.4\n}";
        await writeFile(configFile, conf.replace("nodelist {", `$&\n${node4}`));
      }
      await cluster.node(3).run("corosync-cfgtool -R");
    },
    needsVotes(3),
    ["node1", "NO"],
  ],
  [
    "node3 cut off, asked there",
    { nodes: 3 },
    cutOff(3),
    // It cannot know whether the others have quorum.
    ["node3", "UNKNOWN", 3],
  ],
  [
    "the exporter of node2 is stopped",
    { nodes: 3 },
    async ({ exporters }) => exporters[1]?.service.stop(),
    // node2 might have failed just now.
    ["node3", "UNKNOWN"],
  ],
];

function tolerates(failures: number): Step {
  return async (lab) => assert.deepEqual(await margins(lab), [failures]);
}

function endsQdevice(how: "stop" | "kill", ...numbers: readonly number[]): Step {
  return async ({ cluster }) => {
    await Promise.all(numbers.map((number) => cluster.node(number).qdevice[how]()));
    for (const node of cluster.nodes) {
      await until(`${node.name} sees that the votes are gone`, async () => {
        const { members } = await node.quorumtool();
        return members.every(({ nodeId, qdevice }) => isVoting(qdevice) !== numbers.includes(nodeId));
      });
    }
  };
}

/** @param flags as corosync-quorumtool prints them, such as "A,V,NMW" */
function isVoting(flags = ""): boolean {
  return flags.split(",").includes("V");
}

/** The different values of the metric on the nodes that have quorum and settled votes. */
async function margins({ cluster, exporters }: Lab): Promise<readonly number[]> {
  const values = new Set<number>();
  for (const [index, exporter] of exporters.entries()) {
    if (exporter.service.pid === undefined || !isOn(cluster.node(index + 1))) continue;
    const { quorum } = await statusOf(exporter);
    if (!quorum?.quorate || quorum.syncInProgress) continue;
    values.add(Number((await exporter.scrape()).value("votequorum_node_failures_tolerated")));
  }
  return [...values];
}

function needsVotes(votes: number): Step {
  return ({ cluster }) =>
    until(`${votes} votes are needed`, async () => {
      const all = await Promise.all(cluster.nodes.filter(isOn).map((node) => node.quorumtool()));
      return all.every(({ quorum }) => quorum === votes);
    });
}

function expectsVotes(votes: number): Step {
  return ({ cluster }) =>
    until(`${votes} votes are expected`, async () => {
      const { expectedVotes } = await cluster.node(1).quorumtool();
      return expectedVotes === votes;
    });
}

function cutOff(number: number): Step {
  return async ({ cluster }) => {
    await cluster.node(number).cut();
    for (const node of cluster.nodes) {
      const isAlone = node === cluster.node(number);
      await until(`${node.name} notices`, async () => {
        const { members } = await node.quorumtool();
        return members.length === (isAlone ? 1 : cluster.nodes.length - 1);
      });
    }
  };
}

describe(
  "the tolerated failures and the answer of ok-to-stop match what corosync does when the nodes stop",
  { concurrency: 2 },
  () => {
    for (const [mode, options, ...steps] of modes) {
      test(mode, async (t) => {
        await using cluster = await startCluster(options);
        const lab = { cluster, exporters: await startExporters(cluster) };
        await settle(lab);
        for (const node of options.start === false ? [] : cluster.nodes) {
          assert.ok(isOn(node), `corosync has exited: ${node.corosync.stderr}`);
        }
        for (const step of steps) {
          if (typeof step === "function") {
            await step(lab);
            if (mode !== BUSY) await settle(lab);
            continue;
          }
          const [asked, expected, on] = step;
          const running = cluster.nodes.filter(isOn);
          const node = on === undefined ? running[0] : cluster.node(on);
          assert.ok(node);
          const answer = await ask(node, asked, mode === BUSY);
          const margin = Math.max(0, ...(await margins(lab)));
          const isKept = await stop(lab, asked.split(" "));
          const happened = isKept ? "quorum kept" : "no quorum";
          const up = running.map(({ name }) => name.slice(-1)).join("");
          t.diagnostic([mode, up, margin, asked, answer, happened].join(" | "));
          if (asked.split(" ").length <= margin) assert.ok(isKept, `the margin of ${margin} was too high`);
          const [word] = answer.split(":");
          assert.equal(word, expected);
          if (word !== "UNKNOWN") assert.equal(isKept, word === "YES");
        }
      });
    }
  },
);

test("there is no YES while corosync still counts a member whose ring cable is pulled", async () => {
  // The membership does not change before the test ends.
  const totem = { token: 3_000, consensus: 300_000 };
  await using cluster = await startCluster({ nodes: 3, resolveNames: true, totem });
  const exporters = await startExporters(cluster);
  await settle({ cluster, exporters });
  const node = cluster.node(1);
  assert.match(await ask(node, "", false), /^YES/);
  await cluster.node(3).cut();
  await until("the link is down", async () => {
    const { links } = await statusOf(exporters[0]);
    return links.some(({ connected }) => !connected);
  });
  assert.match(await ask(node, "", true), /^UNKNOWN: all links from node1 to node3 are down/);
});

function isOn({ corosync }: ClusterNode): boolean {
  return corosync.pid !== undefined;
}

/** Asks again like a person, if a busy machine lost the token. */
async function ask(node: ClusterNode, asked: string, isBusy: boolean): Promise<string> {
  return until("an answer", async () => {
    const words = asked.match(/\S+/g) ?? [];
    const { stdout: answer } = await runCommand(node, ["ok-to-stop", ...words]);
    const isFinal = isBusy || !answer.includes("Ask again");
    return isFinal && answer.trim().replaceAll("\n", " ");
  });
}

async function statusOf(exporter: Exporter | undefined): Promise<StatusDocument> {
  assert.ok(exporter);
  const response = await exporter.get("/api/v1/status");
  return (await response.json()) as StatusDocument;
}

/** Resolves when the membership is stable, and each exporter knows that corosync is off, or what quorumtool prints. */
async function settle({ cluster, exporters }: Lab): Promise<void> {
  for (const [index, node] of cluster.nodes.entries()) {
    const exporter = exporters[index];
    if (exporter?.service.pid === undefined) continue;
    await until(`${node.name} settles`, async () => {
      if (!isOn(node)) return (await statusOf(exporter)).quorum === null;
      const known = await node.quorumtool();
      const { quorum, config } = await statusOf(exporter);
      const members = quorum?.nodes.filter(({ state }) => state === "member");
      const shown = [
        config !== null,
        quorum?.syncInProgress,
        quorum?.quorate,
        quorum?.totalVotes,
        // Without quorum, the exporter counts what wait_for_all needs.
        quorum?.quorate && quorum.quorumVotes,
        members?.map(({ nodeId, votes, qdeviceVoting = false }) => [nodeId, votes, qdeviceVoting]),
      ];
      const { quorate, totalVotes, quorum: needed } = known;
      const expected = [
        ...[quorate, totalVotes, quorate && needed],
        known.members
          .toSorted((a, b) => a.nodeId - b.nodeId)
          .map(({ nodeId, votes, qdevice }) => [nodeId, votes, isVoting(qdevice)]),
      ];
      assert.deepEqual(shown, [true, false, ...expected]);
      return true;
    });
  }
}

/** Stops corosync cleanly. Resolves with whether the others kept their quorum all the time. */
async function stop(lab: Lab, asked: readonly string[]): Promise<boolean> {
  const { cluster, exporters } = lab;
  const isAsked = ({ name }: { readonly name: string }) => asked.includes(name);
  const running = cluster.nodes.filter(isOn);
  const others: ClusterNode[] = [];
  for (const node of running.filter((each) => !isAsked(each))) {
    // A node that is cut off has no quorum to keep.
    if ((await node.quorumtool()).quorate) others.push(node);
  }
  const losses = async () => {
    const all = others.map(async (node) => {
      const exporter = exporters[cluster.nodes.indexOf(node)];
      if (exporter?.service.pid === undefined) return 0;
      const { value } = await untilJournalIsRead(exporter);
      return value("votequorum_quorum_changes_total", { to: "inquorate" });
    });
    return String(await Promise.all(all));
  };
  const before = await losses();
  await Promise.all(running.filter(isAsked).map(({ corosync }) => corosync.stop()));
  const isQuorate = others.map((node) =>
    until(`${node.name} without ${asked.join()}`, async () => {
      const { members, quorate } = await node.quorumtool();
      return !members.some(isAsked) && { quorate };
    }),
  );
  const states = await Promise.all(isQuorate);
  await settle(lab);
  return states.length > 0 && states.every(({ quorate }) => quorate) && before === (await losses());
}
