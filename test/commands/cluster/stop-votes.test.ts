import assert from "node:assert/strict";
import { test } from "node:test";
import { namedNodes } from "../../../src/api/node-names.ts";
import { okToStop } from "../../../src/commands/cluster/ok-to-stop.ts";
import { statusOf } from "./statuses.ts";

test("stopping the last member is no tie, even where half of the expected votes rounds down to none", () => {
  const quorum = { quorate: true, expectedVotes: 1, quorumVotes: 2, flags: ["auto_tie_breaker"] };
  const status = statusOf(1, { size: 1, quorum });
  const { code, reason } = okToStop(
    namedNodes(status).map((node) => ({ ...node, status })),
    ["1"],
  );
  assert.equal(code, "too-few-votes", reason);
});
