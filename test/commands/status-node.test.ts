import assert from "node:assert/strict";
import { test } from "node:test";
import type { StatusQuorum } from "../../src/api/status.ts";
import { nodeDetailLines } from "../../src/commands/status-node.ts";
import { performanceData } from "../../src/commands/status-performance.ts";
import { statusOf } from "../helpers/cluster-statuses.ts";

test("status shows half of the votes as enough only where auto_tie_breaker has decided so", () => {
  function assertNeeded(votes: number, members: readonly number[], quorum: Partial<StatusQuorum>): void {
    const status = statusOf(1, { size: 4, members, quorum: { flags: ["auto_tie_breaker"], ...quorum } });
    assert.match(nodeDetailLines(status).join("\n"), new RegExp(` of 4, ${votes} needed`));
    assert.match(performanceData(status), new RegExp(` votes_needed=${votes} `));
  }
  assertNeeded(2, [1, 2], { quorate: true });
  assertNeeded(3, [1, 2], { quorate: false });
  assertNeeded(3, [1, 2], { quorate: true, syncInProgress: true });
  assertNeeded(3, [1, 2], { quorate: true, flags: [] });
  assertNeeded(3, [1, 2, 3, 4], { quorate: true });
});
