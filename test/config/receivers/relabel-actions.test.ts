// Each action of `alert_relabel_configs`, as Prometheus documents it. test/alerting/delivery/relabelling.thorough.test.ts
// compares with Prometheus itself.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readExporterConfig } from "../../../src/config/config.ts";
import { readYaml } from "../../../src/config/files/yaml.ts";
import { readRelabelRules } from "../../../src/config/receivers/relabel-config.ts";
import { dropsQuorumLostAlert } from "../../../src/config/receivers/relabel-effects.ts";
import { relabel, type RelabelRule } from "../../../src/config/receivers/relabel.ts";
import { assertRefusals, assertResults, each, inMemory } from "../in-memory.ts";

const readList = (file: string) => readYaml("file", inMemory({ file })).then(readRelabelRules);

/** @param rules in YAML's flow style without the braces, and with " THEN " between two rules */
function read(rules: string): Promise<readonly RelabelRule[]> {
  return readList(`[{ ${rules.replaceAll(" THEN ", " }, { ")} }]`);
}

// This test comes first, because a process loads the library only once.
test("a configuration without rules does not wait for the library of regular expressions, which takes megabytes", async () => {
  for (const item of [undefined, await readYaml("file", inMemory({ file: "[]" }))]) {
    assert.deepEqual(await Promise.race([readRelabelRules(item), Promise.resolve("is loading")]), []);
  }
});

test("each action keeps, drops or changes an alert as in Prometheus", async () => {
  const labels = { b: "two", c: "one", a: "one" };
  await assertResults(async (rule) => relabel({ ...labels, empty: "" }, await read(rule)), {
    "source_labels: [a, none, b], target_label: to": { ...labels, to: "one;;two" },
    "source_labels: [a, b], separator: , target_label: to": { ...labels, to: "onetwo" },
    "source_labels: [a], regex: on, target_label: b": labels,
    "target_label: c": { a: "one", b: "two" },
    "action: Keep, source_labels: [a], regex: one": labels,
    "action: keep, source_labels: [a], regex: on": undefined,
    "action: drop, source_labels: [a], regex: one": undefined,
    "action: drop, source_labels: [a], regex: on": labels,
    "action: keepequal, source_labels: [a], target_label: c": labels,
    "action: keepequal, source_labels: [a], target_label: b": undefined,
    "action: dropequal, source_labels: [a], target_label: c": undefined,
    "action: dropequal, source_labels: [a], target_label: b": labels,
    // `printf one | md5sum` ends with 82.
    "action: hashmod, source_labels: [a], target_label: to, modulus: 256": { ...labels, to: String(0x82) },
    "action: labelmap, regex: '(?P<name>b)', replacement: 'x_${name}_$1'": { ...labels, x_b_b: "two" },
    "action: labelmap, regex: a|b, replacement: to": { ...labels, to: "two" },
    "action: labelmap, regex: b|c, replacement: to": { ...labels, to: "one" },
    "action: labeldrop, regex: a|b": { c: "one" },
    "action: labelkeep, regex: a|.*name": { a: "one" },
  });
});

test("variables in a replacement are expanded as by Go's regexp.Expand", async () => {
  const rule = "source_labels: [a], regex: '(.)(?P<rest>.*)', target_label: a";
  const expand = async (text: string) => relabel({ a: "one" }, await read(`${rule}, replacement: '${text}'`))?.["a"];
  await assertResults(expand, {
    $0: "one",
    "$2-$1": "ne-o",
    "${1}x": "ox",
    "-$1x": "-",
    "$rest${rest}": "nene",
    $$1$3: "$1",
  });
});

test("a change of case maps each letter to one letter, as in Go", async () => {
  const change = async (action: string) =>
    relabel({ a: "İßäB" }, await read(`action: ${action}, source_labels: [a], target_label: a`));
  await assertResults(change, { lowercase: { a: "ißäb" }, uppercase: { a: "İßÄB" } });
});

test("a rule is refused if it lacks a key that its action needs, or has one that its action would ignore", async () => {
  for (const action of ["replace", "hashmod", "lowercase", "uppercase", "keepequal", "dropequal"])
    await assertRefusals(read, { [`action: ${action}`]: new RegExp(`a target_label .* for the action ${action}$`) });
  for (const [rule, keys] of [
    ["action: uppercase, target_label: a", ["replacement"]],
    ["action: dropequal, target_label: a", ["separator", "regex", "modulus", "replacement"]],
    ["action: labelkeep", ["separator", "modulus", "target_label", "replacement"]],
  ] as const) {
    for (const key of keys)
      await assertRefusals(read, { [`${rule}, ${key}: 2`]: new RegExp(`${key}: expected no ${key} `) });
  }
  await assertRefusals(read, {
    "action: rename": /^file:1: action: "rename"/,
    "target_label: 1a": /^file:1: target_label: "1a"/,
    "action: hashmod, target_label: a, modulus: 0": /a modulus above 0/,
    ...each(["modulus: 2x", "modulus: -2"], /a whole number/),
    ...each(["action: labelmap, replacement: 1a", "action: labelmap, replacement: a-b"], /^file:1: replacement: /),
  });
  await assertRefusals(readList, { "-": /a rule after the dash/ });
});

test("each form of a repetition counts towards the size of a regular expression, and ordinary ones are accepted", async () => {
  const withCount = (count: string) => read(`action: keep, regex: '(${"a".repeat(200)})${count}'`);
  await assertRefusals(withCount, each(["{999}", "{999,}", "{10,999}", "{999}b{0}"], /smaller counts/));
  await withCount("{2}");
  await read("action: keep, regex: 'a{100}b{100}c{100}'");
});

test("rules are refused if they merge alerts of any one kind, even behind a rule that selects a cluster", async () => {
  const merging = ["QuorumLost", "MembershipStuck", "NodeReset", "PeerVanished"].map(
    (name) => `source_labels: [alertname], regex: Corosync${name}, target_label: node_name, replacement: a`,
  );
  const selecting = "action: keep, source_labels: [cluster_name], regex: shop THEN action: labeldrop, regex: node_name";
  await assertRefusals(read, each([...merging, selecting], /keep the label node_name/));
  await read("source_labels: [severity], regex: critical, target_label: peer_name, replacement: none");
});

test("rules count as dropping every page only if that does not depend on the names of cluster and node", async () => {
  const keepProd = "action: keep, source_labels: [env], regex: prod";
  await assertResults(async (rules) => dropsQuorumLostAlert(await read(rules), {}), {
    "action: drop, source_labels: [severity, source], regex: critical;node": true,
    "action: keep, source_labels: [env, cluster_name], regex: ;shop": false,
    "action: keepequal, source_labels: [env], target_label: node_name": false,
    [`action: dropequal, source_labels: [node_name], target_label: env THEN ${keepProd}`]: true,
    [`source_labels: [node_name], target_label: env THEN ${keepProd}`]: false,
  });
});

test("an Alertmanager's own rules follow the common ones, and it may drop the pages if another one gets them", async () => {
  const file = `alerting:
  alert_relabel_configs: [{ target_label: team, replacement: infra }]
  alertmanagers: [{ url: "http://tickets", alert_relabel_configs: [{ action: drop }] }]`;
  const flags = ["--alertmanager.url=http://pager", "--alertmanager.config.file=file"];
  const { alertmanagers, warnings } = await readExporterConfig(flags, {}, undefined, inMemory({ file }));
  assert.deepEqual(
    alertmanagers.map(({ relabelRules }) => relabelRules?.map(({ action }) => action)),
    [["replace"], ["replace", "drop"]],
  );
  assert.deepEqual(warnings, []);
});
