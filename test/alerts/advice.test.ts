// An alert or a dashboard may be read after the cluster has fenced, failed over or healed, and has to be safe to obey then.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { WITH_PUSH_RULES } from "./promtool.ts";
import { groupsIn, rules } from "./shipped.ts";

const STEP =
  "power|stop|start|restart|reboot|reset|shut|switch|turn|kill|fence|force|reload|reconnect|repair|disconnect|unplug|remove|delete|discard|make sure";

/** One of these verbs where a clause begins or after a word of obligation, or a command that changes a cluster. */
const ORDER = new RegExp(
  String.raw`(^|[.,:;}]\s+|\b(and|or|then|so|now|first|must|should|(has|have|needs?) to) )(${STEP})\b|\b(must|should) be\b|\b(systemctl|pcs|pvecm|crm|corosync-quorumtool -[ev])\b`,
  "im",
);

const isOrder = (text: string): boolean => ORDER.test(text);

test("an order is told from a description and from a warning", () => {
  const orders = ["Power its nodes off.", "Pick a side, and stop it.", "It must be fenced.", "Run pvecm expected 1."];
  assert.deepEqual(orders.filter(isOrder), orders);
  assert.deepEqual(["Do not reconnect them.", "It has lost power.", "It may be reset."].filter(isOrder), []);
});

test("no annotation orders a step that can stop a service or lose data", () => {
  const allRules = WITH_PUSH_RULES.flatMap(groupsIn).flatMap((group) => group.rules);
  assert.deepEqual(allRules.flatMap(({ annotations = {} }) => Object.values(annotations)).filter(isOrder), []);
});

test("no text in a dashboard orders a step that can stop a service or lose data", () => {
  for (const name of ["cluster", "fleet"]) {
    const json = readFileSync(`dashboards/votequorum-${name}.json`, "utf8");
    const texts =
      json.match(/(?<="(description|title|titleFormat|text|noValue|content)": ")(\\.|[^"\\])+/g) ?? assert.fail();
    assert.deepEqual(texts.filter(isOrder), []);
  }
});

test("each page about one cluster says how to look at it", () => {
  const pages = rules.filter(
    ({ alert, labels }) => labels?.["severity"] === "critical" && alert !== "CorosyncManyClustersDown",
  );
  for (const { alert, annotations } of pages) {
    assert.match(annotations?.["description"] ?? "", /votequorum-exporter status --cluster/, alert);
  }
});
