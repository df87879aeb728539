// The health of one node, and of the cluster from the views of all.
import assert from "node:assert/strict";
import { test } from "node:test";
import { healthOf, healthSummary } from "../../../src/api/health.ts";
import type { StatusDocument, StatusNode } from "../../../src/api/status.ts";
import { compareViews } from "../../../src/commands/cluster/compare-views.ts";
import {
  clusterOf,
  findingOf,
  NODE_IDS,
  nodeList,
  seenBy,
  TOTEM,
  withConfig,
  withFacts,
  withQuorum,
} from "../doctor/views.ts";

/** The health, then each conclusion. */
function compared(
  statusOf: (nodeId: number) => StatusDocument,
): readonly string[] {
  const { health, conclusions } = compareViews(
    clusterOf(statusOf),
    statusOf(1),
  );
  return [health, ...conclusions.map(({ text }) => text)];
}

function linkTo(nodeId: number, link = 0, connected = true) {
  return {
    nodeId,
    nodeName: `pve${nodeId}`,
    link,
    connected,
    latencySeconds: null,
  };
}

test("a quorate cluster is not OK while its token is lost or its ring is failing, whichever node notices", () => {
  for (const [finding, expected] of [
    [findingOf("token-lost", "critical"), "CRITICAL"],
    [findingOf("token-overdue"), "WARNING"],
    [findingOf("member-unreachable"), "WARNING"],
    [findingOf("token-late"), "WARNING"],
    [findingOf("link-loss"), "WARNING"],
    [findingOf("link-slow"), "WARNING"],
    [findingOf("retransmits"), "WARNING"],
    [findingOf("token-late", "info"), "OK"],
    [findingOf("mtu-differs"), "OK"],
  ] as const) {
    const status = { ...seenBy(4), findings: [finding] };
    assert.equal(healthOf(status), expected, finding.code);
    assert.equal(
      compared((id) => (id === 4 ? status : seenBy(id)))[0],
      expected,
      finding.code,
    );
  }
});

test("with an exporter of version 0.1.0, a member is unreachable if all its links are down", () => {
  const links = [linkTo(5, 0, false), linkTo(5, 1, false)];
  const said = (status: StatusDocument, more: typeof links = []) =>
    healthSummary(withFacts(status, { links: [...links, ...more] }));
  assert.match(said(seenBy(1)), /, but all links to a member are down$/);
  assert.match(said(seenBy(1), [linkTo(5, 2)]), /, but a link is down$/);
  assert.match(said(seenBy(1, [1, 2, 3, 4])), /, but a node is missing$/);
});

test("it is a split brain only if quorate nodes have no member in common, not if one is a moment behind", () => {
  assert.deepEqual(
    compared((id) => seenBy(id, id === 5 ? NODE_IDS : [1, 2, 3, 4])),
    [
      "WARNING",
      "the nodes disagree about the membership: pve1, pve2, pve3, pve4 / pve5",
    ],
  );
  const split = compared((id) =>
    withQuorum(seenBy(id, id < 3 ? [1, 2] : [3, 4, 5]), { quorate: true }),
  );
  assert.deepEqual(split.slice(0, 3), [
    "CRITICAL",
    "split brain: several partitions have quorum",
    "2 partitions: pve1, pve2 / pve3, pve4, pve5",
  ]);
});

test("a node that does not answer is missing if there is quorum without it, and else unknown", () => {
  function headline(members: readonly number[]): string {
    const nodes = clusterOf((id) => seenBy(id, members));
    const answers = nodes.map((node) =>
      node.nodeId === 5 ? { ...node, status: null } : node,
    );
    return compareViews(answers, seenBy(1, members)).headline;
  }
  assert.match(headline([1, 2, 3, 4]), /^quorate, .*; pve5 is missing$/);
  assert.match(headline(NODE_IDS), /^no answer from pve5: .*not down$/);
});

test("a node that was removed from the others' node list is reported as removed, not as missing", () => {
  const nodes = nodeList(String).slice(0, 4);
  const removed = { ...seenBy(5), up: false, quorum: null };
  const cluster = clusterOf((id) =>
    id === 5 ? removed : withConfig(seenBy(id, [1, 2, 3, 4]), { nodes }),
  );
  assert.match(
    compareViews(cluster, removed).headline,
    /; pve5 is not in the node list of pve1$/,
  );
});

test("no network advice is given for a node that one peer saw stop cleanly, although a peer that started later did not", () => {
  const seeing = (id: number, fifth: Partial<StatusNode>) =>
    withQuorum(seenBy(id), {
      nodes: (seenBy(id).quorum?.nodes ?? []).map((node) =>
        node.nodeId === 5 ? { ...node, state: "dead", ...fifth } : node,
      ),
    });
  const late = {
    ...seeing(1, { votes: null }),
    findings: [findingOf("never-joined", "info")],
  };
  for (const stopped of [true, false]) {
    const nodes = clusterOf((id) =>
      id === 1 ? late : seeing(id, { stopped }),
    );
    const { findings } = compareViews(nodes.slice(0, 4), late);
    assert.equal(
      findings.some(({ code }) => code === "never-joined"),
      !stopped,
    );
  }
});

test("differing timeouts are reported, but a setting that a node does not report does not count as differing", () => {
  assert.deepEqual(
    compared((id) => {
      if (id === 5) return { ...seenBy(id), config: null };
      return id > 2
        ? seenBy(id)
        : withConfig(seenBy(id), {
            totem: { ...TOTEM, tokenTimeoutSeconds: id },
          });
    }),
    [
      "OK",
      "token + consensus timeouts differ: 1 + 3.6 s on pve1; 2 + 3.6 s on pve2",
    ],
  );
});

test("link-local ring addresses may name another interface on each node", () => {
  assert.deepEqual(
    compared((id) =>
      withConfig(seenBy(id), {
        nodes: nodeList((peer) => `fe80::${peer}%eth${id}`),
      }),
    ),
    ["OK"],
  );
});

test("the node with the small MTU is named, and jumbo frames on a whole link are not reported", () => {
  const linksOf = (id: number) =>
    NODE_IDS.filter((peer) => peer !== id).flatMap((peer) => [
      { ...linkTo(peer, 0), mtuBytes: [id, peer].includes(3) ? 1146 : 1446 },
      { ...linkTo(peer, 1), mtuBytes: 8946 },
    ]);
  assert.deepEqual(
    compared((id) => ({ ...seenBy(id), links: linksOf(id) })),
    [
      "OK",
      "the MTUs of link 0 differ: 1446 bytes of payload on pve1, pve2, pve4, pve5; 1146 bytes of payload on pve3",
    ],
  );
});

test("the authkey is suspected only if one is used, the nodes have never met, and nothing else explains it", () => {
  function isSuspected(
    authenticated: boolean,
    votesOfMissing: number | null,
    lastTransport = "knet",
  ) {
    const nodes = clusterOf((id) => {
      const status = withConfig(seenBy(id, id === 5 ? [5] : [1, 2, 3, 4]), {
        totem: {
          ...TOTEM,
          authenticated,
          transport: id === 5 ? lastTransport : "knet",
        },
      });
      return withQuorum(status, {
        nodes: (status.quorum?.nodes ?? []).map((node) =>
          node.state === "member" ? node : { ...node, votes: votesOfMissing },
        ),
      });
    });
    return compareViews(nodes, seenBy(1)).conclusions.some(
      ({ code }) => code === "authkey-suspected",
    );
  }
  assert.equal(isSuspected(true, null), true);
  assert.equal(isSuspected(true, null, "udpu"), false);
  assert.equal(isSuspected(true, 1), false);
  assert.equal(isSuspected(false, null), false);
});
