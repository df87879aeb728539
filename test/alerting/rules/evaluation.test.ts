// When each alert opens and resolves, with the times that the manual states.
import assert from "node:assert/strict";
import { test } from "node:test";
import { flagBits } from "../../../src/state/quorum/flags.ts";
import { at, config } from "../../helpers/events.ts";
import { ABSENT, ALL, DEVICE, LOSS, RESET, scriptedNode, STUCK, VANISHED } from "./scripted-node.ts";

test("a quorum loss fires at once, resolves 30 s after quorum is back, and ends at the time of that return", () => {
  const node = scriptedNode();
  node.wait(200);
  node.cutTo([1]);
  assert.deepEqual([node.open(), node.phase(LOSS)], [[LOSS], "firing"]);
  node.wait(10);
  assert.equal(node.phase(LOSS), "firing");
  node.form(ALL);
  node.wait(29);
  assert.deepEqual([node.phase(LOSS), node.resolvedKeys], ["recovering", []]);
  node.wait(5);
  assert.deepEqual(node.alert(LOSS).phase, { kind: "resolved", endsAtMs: at(210_000).realtimeMs });
  assert.deepEqual(node.resolvedKeys, [LOSS]);
});

test("a second quorum loss within 30 s keeps the alert's start time, and a later one gets a new start time", () => {
  for (const [pauseSeconds, openedMs] of [
    [20, 0],
    [40, 40_000],
  ] as const) {
    const node = scriptedNode();
    node.cutTo([1]);
    node.form(ALL);
    node.wait(pauseSeconds);
    node.cutTo([1]);
    assert.equal(node.alert(LOSS).openedAtMs, at(openedMs).realtimeMs);
  }
});

test("the third incident in a row resolves only after 2 minutes, and a quiet time starts the count again", () => {
  for (const members of [[1], [1, 2]]) {
    const node = scriptedNode();
    const openAfterIncident = () => {
      node.cutTo(members);
      node.form(ALL);
      node.wait(40);
      return node.open().length;
    };
    node.wait(200);
    assert.deepEqual([1, 2, 3].map(openAfterIncident), [0, 0, 1]);
    node.wait(80);
    assert.deepEqual(node.open(), []);
    node.wait(130);
    assert.equal(openAfterIncident(), 0);
  }
});

test("a corosync that has crashed or hangs pages after 2 minutes, and one that was stopped never", () => {
  for (const condition of ["crashed", "frozen", "stopped"] as const) {
    const node = scriptedNode();
    node.setCorosync(condition);
    node.wait(119);
    assert.deepEqual(node.open(), []);
    node.wait(1);
    assert.deepEqual(node.open(), condition === "stopped" ? [] : [LOSS]);
  }
});

test("a clean stop between two short outages restarts the 2-minute wait for a page", () => {
  const node = scriptedNode();
  node.startCorosync([1]);
  node.wait(100);
  node.setCorosync("stopped");
  node.startCorosync([1]);
  node.wait(100);
  assert.deepEqual(node.open(), []);
  node.wait(20);
  assert.equal(node.phase(LOSS), "firing");
});

test("the third crash in a row pages, unless the crashes are as short as a clean exit or minutes apart", () => {
  function pagesOf(downSeconds: number, upSeconds: number): readonly number[] {
    const node = scriptedNode();
    return [1, 2, 3].map(() => {
      node.startCorosync(ALL);
      node.wait(upSeconds);
      node.setCorosync("crashed");
      node.wait(downSeconds);
      return node.open().length;
    });
  }
  assert.deepEqual(pagesOf(14, 100), [0, 0, 1]);
  assert.deepEqual(pagesOf(8, 100), [0, 0, 0]);
  assert.deepEqual(pagesOf(14, 130), [0, 0, 0]);
});

test("after a restart of corosync, an open quorum alert fires again only if the node cannot rejoin for 2 minutes", () => {
  const node = scriptedNode();
  node.cutTo([1]);
  assert.equal(node.phase(LOSS), "firing");
  node.setCorosync("stopped");
  node.startCorosync([1]);
  node.wait(118);
  assert.deepEqual([node.open(), node.phase(LOSS)], [[LOSS], "unconfirmed"]);
  node.wait(2);
  assert.equal(node.phase(LOSS), "firing");
  node.form(ALL);
  assert.equal(node.phase(LOSS), "recovering");
});

test("stuck membership fires one alert, and a crash of corosync during it fires no second one", () => {
  const node = scriptedNode();
  node.hangInSync();
  node.wait(8);
  assert.deepEqual(node.open(), []);
  node.wait(20);
  assert.deepEqual([node.phase(STUCK), node.alert(STUCK).beganAt], ["firing", at(12_000)]);
  node.setCorosync("crashed");
  node.wait(200);
  assert.deepEqual([node.open(), node.phase(STUCK)], [[STUCK], "firing"]);
  node.startCorosync(ALL);
  node.wait(34);
  assert.deepEqual(node.resolvedKeys, [STUCK]);
});

test("if membership gets stuck while CorosyncQuorumLost is open, that alert fires again and no second one opens", () => {
  const node = scriptedNode();
  node.cutTo([1]);
  node.form(ALL);
  node.hangInSync();
  node.wait(20);
  assert.deepEqual([node.open(), node.phase(LOSS)], [[LOSS], "firing"]);
});

test("the alert for a reset fires for an hour, a second reset is a new incident, and a clean reboot raises none", () => {
  const node = scriptedNode();
  node.bootAfter("shutdown");
  node.startCorosync(ALL);
  assert.deepEqual(node.open(), []);
  for (const bootMs of [0, 3_590_000]) {
    node.bootAfter("reset");
    node.startCorosync(ALL);
    assert.equal(node.alert(RESET).openedAtMs, at(bootMs).realtimeMs);
    assert.equal(node.phase(RESET), "firing");
    node.wait(3_590);
    assert.equal(node.phase(RESET), "firing");
  }
  node.wait(40);
  assert.deepEqual(node.open(), []);
});

test("the alert for a reset waits a minute if corosync does not start, because the host may be a clone", () => {
  const node = scriptedNode();
  node.bootAfter("reset");
  node.wait(58);
  assert.notEqual(node.phase(RESET), "firing");
  node.wait(2);
  assert.equal(node.phase(RESET), "firing");
});

test("a node that vanishes raises one alert at once, and a cleanly stopped node raises one after 10 minutes", () => {
  const node = scriptedNode();
  node.cutTo([1, 2]);
  assert.equal(node.phase(VANISHED), "firing");
  node.wait(700);
  assert.deepEqual(node.open(), [VANISHED]);
  node.form(ALL);
  node.wait(400);
  node.form([1, 2]);
  node.wait(599);
  assert.deepEqual(node.open(), []);
  node.wait(3);
  assert.deepEqual(node.open(), [ABSENT]);
  node.form(ALL);
  node.wait(30);
  assert.deepEqual(node.resolvedKeys, [VANISHED, ABSENT]);
});

test("the 10-minute wait for a stopped node survives a restart of the exporter, but not the node's return or a restart of corosync", () => {
  for (const step of ["exporter", "return", "corosync"]) {
    const node = scriptedNode();
    node.form([1, 2]);
    node.wait(400);
    if (step === "exporter") node.restartExporter();
    if (step === "corosync") node.startCorosync([1, 2]);
    if (step === "return") node.form(ALL);
    node.form([1, 2]);
    assert.deepEqual(node.open(), [], step);
    node.wait(400);
    assert.deepEqual(node.open(), step === "exporter" ? [ABSENT] : [], step);
  }
});

test("a node without quorum raises only CorosyncQuorumLost, and no alert about its peers or the quorum device", () => {
  const node = scriptedNode({ settings: { hasQdevice: true } });
  node.cutTo([1]);
  node.wait(700);
  assert.deepEqual(node.open(), [LOSS]);
});

test("an alert about another node stays open while corosync is stopped here, and ends when that node is removed", () => {
  const node = scriptedNode();
  node.cutTo([1, 2]);
  node.setCorosync("stopped");
  node.wait(100);
  assert.deepEqual(node.open(), [VANISHED]);
  node.startCorosync([1, 2]);
  node.configure({ settings: config([1, 2]) });
  node.wait(34);
  assert.deepEqual(node.resolvedKeys, [VANISHED]);
  assert.match(node.description(VANISHED), /no longer waiting for node3/);
});

test("a quorum device raises no alert while it votes, and one 10 minutes after it stops", () => {
  const node = scriptedNode({
    settings: { hasQdevice: true },
    flags: flagBits.qdevice_registered | flagBits.qdevice_cast_vote,
  });
  node.wait(700);
  assert.deepEqual(node.open(), []);
  node.configure({ flags: 0 });
  node.wait(600);
  assert.deepEqual(node.open(), [DEVICE]);
});

test("a quorum loss counts as missed unless Alertmanager accepted its alert, or CorosyncNodeReset reports it", () => {
  for (const [end, hasAlertmanagers, missed] of [
    ["unsent", true, 1],
    ["accepted", true, 0],
    ["reset", true, 0],
    ["reset", false, 1],
  ] as const) {
    const node = scriptedNode({ facts: { hasAlertmanagers } });
    node.cutTo([1]);
    if (end === "accepted") node.accept(LOSS);
    if (end === "reset") node.bootAfter("reset");
    node.startCorosync(ALL);
    node.wait(8_000);
    assert.equal(node.evaluation().missed, missed, end);
  }
});

test("alerts and routes stay the same objects while nothing changes, so that nothing is saved or sent again", () => {
  const node = scriptedNode();
  node.cutTo([1, 2]);
  node.wait(2);
  node.accept(VANISHED);
  const { alerts, routes } = node.evaluation();
  node.wait(10);
  node.accept(VANISHED);
  assert.equal(node.evaluation().alerts, alerts);
  assert.equal(node.evaluation().routes, routes);
});

test("after hours without any alert, a hang still pages", () => {
  const node = scriptedNode();
  node.wait(8_000);
  node.wait(10);
  node.setCorosync("frozen");
  node.wait(120);
  assert.deepEqual(node.open(), [LOSS]);
});

test("Alertmanager's acceptance of one alert does not count for another", () => {
  const node = scriptedNode();
  node.cutTo([1, 2]);
  node.cutTo([1]);
  node.accept(VANISHED);
  assert.deepEqual(
    [LOSS, VANISHED].map((key) => node.alert(key).acceptedLabels?.["alertname"]),
    [undefined, "CorosyncPeerVanished"],
  );
});

test("an alert that an earlier process may have left open is not resolved until the cluster works on this node", () => {
  const node = scriptedNode();
  node.bootAfter("shutdown");
  node.startCorosync([1]);
  assert.equal(node.alert(LOSS).text, undefined);
  node.wait(10);
  node.form(ALL);
  assert.equal(node.phase(LOSS), "resolved");
});

test("a restarted exporter resolves nothing before it could have noticed a lost token", () => {
  const node = scriptedNode();
  node.restartExporter();
  // The token timeout of this cluster is 1 s.
  node.wait(0.5);
  assert.equal(node.phase(LOSS), "idle");
  node.wait(0.5);
  assert.equal(node.phase(LOSS), "resolved");
});
