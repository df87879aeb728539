// A repair starts, stops or powers off a node or a daemon of the cluster, changes votes, or applies corosync.conf. The
// exporter sees neither fencing nor the services, so only the manual gives one, behind its check.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isRepair } from "./repair-pattern.ts";
import { textsInSource } from "./source-texts.ts";

test("a repair is told from a description, a warning, a way to look, and advice about the exporter", () => {
  const repairs = [
    'corosync is not running: start it with "systemctl start corosync"',
    "If the ID was changed, move this node's services away and restart corosync.",
    "Decide which has the better data, stop the services in the other one, and power its nodes off.",
    'When all nodes are members again, run "corosync-cfgtool -R".',
    'If corosync.conf is the same on all nodes, run "corosync-quorumtool -e X".',
    "While all nodes are members, remove X from corosync.conf on all nodes.",
    "A reload cannot change an address. Put the old address back first.",
    "Use the same corosync.conf on all nodes.",
    "You need to restart corosync.",
    "Pick a side, and stop it.",
    "It must be fenced.",
    "Run pvecm expected 1.",
    "{{ end }} Switch off the other node.",
    "Make sure that it is off.",
    "Then repair the network.",
    "First bring back X.",
    "Keep the missing nodes off until their network works.",
    "Add a quorum device, or set auto_tie_breaker.",
    'Under Pacemaker, "pcs stonith confirm X" ends that.',
  ];
  assert.deepEqual(repairs.filter(isRepair), repairs);
  const others = [
    "Do not start or reconnect the missing nodes before you have looked.",
    "It has lost power, and may be reset.",
    "The next node failure can stop the cluster.",
    'Expected votes are X, as after "corosync-quorumtool -e" or "pvecm expected".',
    'Check "systemctl status corosync-qdevice".',
    "Report the error, and restart the exporter if it lasts.",
    'Run "systemctl reload votequorum-exporter".',
  ];
  assert.deepEqual(others.filter(isRepair), []);
});

test("no text in src orders a repair", () => {
  // The help is part of the manual, and reports nothing. test-alert advises only about the exporter and its receivers.
  const texts = textsInSource().filter(
    ({ path }) => !["commands/help/topics.ts", "commands/test-alert.ts"].includes(path),
  );
  assert.ok(texts.some(({ text }) => text.startsWith("Do not reconnect")));
  assert.deepEqual(
    texts.filter(({ text }) => isRepair(text)),
    [],
  );
});
