// The text says which running nodes lost quorum and for how long, and says "still going on" only of what is still so.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import type { TotemSettings } from "../../src/state/cmap/cluster-config.ts";
import { clusterOf, idOf, type Lines } from "../helpers/journals.ts";
import { chainQuorumWordErrors, quorumWordErrors, type TrueLoss } from "../robustness/chains/quorum-words.ts";
import { readRecording } from "../robustness/chains/recording.ts";
import { replay } from "../robustness/chains/replay.ts";
import { reportOf } from "./simulated-cluster.ts";

interface Header {
  readonly nodes: readonly string[];
  readonly totem?: TotemSettings;
  readonly isTwoNode?: boolean;
}

const folder = new URL("recorded/", import.meta.url);
const filesIn = (...names: readonly string[]) =>
  names.flatMap((name) => readdirSync(new URL(name, folder)).map((file) => `${name}/${file}`));

for (const file of filesIn("chains", "open-chains")) {
  test(`the text tells each loss of quorum as the listeners saw it: ${file}`, async () => {
    const recording = readRecording(new URL(file, folder));
    assert.deepEqual(chainQuorumWordErrors(await replay(recording), recording), []);
  });
}

for (const file of filesIn("0.1.0-early", "0.1.0", "0.2.0")) {
  test(`the text tells each loss of quorum that a journal has: ${file}`, () => {
    const [{ nodes, totem, isTwoNode }, ...events] = readFileSync(new URL(file, folder), "utf8")
      .trim()
      .split("\n")
      .map((line): unknown => JSON.parse(line)) as [Header, ...(readonly [string, ...Lines[number]])[]];
    const linesOf = (name: string): Lines => events.filter(([node]) => node === name).map(([, ...line]) => line);
    const journals = Object.fromEntries(nodes.map((name) => [name, linesOf(name).length > 0 ? linesOf(name) : null]));
    const losses = nodes.flatMap((name) => lossesInJournal(idOf(name), linesOf(name)));
    const text = reportOf(clusterOf(journals, totem, isTwoNode));
    assert.deepEqual(quorumWordErrors(text, losses, nodes.map(idOf), 0), []);
  });
}

/** A loss lasts until quorum is back, corosync exits, or the host's journal ends. */
function lossesInJournal(nodeId: number, lines: Lines): readonly TrueLoss[] {
  return lines.flatMap(([at, kind], index) => {
    if (kind !== "quorum-lost") return [];
    const [endAt = Infinity, endKind, { since = endAt } = {}] =
      lines.slice(index).find(([, each]) => ["quorum-gained", "corosync-lost", "host-booted"].includes(each)) ?? [];
    const isBoot = endKind === "host-booted";
    const lengthMs = ((isBoot ? Number(since) : endAt) - at) * 1000;
    return { nodeId, number: index, lengthMs, unobservedMs: isBoot ? 10_001 : 1, mustBeTold: true };
  });
}

test("a pause that stops the clock excuses a wrong duration only on its own node, and only by its own length", () => {
  const recording = readRecording(new URL(filesIn("chains")[0] ?? assert.fail(), folder));
  const views = [
    { nodeId: 1, atMs: 0, quorate: true },
    { nodeId: 1, atMs: 100_000, quorate: false },
    { nodeId: 1, atMs: 130_000, quorate: true },
  ];
  function isAccepted(seconds: number, pausedId: number): boolean {
    const pause = { action: "pause with clock", nodeId: pausedId, fromMs: 0, doneMs: 0, untilMs: 40_000 } as const;
    const truth = { ...recording.truth, views, injections: [pause] };
    return chainQuorumWordErrors(`node1 lost quorum for ${seconds} s`, { ...recording, truth }).length === 0;
  }
  assert.deepEqual([isAccepted(70, 1), isAccepted(70, 2), isAccepted(110, 1)], [true, false, false]);
});

test("a journal that began while its clock was five hours ahead is not said to begin in the future", async () => {
  assert.doesNotMatch(await replay(readRecording(new URL("chains/stop-during-cut.jsonl", folder))), /begins at/);
});
