import assert from "node:assert/strict";
import { test } from "node:test";
import { namedNodes } from "../../../src/api/node-names.ts";
import { okToStop } from "../../../src/commands/cluster/ok-to-stop.ts";
import { statusOf } from "../../helpers/cluster-statuses.ts";

test("stopping the last member is no tie, even where half of the expected votes rounds down to none", () => {
  const quorum = { quorate: true, expectedVotes: 1, quorumVotes: 2, flags: ["auto_tie_breaker"] };
  const status = statusOf(1, { size: 1, quorum });
  const { code, reason } = okToStop(
    namedNodes(status).map((node) => ({ ...node, status })),
    ["1"],
  );
  assert.equal(code, "too-few-votes", reason);
});

test("auto_tie_breaker does not save the rest if the nodes that stop are enough for quorum", () => {
  const config = { quorum: { "quorum.provider": "corosync_votequorum", "runtime.votequorum.atb_type": 1 } };
  function codeFor(size: number, leaving: readonly string[]): string {
    const seen = { size, config, quorum: { flags: ["auto_tie_breaker"] } };
    const nodes = namedNodes(statusOf(1, seen)).map((node) => ({ ...node, status: statusOf(node.nodeId, seen) }));
    return okToStop(nodes, leaving).code;
  }
  assert.notEqual(codeFor(4, ["3", "4"]), "too-few-votes");
  assert.equal(codeFor(5, ["3", "4", "5"]), "too-few-votes");
});
