// A false "resolved" is worse than a page that stays, so only a file that the exporter has seen counts as deleted.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseSavedState } from "../../../src/journal/saved-state.ts";
import { downReasonOf, isConfDeleted } from "../../../src/state/health/down-reason.ts";
import type { Installation } from "../../../src/state/quorum/corosync-event.ts";
import { resumeFromSavedState, type State } from "../../../src/state/quorum/state.ts";
import { at, cmap, disconnected, healthy, run, saved, started } from "../../helpers/events.ts";

const withoutConf: Installation = { hasProgram: true, isContainer: false, conf: "missing" };

/** @param checks whether the file was there, for each connection */
function afterRunningWith(...checks: readonly boolean[]): State {
  const events = checks.map((isPresent) => ({ kind: "conf-checked", at: at(1_100), isPresent }) as const);
  return run([cmap(1_100), ...events], healthy).state;
}

function afterBoot(state: State): State {
  const journal: unknown = JSON.parse(JSON.stringify(saved(state)));
  return resumeFromSavedState(started(0, "next boot"), parseSavedState(journal, { isStale: false })).state;
}

function stopped(state: State, installation: Installation): State {
  return run([{ ...disconnected(2_000), hasPidFile: false, installation }], state).state;
}

for (const [what, checks, installation, expected] of [
  ["a file that was there and is missing", [true], withoutConf, true],
  ["a file that was purged together with corosync", [true], { ...withoutConf, hasProgram: false }, true],
  ["a file that is there, or cannot be read", [true], { ...withoutConf, conf: "present" }, false],
  ["an empty file", [true], { ...withoutConf, conf: "empty" }, false],
  ["a file that corosync has run without", [true, false], withoutConf, false],
  ["a file that the journal says nothing about", [], withoutConf, false],
  ["a file that a container does not see", [true], { hasProgram: false, isContainer: true, conf: "missing" }, false],
] as const) {
  test(`${what} ${expected ? "counts" : "does not count"} as deleted, also after a boot`, () => {
    const running = afterRunningWith(...checks);
    assert.equal(isConfDeleted(running), false);
    for (const state of [running, afterBoot(running)].map((each) => stopped(each, installation))) {
      assert.equal(isConfDeleted(state), expected);
      if (expected) assert.equal(downReasonOf(state).code, "no-cluster");
    }
  });
}
