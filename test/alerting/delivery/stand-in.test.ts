// When a member pages a webhook in place of the two with the lowest IDs, in simulated time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { play } from "../../robustness/histories/play.ts";
import { historyOf } from "../../robustness/histories/rows.ts";

test("a stand-in gives the reporters 30 seconds to restart, even if a warning was open long before the page", async () => {
  const splitAt = 200;
  const { receivers } = await play(
    historyOf(7, ["power off", [7], 10, 500], ["stop exporter", [1, 2], 60, 500], ["split", [1, 2, 3], splitAt, 500]),
  );
  const webhook = receivers.find(({ kind }) => kind === "webhook") ?? assert.fail();
  const page = webhook.words.find(({ sender, isCritical }) => sender === 3 && isCritical) ?? assert.fail("no page");
  assert.ok(page.ms >= (splitAt + 30) * 1_000, `paged at ${page.ms} ms`);
});
