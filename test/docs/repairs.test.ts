// A repair starts, stops or powers off a node or a daemon of the cluster, changes votes, or applies corosync.conf. The
// exporter sees neither fencing nor the services, so only the manual gives one, behind its check.
import assert from "node:assert/strict";
import { test } from "node:test";
import { textsInSource } from "./source-texts.ts";

const CLAUSE_START = String.raw`(?:^|[.,:;]\s+|\b(?:and|or|then|first|must|should|(?:has|have) to) )(?<!\bnot \w+ or |\bcan then )`;
const PART_OF_CLUSTER = String.raw`(?:it|them|X|corosync|Pacemaker|SBD|(?:\w+'?s? ){0,3}(?:nodes?|cluster|services|partitions?|side))\b`;

const repairPatterns = [
  String.raw`${CLAUSE_START}(?:(?:re)?start|stop|kill|reboot|reset|power|shut down|fence|reconnect|bring back|move) ${PART_OF_CLUSTER}`,
  String.raw`${CLAUSE_START}(?:keep|put) [^.]*\b(?:off|back)\b`,
  String.raw`${CLAUSE_START}(?:force quorum|add (?:nodes|a quorum device)|plan a downtime)`,
  String.raw`${CLAUSE_START}(?:set|remove|lower|raise|correct|copy|use|make)\b[^.]*(?:corosync\.conf|the same file|auto_tie_breaker|crypto_|token_coefficient|config_version|SBD_|stonith)`,
  String.raw`systemctl (?:(?:re)?start|stop|kill|reload|enable)\b(?![^"]*(?:votequorum-exporter|X))`,
  String.raw`\b(?:pcs|crm) (?:cluster|node|quorum|stonith (?:confirm|fence)|resource)|corosync-cfgtool -[RrHk]|\brm /`,
  String.raw`\brun "(?:pvecm|corosync-quorumtool -[ev])`,
].map((pattern) => new RegExp(pattern, "i"));

const isRepair = (text: string): boolean => repairPatterns.some((pattern) => pattern.test(text));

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
    "First bring back X.",
    "Keep the missing nodes off until their network works.",
    "Add a quorum device, or set auto_tie_breaker.",
    'Under Pacemaker, "pcs stonith confirm X" ends that.',
  ];
  assert.deepEqual(repairs.filter(isRepair), repairs);
  const others = [
    "Do not start or reconnect the missing nodes before you have looked.",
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
