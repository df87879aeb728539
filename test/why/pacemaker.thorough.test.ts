// Journals and system logs of a cluster that pcs set up and changed. Each test says what was done to it.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { fileURLToPath } from "node:url";
import { readRecording } from "../robustness/chains/recording.ts";
import { replay, replayIncidents } from "../robustness/chains/replay.ts";
import { folderOf } from "../helpers/folder.ts";

const pathOf = (file: string) => fileURLToPath(new URL(`recorded/pacemaker/${file}`, import.meta.url));

/** The main incident as `why` prints it on that node, in one line. */
async function whyOn(t: TestContext, name: string, nodeId: number): Promise<string> {
  const path = folderOf(t);
  const script = `case "$*" in *_TRANSPORT=kernel*) ;; *) exec /bin/cat '${pathOf(`${name}.n${nodeId}.log.jsonl`)}' ;; esac`;
  writeFileSync(join(path, "journalctl"), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const text = await replay(readRecording(pathOf(`${name}.jsonl`)), [], { nodeId, path });
  return text.replace(/Other incidents.*/s, "").replace(/\s+/g, " ");
}

// "pcs stonith fence n3" on n1. n3 was back before corosync had dropped it.
test("the fencing of a node that boots quickly belongs to its reset, and not to the stop that follows", async (t) => {
  for (const nodeId of [1, 3]) {
    const text = await whyOn(t, "quick-boot-after-fencing", nodeId);
    assert.match(text, /n3 went down without a clean shutdown\. n3 was fenced by n1 because a person or a script/);
    assert.doesNotMatch(text, /power failure|stopped cleanly\. n3 was fenced/);
    assert.match(text, /stays out until somebody starts it/);
  }
});

test("that Pacemaker stopped itself is said on the node whose log shows it, and the others refer to that node", async (t) => {
  const selfStop = /stopped cleanly\. Pacemaker stopped itself and corosync, .*We were allegedly just fenced/;
  assert.match(await whyOn(t, "quick-boot-after-fencing", 3), selfStop);
  const onSurvivor = await whyOn(t, "quick-boot-after-fencing", 1);
  assert.doesNotMatch(onSurvivor, /Pacemaker stopped itself/);
  assert.match(onSurvivor, /Check "votequorum-exporter why" on n3/);
});

// "pcs resource disable db", whose agent on n3 failed to stop.
test("a fencing after a failed stop names the resource", async (t) => {
  assert.match(await whyOn(t, "failed-stop", 1), /n3 was fenced by n1 because resource db failed to stop/);
});

test("each change by pcs is named, and leaves no incident open", async () => {
  const incidents = await replayIncidents(readRecording(pathOf("administration.jsonl")));
  assert.deepEqual(
    incidents.filter(({ isOngoing }) => isOngoing),
    [],
  );
  const changed = "The configuration changed on n1 and n2:";
  const stopped = "corosync on n1 and n2 was stopped cleanly.";
  // The journal of n3 is not read after its removal, so the causes of its three fencings are open.
  const faults = incidents.flatMap((each) => each.faults).filter(({ cause }) => !/vanished|seems-/.test(cause));
  const doneAndTold = [
    ["cluster node add n4", `${changed} n4 was added.`],
    ["cluster node remove n4", "n4 left, and was removed from corosync.conf."],
    ["cluster node remove n3", "n3 left, and was removed from corosync.conf.", `${changed} two_node was set to 1.`],
    ["quorum device add", `${changed} two_node was removed and the quorum device was added.`],
    ["quorum device update", `${changed} the quorum device was changed.`],
    ["quorum device remove", `${changed} two_node was set to 1 and the quorum device was removed.`],
    ["cluster stop --all; quorum update wait_for_all=1", stopped, `${changed} wait_for_all was set to 1.`],
    ["cluster stop --all; cluster start; quorum unblock", stopped],
    ["quorum expected-votes 3", "Expected votes were changed from 2 to 3, as seen by n1 and n2."],
    ["quorum expected-votes 2", "Expected votes were changed from 3 to 2, as seen by n1 and n2."],
  ];
  assert.deepEqual(
    faults.map(({ message }) => message),
    doneAndTold.flatMap(([, ...told]) => told),
  );
});
