// Each sentence once. The other tests compare codes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Cause, causeCodes } from "../../src/api/incidents.ts";
import { createFaultWithCause } from "../../src/why/causes/decide.ts";
import { faultExtentOf } from "../../src/why/causes/extent.ts";
import type { Fault } from "../../src/why/causes/fault.ts";
import { incidentHeadline } from "../../src/why/text/headline.ts";
import type { Impact } from "../../src/why/incidents/impact.ts";
import type { Incident } from "../../src/why/incidents/incidents.ts";
import type { InquoratePeriod } from "../../src/why/timeline/inquorate.ts";
import type { Downtime } from "../../src/why/timeline/timeline.ts";
import { explainFault } from "../../src/why/text/text.ts";
import { shortName } from "../helpers/journals.ts";

const period = { nodes: [3], startMs: 0, endMs: 1 };
const raise = { ...period, from: 3, to: 5, isDecrease: false };
const faultOf = (cause: Cause) => createFaultWithCause({ name: "", cause }, faultExtentOf([period]));
const message = (cause: Cause, more: Partial<Fault> = {}) =>
  explainFault({ ...faultOf(cause), links: [1], expectedVotes: [raise], ...more }, shortName).message;

/** What each must say, and the possibilities that it must leave open. */
const sentences: Readonly<Record<Cause, RegExp>> = {
  "shut-down": /^n3 was shut down or rebooted cleanly/,
  stopped: /^corosync on n3 was stopped cleanly/,
  crashed: /^corosync on n3 crashed or was killed/,
  ended: /^corosync on n3 exited: either .*stopped, or .*crashed/,
  hung: /^corosync on n3 hung while the host kept running/,
  paused: /^corosync on n3 got no CPU time: .*virtual machine.*overloaded.*disk/,
  reset: /^n3 went down without a clean shutdown: power.*crash.*fencing/,
  "power-failure": /at the same time .*probably a power failure/,
  "seems-stopped": /^n3 left as if corosync had been stopped/,
  "seems-hung": /^n3 left although the links were up: .*stopped.*hangs.*packets/,
  vanished: /^Contact with n3 was lost: network.*power.*crash.*pause/,
  removed: /^n3 left, and expected votes fell.*removed.*allow_downscale/,
  alone: /^n3 lost contact with all other nodes\. Either/,
  isolated: /^n3 was cut off from the ring network/,
  split: /^The ring network split: n3/,
  apart: /could not reach each other.*unknown on which side/,
  path: /^The network path between n3.* was broken/,
  "packet-loss": /links stayed up: packet loss.*MTU.*overload/,
  interrupted: /of n3 was interrupted without any node leaving: .*network.*host/,
  stalled: /^The token stopped circulating without any node leaving: .*network.*host/,
  link: /^n3 lost link 1; no node left/,
  qdevice: /^The quorum device stopped voting for n3/,
  expected: /^Expected votes were changed from 3 to 5, as seen by n3/,
  quorum: /^n3 lost quorum for an unknown reason/,
  reconfigured: /^The configuration changed on n3: /,
};

test("the message for each cause states what is known and lists the remaining possibilities", () => {
  for (const cause of causeCodes) assert.match(message(cause), sentences[cause]);
});

test("the text of an uncertain fault says what is uncertain", () => {
  for (const [cause, uncertainty, expected] of [
    ["vanished", "not-noticed", /^n3 was dropped, but recorded nothing\. The journals contradict/],
    ["vanished", "not-missed", /^n3 recorded an outage, but was not dropped\. The journals contradict/],
    ["vanished", "stood-still", /stood still for a part of that time/],
    ["vanished", "found-late", /^n3 was found missing: corosync has not been started there, or /],
    ["alone", "found-late", /^n3 has not reached any other node\. Either its/],
    ["isolated", "found-late", /^corosync ran on n3, but did not reach .*network.*authkey/],
    ["apart", "found-late", /, but they did not reach each other: /],
    ["reset", "undated", /The time is a guess/],
    ["stalled", "may-have-left", /^The token stopped circulating: /],
    ["interrupted", "may-have-left", /of n3 was interrupted: /],
  ] as const)
    assert.match(message(cause, { uncertainty }), expected);
});

test("a downtime of unknown time is reported without a time", () => {
  const hang: Downtime = { ...period, node: 3, kind: "hung", isUndated: true };
  assert.match(
    message("vanished", { uncertainty: "stood-still", downtimes: [hang] }),
    / At some point in that time, corosync on n3 hung\.$/,
  );
});

test("a message says 'again' only if it has already mentioned the same kind of downtime for the same node", () => {
  const stop: Downtime = { ...period, node: 3, kind: "ended", hasCrashed: false, isUndated: true };
  const after = (first: Partial<Downtime>) => message("vanished", { downtimes: [{ ...stop, ...first }, stop] });
  assert.match(after({}), /stopped cleanly\. .* stopped cleanly again\.$/);
  assert.match(after({ isUndated: false }), /stopped cleanly again\.$/);
  assert.doesNotMatch(after({ isUndated: false, node: 2 }), /again/);
  assert.doesNotMatch(after({ isUndated: false, hasCrashed: true }), /again/);
});

test("a boot after a fault is described as fencing, a reset or a clean shutdown only if the evidence shows that", () => {
  const after = (cause: Cause, kind: Downtime["kind"]) => message(cause, { boots: [{ ...period, node: 3, kind }] });
  assert.match(after("isolated", "reset"), /Then n3 was reset: probably fenced/);
  assert.match(after("vanished", "reset"), /Later n3 booted without having been shut down\.$/);
  assert.match(after("isolated", "shut-down"), /Then n3 was shut down cleanly\.$/);
  assert.match(after("isolated", "rebooted"), /Later n3 booted\.$/);
});

test("retransmits over multicast are not blamed on congestion alone", () => {
  const degradation = {
    ...period,
    by: 3,
    signs: ["retransmits"],
    abnormalRetransmits: 99,
    links: [],
    isMulticast: true,
  } as const;
  assert.match(message("packet-loss", { degradations: [degradation] }), /multicast that is not forwarded/);
});

test("the headline describes each kind of impact, omits a duration of zero, and says 'up to' for an inexact one", () => {
  const loss: InquoratePeriod = {
    ...period,
    begin: "loss",
    end: "regained",
    leastMs: 9000,
    mostMs: 9000,
    isPartOfShutdown: false,
  };
  const lossOf = (part: InquoratePeriod) => ({ ...part, parts: [part] as const });
  const said = (impact: Impact, more: Partial<Incident> = {}) =>
    incidentHeadline(
      {
        startMs: 0,
        endMs: 1,
        faults: [faultOf("isolated")],
        impact,
        quorumLost: [3],
        losses: [lossOf(loss)],
        outages: [],
        mayHaveMoreOutages: false,
        outageMs: 0,
        possibleOutages: [],
        unrecorded: [],
        configured: [1, 3],
        lostMs: 9000,
        maxLostMs: 9000,
        isKept: false,
        blockedMs: 0,
        mayBeBlockedLonger: false,
        ...more,
      },
      shortName,
    );
  const lost = { kind: "quorum-lost", awaited: [] } as const;
  assert.equal(said(lost, { losses: [lossOf({ ...loss, leastMs: 0, mostMs: 0 })] }), "n3 lost quorum");
  assert.equal(said(lost, { losses: [lossOf({ ...loss, leastMs: 4000 })] }), "n3 lost quorum for up to 9 s");
  const outage = { nodes: [1], startMs: 0, endMs: 9000, withoutData: [], isClusterWide: true, isWhole: true };
  assert.equal(said(lost, { outages: [outage], outageMs: 9000 }), "No node had quorum for 9 s");
  assert.equal(said(lost, { outages: [outage], mayHaveMoreOutages: true }), "No node had quorum for at least 9 s");
  assert.equal(
    said(lost, { losses: [loss, { ...loss, nodes: [1] }].map(lossOf), blockedMs: 7000 }),
    "All nodes lost quorum for up to 9 s; the cluster was also blocked for 7 s",
  );
  assert.match(
    said({ kind: "split-brain", sides: [[1], [3]], lengthMs: 5, reset: [3] }),
    /had quorum until the reset of n3$/,
  );
  assert.equal(
    said({ kind: "split-brain", sides: [[1, 2], [3]], lengthMs: 5_000, reset: [] }),
    "Split brain: n1 and n2 were separated from n3, and both sides had quorum for 5 s",
  );
  assert.match(said({ kind: "all-down", lengthMs: 9000 }, { losses: [] }), /^All nodes were down/);
  assert.equal(said({ kind: "quorum-kept" }, { endMs: Infinity }), "Quorum was kept (not everything is back yet)");
  assert.match(said({ kind: "unknown", down: [3] }), /^corosync was down on n3; .* unknown$/);
  assert.equal(said({ kind: "unknown", down: [] }), "No node recorded a loss of quorum");
});

test("resets at the same time are not called a power failure if the log shows a watchdog", () => {
  const said = (kind: "watchdog" | "fenced") => {
    const facts = [{ kind, nodeId: 3, timeMs: 0, isCause: false, message: "", quotes: [] }];
    const { message, nextSteps } = explainFault(faultOf("power-failure"), shortName, { facts, manager: "proxmox" });
    return [message, ...nextSteps].join(" ");
  };
  assert.doesNotMatch(said("watchdog"), /power/);
  // The survivors also fence nodes that have lost power.
  assert.match(said("fenced"), /probably a power failure/);
});

test("on Proxmox VE, the watchdog's log is to be read on the node that was reset", () => {
  const boots = [{ ...period, node: 3, kind: "reset" } as const];
  const { nextSteps } = explainFault({ ...faultOf("isolated"), boots }, shortName, { facts: [], manager: "proxmox" });
  assert.match(nextSteps.join(), /watchdog-mux[^"]*" on n3/);
});
