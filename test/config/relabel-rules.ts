// Reads `alert_relabel_configs` from a text, as the exporter reads it from its file.
import type { TestContext } from "node:test";
import { readYaml } from "../../src/config/files/yaml.ts";
import { readRelabelRules } from "../../src/config/receivers/relabel-config.ts";
import type { RelabelRule } from "../../src/config/receivers/relabel.ts";
import { folderOf } from "../helpers/folder.ts";

/** @param rules each in YAML's flow style, without the braces */
export function rulesText(rules: readonly string[]): string {
  return rules.map((rule) => `- { ${rule} }\n`).join("");
}

export async function readRules(t: TestContext, rules: readonly string[]): Promise<readonly RelabelRule[]> {
  const folder = folderOf(t, { "rules.yml": rulesText(rules) });
  return readRelabelRules(await readYaml(`${folder}/rules.yml`));
}
