// What `status` warns of is a ticket if it lasts and needs a person, and one fault is one ticket.
import assert from "node:assert/strict";
import { test } from "node:test";
import { healthTable } from "../../src/state/health/table.ts";
import { needs } from "../helpers/needs.ts";
import { finding, firedUntil, firingAt, type Node, play, sees, valueAt } from "./nodes.ts";
import { WITHOUT_PUSH_RULES } from "./promtool.ts";
import { rules } from "./shipped.ts";

const withPrometheus = needs("prometheus");
const everyMinute = { files: WITHOUT_PUSH_RULES, scrapeInterval: "1m", evaluationInterval: "1m" };
const HOLDS = "1x30";

test("every finding that needs a person names an alert of the rules", () => {
  const uncovered = Object.entries(healthTable)
    .filter(([, { effect, runbook }]) => effect !== "none" && !rules.some(({ alert }) => alert === runbook))
    .map(([code]) => code);
  // Either a voter is missing, which has an alert, or the cluster was built without a margin.
  assert.deepEqual(uncovered, ["no-margin"]);
});

test("the rules select only codes that exist", () => {
  const codes = rules.flatMap(({ expr }) => expr.match(/(?<=code=~?")[^"]+/g) ?? []).flatMap((list) => list.split("|"));
  assert.ok(codes.includes("expected-votes-lowered"));
  assert.deepEqual(
    codes.filter((code) => !(code in healthTable)),
    [],
  );
});

/** Two nodes whose configuration hashes differ from the start. */
function differing(cluster: string, metrics: Node["metrics"]): readonly Node[] {
  return [
    { cluster, metrics: { corosync_config_hash: "1x30", ...metrics } },
    { cluster, name: "n2", metrics: { corosync_config_hash: "2x30" } },
  ];
}

test(
  "forced votes are one ticket although the hashes differ, and differing hashes hide no raised votes",
  withPrometheus,
  () => {
    play(
      [
        ...differing("forced", { [finding("expected-votes-lowered")]: HOLDS }),
        ...differing("longer-list", { [finding("expected-votes-raised")]: HOLDS, [finding("quorum-raised")]: HOLDS }),
      ],
      [
        firedUntil("25m", [
          "CorosyncQuorumForced forced",
          "CorosyncConfigMismatch longer-list",
          "CorosyncExpectedVotesTooHigh longer-list",
        ]),
      ],
      everyMinute,
    );
  },
);

test("a ticket about votes stays open when a second fault begins, and ends with its finding", withPrometheus, () => {
  const later = "1x12 2x18";
  play(
    [
      ...differing("then-forced", { [finding("expected-votes-lowered")]: "_x13 1x12 stale" }),
      { cluster: "then-differs", metrics: { corosync_config_hash: "1x30", [finding("quorum-raised")]: "1x25 stale" } },
      { cluster: "then-differs", name: "n2", metrics: { corosync_config_hash: later } },
    ],
    [
      firingAt("25m", [
        "CorosyncConfigMismatch then-forced",
        "CorosyncQuorumForced then-forced",
        "CorosyncConfigMismatch then-differs",
        "CorosyncExpectedVotesTooHigh then-differs",
      ]),
      firingAt("26m", ["CorosyncConfigMismatch then-forced", "CorosyncConfigMismatch then-differs"]),
    ],
    everyMinute,
  );
});

test(
  "findings that the other metrics do not show raise a ticket, unless another alert covers them",
  withPrometheus,
  () => {
    const link = (peer: string) => `corosync_knet_link_connected{peer_name="${peer}",link="1"}`;
    const downToN2 = { [finding("link-down")]: HOLDS, [link("n2")]: "0x30", [sees("n2")]: HOLDS };
    const unlisted = { [finding("node-unlisted")]: HOLDS };
    play(
      [
        { cluster: "no-list", metrics: { [finding("node-missing")]: HOLDS, [sees("n1")]: HOLDS } },
        { cluster: "unlisted", metrics: unlisted },
        { cluster: "unlisted-alone", metrics: { ...unlisted, votequorum_quorate: "0x30" } },
        { cluster: "path", metrics: downToN2 },
        { cluster: "path", name: "n3", metrics: { [link("n2")]: HOLDS } },
        { cluster: "cable", metrics: downToN2 },
        { cluster: "cable", name: "n3", metrics: downToN2 },
        ...["path", "cable", "unlisted-alone"].map((cluster) => ({ cluster, name: "n2" })),
      ],
      [
        firedUntil("25m", [
          "CorosyncExpectedVotesTooHigh no-list",
          "CorosyncConfigMismatch unlisted",
          "CorosyncQuorumLost unlisted-alone",
          "CorosyncPathDown path",
          "CorosyncLinkDown cable",
        ]),
      ],
      everyMinute,
    );
  },
);

test("expected votes of an exporter without findings raise none of the tickets about votes", withPrometheus, () => {
  const lowered = { votequorum_expected_votes: "3 1x30", votequorum_total_votes: "3 1x30" };
  play([{ cluster: "old", metrics: lowered }], [firedUntil("25m", [])], everyMinute);
});

test("the ticket about a quorum device counts a node once, even if two jobs scrape it", withPrometheus, () => {
  const metrics = { corosync_qdevice_configured: "1x12", votequorum_qdevice_cast_vote: "0x12" };
  const nodes = ["n1", "n2"].flatMap((name) =>
    ["a", "b"].map((job) => ({ cluster: "c", name, instance: `${name}.${job}`, metrics })),
  );
  const { expr } = rules.find(({ alert }) => alert === "CorosyncQdeviceNotVoting") ?? assert.fail();
  play(nodes, [valueAt("1m", `sum(${expr})`, 2)], everyMinute);
});

test("a finding that ends after 9 minutes raises no ticket", withPrometheus, () => {
  const metrics = { [finding("expected-votes-lowered")]: "1x8 stale" };
  play([{ cluster: "c", metrics }], [firedUntil("15m", [])], everyMinute);
});

test(
  "a configured quorum device without a vote is a ticket, and a leftover registration is none",
  withPrometheus,
  () => {
    const device = (configured: number, registered: number) => ({
      corosync_qdevice_configured: `${configured}x12`,
      votequorum_qdevice_votes: `${configured}x12`,
      votequorum_qdevice_registered: `${registered}x12`,
      votequorum_qdevice_cast_vote: "0x12",
    });
    play(
      [
        { cluster: "removed", metrics: device(0, 1) },
        { cluster: "stopped", metrics: device(1, 0) },
      ],
      [firedUntil("12m", ["CorosyncQdeviceNotVoting stopped"])],
      everyMinute,
    );
  },
);
