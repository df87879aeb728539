// Monitoring systems and scripts act on these results, so a change of any cell belongs in the changelog.
import assert from "node:assert/strict";
import { test } from "node:test";
import { healthOf } from "../../src/api/health.ts";
import type { StatusDocument } from "../../src/api/status.ts";
import { compareViews } from "../../src/cluster/compare-views.ts";
import { checkQuorum } from "../../src/doctor/exporter.ts";
import { flagBits } from "../../src/quorum/flags.ts";
import { verdictOf } from "../../src/web/verdict.ts";
import { disconnected, nodelist, poll, tokenAway } from "../quorum/events.ts";
import { END_MS, type Situation, statusIn } from "./situations.ts";

interface Case extends Situation {
  /** Of `status`, `status --cluster`, `doctor` and the page. */
  readonly results: string;
}

const cases: Readonly<Record<string, Case>> = {
  "a healthy cluster": { results: "OK OK passed good" },
  "no answer from corosync": {
    results: "UNKNOWN UNKNOWN failed unknown",
    last: [disconnected(END_MS)],
  },
  "no quorum": { results: "CRITICAL CRITICAL failed bad", missing: [3, 4, 5] },
  "a lost token": {
    results: "CRITICAL CRITICAL failed bad",
    last: [tokenAway(END_MS + 1100, END_MS)],
  },
  "too few votes during a membership change": {
    results: "CRITICAL CRITICAL failed bad",
    size: 3,
    last: [nodelist(END_MS, [1]), poll(END_MS + 1, [1])],
  },
  "an overdue token": {
    results: "WARNING WARNING warning warning",
    last: [tokenAway(END_MS + 700, END_MS)],
  },
  "an unreachable member": {
    results: "WARNING WARNING failed warning",
    link: () => ({ connected: false }),
  },
  "one of five nodes missing": {
    results: "WARNING WARNING warning warning",
    missing: [5],
  },
  "two of five nodes missing": {
    results: "WARNING WARNING warning warning",
    missing: [4, 5],
  },
  "two nodes that need each other": {
    results: "WARNING WARNING warning warning",
    size: 2,
  },
  "two nodes with two_node": {
    results: "OK OK passed good",
    size: 2,
    own: { quorum: 1, flags: flagBits.quorate | flagBits.two_node },
  },
  "five nodes with two_node": {
    results: "WARNING WARNING warning warning",
    own: { quorum: 1, flags: flagBits.quorate | flagBits.two_node },
  },
  "expected votes that allow a split brain": {
    results: "WARNING WARNING warning warning",
    config: { quorum: { "quorum.expected_votes": 2 } },
  },
  "expected votes that do no harm": {
    results: "OK OK warning good",
    config: { quorum: { "quorum.expected_votes": 4 } },
  },
  "a quorum that another node has raised": {
    results: "WARNING WARNING warning warning",
    own: { quorum: 4 },
  },
  "no consensus": {
    results: "WARNING WARNING warning warning",
    totem: () => ({ firewallEnabledOrNicFailure: true }),
  },
  "a refused reload": {
    results: "WARNING WARNING failed warning",
    config: { isReloadFailed: true },
  },
  "a quorum device that is not running": {
    results: "WARNING WARNING failed warning",
    config: { hasQdevice: true },
  },
  "a quorum device that does not vote": {
    results: "WARNING WARNING failed warning",
    config: { hasQdevice: true },
    own: { flags: flagBits.quorate | flagBits.qdevice_registered },
  },
  "a dead redundant link": {
    results: "WARNING WARNING warning warning",
    link: (link) => ({ connected: link === 0 }),
  },
  "a faulty ring": {
    results: "WARNING WARNING warning warning",
    rings: [{ ring: 1, isFaulty: true }],
  },
  "a lossy link": {
    results: "WARNING WARNING warning warning",
    link: (_, seconds) => ({
      pings: { sent: seconds, answered: 0.8 * seconds },
    }),
  },
  "constant retransmits": {
    results: "WARNING WARNING warning warning",
    totem: (seconds) => ({
      retransmits: seconds,
      messagesReceived: 20 * seconds,
    }),
  },
  "a smaller MTU on one path": {
    results: "OK OK warning good",
    link: () => ({ mtuBytes: 1146 }),
  },
};

for (const [name, { results, ...situation }] of Object.entries(cases)) {
  test(`status, status --cluster, doctor and the page with ${name}`, () => {
    assert.equal(resultsOf(statusIn(situation)), results);
  });
}

/** All members see the same, and the other nodes do not answer. */
function resultsOf(status: StatusDocument): string {
  const nodes = (status.quorum?.nodes ?? []).map((node) => ({
    ...node,
    status: node.state === "member" ? status : null,
  }));
  const checks = checkQuorum(status, nodes);
  return [
    healthOf(status),
    compareViews(nodes, status).health,
    ["failed", "warning", "passed"].find((worst) =>
      checks.some(({ outcome }) => outcome === worst),
    ),
    verdictOf(status).tone,
  ].join(" ");
}
