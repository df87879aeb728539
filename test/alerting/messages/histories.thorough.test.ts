// A longer run: HISTORIES=2000 SEED=2 node --import tsx --test test/alerting/messages/histories.thorough.test.ts
import assert from "node:assert/strict";
import { test } from "node:test";
import { assertHistories } from "../../robustness/histories/property.ts";
import { describeRecording } from "../../robustness/histories/recording.ts";
import { judgeMessages } from "./judge.ts";
import { playMessages, routes } from "./simulation.ts";

for (const route of routes) {
  test(`messages keep all guarantees in random histories of faults; network between the exporters: ${route}`, () =>
    assertHistories(async (history) => {
      const played = await playMessages(history, route);
      const violations = judgeMessages(played);
      if (violations.length === 0) return;
      const messages = played.messages.map(
        ({ ms, sender, title, body }) => `${ms / 1_000} s from node${sender}: ${title} ${JSON.stringify(body)}`,
      );
      assert.fail([...violations, ...messages, describeRecording(played.recording)].join("\n"));
    }, 15));
}
