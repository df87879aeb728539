// Every change of what a person reads shows in the diff of transcripts/. Read that diff as somebody who obeys each message
// ten minutes late. To renew the files:
//   UPDATE_GOLDEN=1 node --import tsx --test test/alerting/messages/transcripts.thorough.test.ts
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import type { FaultKind, History } from "../../robustness/histories/history.ts";
import { PAGES_WITHIN_MS } from "../../robustness/histories/judge.ts";
import { nameOf } from "../../robustness/histories/recording.ts";
import { schedule } from "../../robustness/histories/schedule.ts";
import { historyOfSteps } from "../../robustness/histories/steps.ts";
import { judgeMessages } from "./judge.ts";
import { nodeLists } from "./node-lists.ts";
import { HIGH, NORMAL, QUIET, URGENT } from "./reading.ts";
import type { MessageIncident } from "./rows.ts";
import { playMessages, type Received } from "./simulation.ts";
import { smallClusters } from "./small-clusters.ts";

/** The cluster runs this long before each incident. */
const LEAD_SECONDS = 30;
/** corosync-qdevice polls every 5 s by default, and the sync lasts until it does. */
const QDEVICE_DECIDES_SECONDS = 5;
/** Polls cost most of the time. With fewer than a real exporter makes, a message that waits can be 5 s later. */
const POLLS_AFTER_SECONDS = Array.from({ length: 32 }, (_, index) => 5 * (index + 1));

const priorityNames: Readonly<Record<number, string>> = {
  [URGENT]: "urgent",
  [HIGH]: "high",
  [NORMAL]: "normal",
  [QUIET]: "quiet",
};

const faultTexts: Readonly<Partial<Record<FaultKind, readonly [begins: string, ends?: string]>>> = {
  cut: ["NODE is cut off from the ring", "the ring is repaired"],
  "power off": ["NODE is powered off", "NODE boots"],
  "shut down": ["NODE is shut down", "NODE boots"],
  "stop corosync": ["corosync is not started on NODE", "corosync is started on NODE"],
  "stop qdevice": ["corosync-qdevice is not running on NODE", "corosync-qdevice is started on NODE"],
  "stop qnetd": ["qnetd goes down", "qnetd is back"],
  "force quorum": ["somebody forces quorum on NODE"],
  remove: ["NODE is removed from the node list", "NODE is added to the node list"],
  replace: ["NODE is a new machine, with the ID of the old one"],
};

for (const { name, what, rows } of [...smallClusters, nodeLists]) {
  test(`${what}: the phone gets what the table promises, in the words of transcripts/${name}.txt`, async (t) => {
    const lines = [
      what,
      "",
      "What happens is in brackets. All other lines are messages, with their priority and sender.",
    ];
    for (const row of rows) {
      await t.test(row.what, async () => {
        const history = historyOfRow(row);
        const played = await playMessages(history, "management network", POLLS_AFTER_SECONDS);
        // Each history ends with one more cut, which is not part of the row.
        const messages = played.messages.filter(({ ms }) => ms < played.recording.endMs - PAGES_WITHIN_MS);
        lines.push("", `== ${row.what}`, "", ...transcriptLines(history, messages));
        assert.match(messages.map(({ priority, title }) => `${priority} ${title}\n`).join(""), row.story);
        if (row.lastBody) assert.match(messages.at(-1)?.body ?? "", row.lastBody);
        assert.deepEqual(judgeMessages(played), []);
      });
    }
    const file = new URL(`transcripts/${name}.txt`, import.meta.url);
    if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(file, `${lines.join("\n")}\n`);
    assert.deepEqual(lines, readFileSync(file, "utf8").trimEnd().split("\n"));
  });
}

function historyOfRow({ nodes, mode, steps }: MessageIncident): History {
  const history = historyOfSteps(nodes, [`wait ${LEAD_SECONDS}`, ...steps]);
  if (mode === "qdevice")
    return { ...history, mode: "qdevice ffsplit", qdeviceDecidesSeconds: QDEVICE_DECIDES_SECONDS };
  return { ...history, mode: mode ?? "majority" };
}

function transcriptLines({ faults }: History, messages: readonly Received[]): readonly string[] {
  const injections = schedule(faults);
  const happenings = injections.flatMap(({ kind, targets: [index = 0], fromMs, untilMs }) => {
    const [begins, ends] = faultTexts[kind] ?? assert.fail(kind);
    const replacement = injections.find((each) => each.kind === "replace" && each.targets.includes(index));
    const entry = (ms: number, text: string) => {
      const name = nameOf(index + 1, ms >= (replacement?.fromMs ?? Infinity));
      return { ms, text: `[${text.replace("NODE", name)}]` };
    };
    return [entry(fromMs, begins), ...(ends === undefined || untilMs === Infinity ? [] : [entry(untilMs, ends)])];
  });
  const told = messages.map(({ ms, priority, sender, title, body }) => ({
    ms,
    text: `${priorityNames[priority]}, from node${sender}\n${title}\n${body}`.replaceAll("\n", "\n         | "),
  }));
  const entries = [...happenings, ...told]
    .sort((a, b) => a.ms - b.ms)
    .map(({ ms, text }) => `${String(Math.round(ms / 1_000) - LEAD_SECONDS).padStart(5)} s  ${text}`);
  return [...new Set(entries)].flatMap((entry) => entry.split("\n"));
}
