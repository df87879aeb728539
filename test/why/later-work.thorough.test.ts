// Later work on a cluster does not change what `why` says of an incident that is over.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { ended, type Lines, merged } from "../helpers/journals.ts";
import { type ExporterAnswer, readRecording, type Recording } from "../robustness/chains/recording.ts";
import { replayIncidents } from "../robustness/chains/replay.ts";

/** What the node `by` records while somebody works on `node`. */
type Work = (by: number, node: number, all: readonly number[]) => Lines;

const WORK_BEGINS_AFTER_MS = 600_000;

const about = (nodeId: number) => ({ nodeId, nodeName: `node${nodeId}` });

function restart(by: number, node: number, all: readonly number[]): Lines {
  const ringId = "1.ffff";
  if (by !== node) {
    return [
      [0, "node-left", { ...about(node), isTokenLost: false }],
      [60, "node-joined", { ...about(node), ringId }],
    ];
  }
  return [
    [0, "corosync-lost", ended],
    [1, "corosync-exited", { hasCrashed: false }],
    [60, "corosync-back"],
    [60, "observation-started", { quorate: true, members: all, ringId }],
  ];
}

function removeAndAdd(nodeId: number): Lines {
  const edit = { subject: "node", name: `node${nodeId}`, nodeId };
  return [
    [10, "config-changed", { ...edit, action: "removed" }],
    [50, "node-added", { ...about(nodeId), isMember: false }],
    [50, "config-changed", { ...edit, action: "added" }],
  ];
}

const works: Readonly<Record<string, Work>> = {
  reload: () => [[0, "config-changed", { subject: "option", action: "added", name: "wait_for_all", value: "1" }]],
  restart,
  "removal and return": (by, node, all) => merged(restart(by, node, all), by === node ? [] : removeAndAdd(node)),
  "repair of one list": (by, node, all) => (by === all.find((id) => id !== node) ? removeAndAdd(node) : []),
};

function withWork({ truth, answers }: Recording, work: Work, node: number): Recording {
  const all = answers.map(({ nodeId }) => nodeId);
  function laterEvents({ nodeId, status }: ExporterAnswer): readonly object[] {
    return work(nodeId, node, all).map(([seconds, kind, fields], index) => {
      const laterMs = WORK_BEGINS_AFTER_MS + seconds * 1000;
      const time = new Date(Date.parse(status.time) + laterMs).toISOString();
      const monotonicSeconds = status.monotonicSeconds && status.monotonicSeconds + laterMs / 1000;
      return { id: Number.MAX_SAFE_INTEGER - 100 + index, time, monotonicSeconds, kind, ...fields };
    });
  }
  return {
    truth: { ...truth, askedMs: truth.askedMs + 2 * WORK_BEGINS_AFTER_MS },
    answers: answers.map((answer) => ({ ...answer, events: [...answer.events, ...laterEvents(answer)] })),
  };
}

/** When the exporter of a new node is installed. */
const installations = ["before the incidents", "when it joins", "never"] as const;

/** A machine that has never been in the cluster joins it. */
function withNewNode({ truth, answers }: Recording, installation: (typeof installations)[number]): Recording {
  const nodeId = truth.nodes + 1;
  const { nodeName: name } = about(nodeId);
  const join: Work = (by, node, all) => {
    const ringId = "1.ffff";
    if (by === node) {
      return [
        [10, installation === "when it joins" ? "exporter-started" : "corosync-back"],
        [10, "observation-started", { quorate: true, members: all, ringId }],
      ];
    }
    return [
      [0, "node-added", { ...about(node), isMember: false }],
      [0, "config-changed", { subject: "node", action: "added", name, nodeId }],
      [10, "node-joined", { ...about(node), ringId }],
    ];
  };
  const listing = answers.map((answer) => {
    const config = answer.status.config ?? assert.fail();
    const nodes = [...config.nodes, { nodeId, name, addresses: [name] }];
    return { ...answer, status: { ...answer.status, config: { ...config, nodes } } };
  });
  const [first = assert.fail()] = listing;
  const time = new Date(truth.startMs).toISOString();
  const withoutCorosync = [
    { id: 1, time, kind: "exporter-started" },
    { id: 2, time, kind: "corosync-lost", call: "votequorum_initialize", code: "CS_ERR_LIBRARY" },
  ];
  const events = installation === "before the incidents" ? withoutCorosync : [];
  const askedAt = new Date(Date.parse(first.status.time) - first.clockAheadMs).toISOString();
  const own = { nodeId, clockAheadMs: 0, status: { ...first.status, time: askedAt, nodeId, nodeName: name }, events };
  const all = installation === "never" ? listing : [...listing, own];
  return withWork({ truth: { ...truth, nodes: nodeId }, answers: all }, join, nodeId);
}

function areAllBack({ truth, answers }: Recording): boolean {
  return answers.length === truth.nodes && truth.injections.every(({ untilMs }) => untilMs !== undefined);
}

/**
 * A limit in docs/operate/why.md: this node was paused with its clock, and recorded no ring when it came back. Only its
 * absence dates the pause, and a later absence fits just as well.
 */
function mayBeTakenForPause(file: string, node: number, work: Work): boolean {
  const leaves = work(node, node, []).some(([, kind]) => kind === "corosync-lost");
  return file === "clock-stopping-pause-then-freeze-udpu.jsonl" && node === 2 && leaves;
}

const folder = new URL("recorded/chains/", import.meta.url);
for (const file of readdirSync(folder)) {
  const recording = readRecording(new URL(file, folder));
  if (!areAllBack(recording)) continue;
  test(`later work leaves the earlier answers as they were: ${file}`, async () => {
    const earlier = await replayIncidents(recording);
    for (const [name, work] of Object.entries(works)) {
      for (const node of new Set([1, ...recording.truth.injections.map(({ nodeId }) => nodeId || 1)])) {
        if (mayBeTakenForPause(file, node, work)) continue;
        const later = await replayIncidents(withWork(recording, work, node));
        assert.deepEqual({ name, node, incidents: later.slice(0, earlier.length) }, { name, node, incidents: earlier });
        assert.ok(later.length > earlier.length, `${name}, node${node}: the work itself is reported`);
      }
    }
  });
  test(`a node that is added later has no part in the earlier answers: ${file}`, async () => {
    const earlier = await replayIncidents(recording);
    for (const installation of installations) {
      const later = await replayIncidents(withNewNode(recording, installation));
      assert.deepEqual(
        { installation, incidents: later.slice(0, earlier.length) },
        { installation, incidents: earlier },
      );
      assert.ok(later.length > earlier.length, "the addition itself is reported");
    }
  });
}
