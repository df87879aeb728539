// Incidents of `npm run incidents`, with shorter intervals of Prometheus and Alertmanager.
// This file runs alone, because its rules allow a node only four seconds to boot.
// @needs lab prometheus
// @group alone
import assert from "node:assert/strict";
import { test } from "node:test";
import { flappingLink, type Incident } from "../../robustness/incidents/incidents.ts";
import { play } from "../../robustness/incidents/play.ts";

/**
 * At this speed a row has one Alertmanager. Two check a group a moment apart, and if an alert resolves in between, the one
 * that waits for the other sends it as firing again. The speed shortens their intervals, but not that moment.
 */
const SPEED = 15;
/** The third Alertmanager has to notify within 5 s of its turn, or it repeats a page. A busy host needs more than a 15th of that. */
const SPEED_OF_THREE = 5;

const incidents: readonly Incident[] = [
  {
    name: "isolated",
    what: "a node that is isolated for a while pages once, and is resolved",
    steps: ["cut 1", "lost 1", "wait 20", "heal 1", "wait 80"],
    pages: 1,
    resolved: 1,
    tickets: 0,
    names: ["node1"],
  },
  {
    name: "two-off",
    what: "two nodes without power cause one page, and later one ticket",
    steps: ["off 4 5", "wait 80"],
    pages: 1,
    tickets: 1,
  },
  {
    name: "power",
    what: "a power failure of the whole cluster causes one page that is resolved, and one ticket for the resets",
    cluster: { nodes: 3 },
    steps: ["off 1 2 3", "wait 20", "boot 1 2 3", "wait 60"],
    pages: 1,
    resolved: 1,
    tickets: 1,
  },
  {
    name: "fenced",
    what: "a fenced node pages once and is resolved, although Alertmanager was restarted meanwhile",
    cluster: { nodes: 3 },
    steps: [
      "cut 1",
      "lost 1",
      "wait 8",
      "off 1",
      // At this speed the rule has fired too. A restarted Alertmanager would lack the node's alert that inhibits it.
      "ended CorosyncQuorumLost",
      "stop alertmanagers",
      "start alertmanagers",
      "boot 1",
      "wait 70",
    ],
    pages: 1,
    resolved: 1,
    tickets: 1,
  },
  {
    name: "three-alertmanagers",
    what: "two losses of quorum are two pages and two resolved notifications with three Alertmanagers",
    cluster: { nodes: 3 },
    alertmanagers: 3,
    steps: [1, 2].flatMap((node) => [`cut ${node}`, `lost ${node}`, "wait 5", `heal ${node}`, "wait 70"]),
    pages: 2,
    resolved: 2,
    tickets: 0,
  },
  {
    name: "no-path",
    what: "a stuck membership pages",
    cluster: { nodes: 3 },
    steps: ["on 1 ip route add blackhole 10.0.0.3/32", "on 3 ip route add blackhole 10.0.0.1/32", "wait 90"],
    // The node that is left alone loses quorum. The others notice seconds apart, which is longer than this group_wait.
    pages: { min: 1, max: 3 },
    tickets: 0,
  },
  {
    name: "link-flapping",
    what: "a redundant link that goes down every few minutes raises one ticket, although it both loses pings and flaps",
    cluster: { nodes: 3, twoRings: true },
    steps: [...flappingLink("ring1", 8, { down: 1.5, up: 9 }), "wait 20"],
    pages: 0,
    tickets: 1,
  },
];

test("each incident pages as documented", { concurrency: true }, async (t) => {
  await Promise.all(
    incidents.map((incident) =>
      t.test(incident.what, async () => {
        const { wrong, summary, notifications } = await play(
          { alertmanagers: 1, ...incident },
          incident.alertmanagers === 3 ? SPEED_OF_THREE : SPEED,
        );
        const text = [summary, ...notifications].join("\n");
        assert.deepEqual(wrong, [], text);
      }),
    ),
  );
});
