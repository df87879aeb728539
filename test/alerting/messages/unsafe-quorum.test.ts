// Messages about forced quorum and a split brain. The random histories have a split brain, but force no votes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dueMessage } from "../../../src/alerting/messages/due.ts";
import {
  emptyMessageLog,
  exportMessageLog,
  importMessageLog,
  recordDelivered,
  updateMessageLog,
} from "../../../src/alerting/messages/log.ts";
import { noFailureStartTimes } from "../../../src/alerting/messages/onsets.ts";
import { buildClusterView, type ClusterView, type Symptom } from "../../../src/alerting/messages/view.ts";
import type { Warning } from "../../../src/alerting/messages/warnings.ts";
import { noPeersAfterReset } from "../../../src/alerting/rules/availability.ts";
import { emptyEvaluation } from "../../../src/alerting/rules/evaluation.ts";
import { messageTopics, type TrackedProblem } from "../../../src/api/messages.ts";
import { currentQuorumState } from "../../../src/state/quorum/current.ts";
import type { NodeInfo } from "../../../src/state/quorum/corosync-event.ts";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { findingOf } from "../../helpers/views.ts";
import { at, cmap, config, healthy as healthyState, membership, poll, run } from "../../helpers/events.ts";
import { working } from "../delivery/views.ts";

const MINUTE = 60_000;
const healthy: ClusterView = { ...working, quorum: currentQuorumState(healthyState, at(0)) };
const lost: Symptom = { ...healthy.self, kind: "no-quorum", firingSinceMs: 0 };
const forced: Symptom = { subject: "votes", name: "quorum", kind: "forced", firingSinceMs: 0 };
const withoutQuorum: ClusterView = { ...healthy, isWorking: false, isSteady: false, symptoms: [lost] };
const withForcedQuorum: ClusterView = {
  ...healthy,
  forcedVotes: "Expected votes are 1.",
  symptoms: [forced],
};

function startPhone() {
  let log = emptyMessageLog;
  let nowMs = 0;
  return {
    log: () => log,
    /** Delivers what is due in these minutes, and returns the priorities and titles. */
    during(
      minutes: number,
      view: ClusterView,
      peerProblems: readonly TrackedProblem[] = [],
      warnings: readonly Warning[] = [],
    ): readonly string[] {
      const lines: string[] = [];
      for (const endMs = nowMs + minutes * MINUTE; nowMs < endMs; nowMs += MINUTE / 2) {
        log = updateMessageLog(log, view, noFailureStartTimes, nowMs);
        for (const topic of messageTopics) {
          const message = dueMessage(topic, { view, log, warnings, peerProblems, sending: [], nowMs });
          if (message !== undefined) lines.push(`${message.priority} ${message.text.title.replace(/^\w+: /, "")}`);
          log = recordDelivered(log, message?.entries ?? [], nowMs);
        }
      }
      return lines;
    },
  };
}

test("forced quorum is one message of high priority, and the all-clear for the quorum loss waits until it ends", () => {
  const phone = startPhone();
  assert.match(phone.during(1, withoutQuorum).join(), /^urgent /);
  assert.match(phone.during(60, withForcedQuorum).join("\n"), /^high quorum is forced on [^\n]*$/);
  assert.match(phone.during(5, healthy).join("\n"), /^normal [^\n]* back$/);
});

test("no all-clear is sent while quorum is forced on another node", () => {
  const other = startPhone();
  other.during(1, withForcedQuorum);
  const phone = startPhone();
  phone.during(1, withoutQuorum);
  assert.deepEqual(phone.during(10, healthy, other.log().problems), []);
  assert.equal(phone.during(1, healthy).length, 1);
});

test("forced quorum is exported outside `problems`, as the API promises, and is imported again", () => {
  const phone = startPhone();
  phone.during(1, { ...withoutQuorum, symptoms: [lost, forced] });
  const exported = exportMessageLog(phone.log(), MINUTE);
  const kinds = (problems: readonly TrackedProblem[]) => problems.map(({ kind }) => kind);
  assert.deepEqual(kinds(exported.problems), ["no-quorum"]);
  assert.deepEqual(kinds(importMessageLog(exported, MINUTE).problems), ["no-quorum", "forced"]);
});

test("a node that has only adopted forced votes reports nothing, and sends no all-clear", () => {
  const phone = startPhone();
  phone.during(1, withoutQuorum);
  assert.deepEqual(phone.during(10, { ...withForcedQuorum, symptoms: [] }), []);
  assert.equal(phone.during(1, healthy).length, 1);
});

interface ChangedVotes {
  readonly listed: readonly number[];
  readonly members: readonly number[];
  readonly own: Partial<NodeInfo>;
  /** What `corosync-quorumtool -e` has set, if anything. */
  readonly typed?: number;
}

const THREE = [1, 2, 3];
const FOUR = [1, 2, 3, 4];

const changedVotes: Readonly<Record<string, readonly [ChangedVotes, isReported: boolean]>> = {
  "-e 1 on one of three nodes": [{ listed: THREE, members: [1], own: { expectedVotes: 1 }, typed: 1 }, true],
  "-e 2 on two of four nodes": [{ listed: FOUR, members: [1, 2], own: { expectedVotes: 2 }, typed: 2 }, true],
  "-v 2 on one of three nodes": [{ listed: THREE, members: [1], own: { votes: 2, totalVotes: 2 } }, true],
  "-e 2 on two of three nodes": [{ listed: THREE, members: [1, 2], own: { expectedVotes: 2 }, typed: 2 }, false],
  "a rolling restart that adds a fourth node": [{ listed: FOUR, members: [1, 2], own: { expectedVotes: 3 } }, false],
  "a rolling restart that gives two nodes more votes": [
    { listed: THREE, members: [1, 2], own: { votes: 2, totalVotes: 4 } },
    false,
  ],
};

for (const [what, [{ listed, members, own, typed = listed.length }, isReported]] of Object.entries(changedVotes)) {
  test(`${what} ${isReported ? "is reported as forced quorum at once" : "is left to the ticket"}`, () => {
    const read = (ms: number) => ({
      ...cmap(ms),
      config: { ...config(listed), quorum: { "runtime.votequorum.ev_barrier": typed } },
    });
    const shown = (ms: number) => poll(ms, members, { flags: flagBits.quorate, ...own });
    const { state } = run(
      [...membership(1_000, members), read(1_500), shown(2_000), read(3_500), shown(4_000)],
      healthyState,
    );
    assert.equal(state.known.areVotesForced, true);
    const now = at(4_000);
    const observed = { state, quorum: currentQuorumState(state, now), now, changes: [], externalLabels: {} };
    const view = buildClusterView({
      ...emptyEvaluation,
      ...observed,
      splitBrainSides: undefined,
      peersAfterReset: noPeersAfterReset,
    });
    assert.deepEqual(
      view?.symptoms.map(({ kind }) => kind),
      isReported ? ["forced"] : [],
    );
  });
}

const split: Symptom = {
  subject: "partitions",
  name: "the cluster",
  kind: "split-brain",
  involved: ["node/3"],
  firingSinceMs: 0,
};
const apart: ClusterView = { ...healthy, absent: ["node/3"] };
const vanished: Symptom = { subject: "node/3", name: "node3", kind: "vanished", firingSinceMs: 0 };
const linkDown: Warning = { subject: "warning/link-down", finding: findingOf("link-down", "warning"), sinceMs: 0 };

const heldBack: Readonly<
  Record<string, { readonly before?: ClusterView; readonly symptom?: Symptom; readonly warning?: Warning }>
> = {
  "high node3 is down or cut off": { symptom: vanished },
  "normal node1 is back": { before: withoutQuorum },
  "quiet a link is down": { warning: linkDown },
};

for (const [message, { before = healthy, symptom, warning }] of Object.entries(heldBack)) {
  test(`"${message}" waits during a split brain, also while answers are lost`, () => {
    const phone = startPhone();
    const during = (minutes: number, ...symptoms: readonly Symptom[]) =>
      phone.during(minutes, { ...apart, symptoms: symptoms.concat(symptom ?? []) }, [], warning ? [warning] : []);
    phone.during(1, before);
    assert.deepEqual(
      [...during(20, split), ...during(1), ...during(1, split)],
      ["urgent the cluster has a split brain"],
    );
    assert.deepEqual(during(15), [message]);
  });
}
