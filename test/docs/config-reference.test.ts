// docs/reference/config-file.md has the keys and defaults of the parser, which is asked by giving it files.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { inspect } from "node:util";
import { marked, type MarkedToken } from "marked";
import { ignoredKeys, readReceiversFile } from "../../src/config/receivers/receivers-file.ts";
import { UsageError } from "../../src/config/usage-error.ts";
import { errorText } from "../../src/text.ts";
import { inMemory } from "../config/in-memory.ts";
import { ROOT } from "../helpers/pages.ts";

interface DocumentedKey {
  readonly key: string;
  /** The default, if the page gives it as a value that can be written. */
  readonly byDefault: string | undefined;
  readonly takenBy: string;
}

/** A map in the file, with the keys that it needs to be valid. */
interface Place {
  readonly heading: string;
  /** The kind of receiver, if the map is an entry. */
  readonly kind?: string;
  readonly needed?: object;
  readonly file: (map: object) => object;
}

const page = readFileSync(join(ROOT, "docs/reference/config-file.md"), "utf8");
const url = "https://ntfy.sh/topic";

function entry(kind: string, list: string, needed: object): Place {
  return { heading: "An entry", kind, needed, file: (map) => ({ [list]: [map] }) };
}

function belowEntry(heading: string, needed: object = {}, wrap = (map: object): object => map): Place {
  return { heading, needed, file: (map) => ({ webhooks: [{ url, [heading]: wrap(map) }] }) };
}

const places: readonly Place[] = [
  { heading: "Top level", file: (map) => map },
  entry("phone", "notify", { url }),
  entry("mail", "notify", { url: "smtp://localhost?to=root" }),
  entry("heartbeat", "heartbeats", { url }),
  entry("webhook", "webhooks", { url }),
  entry("Alertmanager", "alertmanagers", { static_configs: [{ targets: ["am:9093"] }] }),
  belowEntry("basic_auth", { username: "a" }),
  belowEntry("authorization", { credentials: "a" }),
  belowEntry("http_headers", {}, (map) => ({ "X-Header": map })),
  belowEntry("tls_config"),
  { heading: "static_configs", file: (map) => ({ alertmanagers: [{ static_configs: [map] }] }) },
  { heading: "alerting", file: (map) => ({ alerting: map }) },
  {
    heading: "alert_relabel_configs",
    needed: { target_label: "team" },
    file: (map) => ({ alerting: { alert_relabel_configs: [map] } }),
  },
];

function documentedKeys(heading: string): readonly DocumentedKey[] {
  const tokens = marked.lexer(page.slice(page.indexOf(`\n## ${heading}\n`))) as readonly MarkedToken[];
  const { header, rows } = tokens.find((token) => token.type === "table") ?? assert.fail(heading);
  return rows.flatMap((row) => {
    const cell = (column: string) => row[header.findIndex(({ text }) => text === column)]?.text ?? "";
    const [byDefault] = codeIn(cell("Default"));
    return codeIn(cell("Key")).map((key) => ({ key, byDefault, takenBy: cell("Taken by") || "all" }));
  });
}

function codeIn(text: string): readonly string[] {
  return [...text.matchAll(/`([^`]+)`/g)].map(([, code = ""]) => code);
}

/** @param takenBy "all", "all but mail and Alertmanager", or one kind */
function isTaken({ takenBy }: DocumentedKey, kind: string | undefined): boolean {
  const isNamed = kind !== undefined && takenBy.split(" ").includes(kind);
  return takenBy.startsWith("all") ? !isNamed : isNamed;
}

/** Resolves with the configuration as text, or with the error. */
async function parse({ file, needed }: Place, keys: object): Promise<string> {
  const files = { "config.yml": JSON.stringify(file({ ...keys, ...needed })) };
  try {
    return inspect({ ...(await readReceiversFile("config.yml", {}, inMemory(files))), files: undefined }, { depth: 6 });
  } catch (error) {
    assert.ok(error instanceof UsageError);
    return errorText(error);
  }
}

/** The keys that the parser offers when it refuses this one, or undefined if it knows the key. */
async function offeredInsteadOf(key: string, place: Place): Promise<readonly string[] | undefined> {
  return /expected only (.+)$/.exec(await parse(place, { [key]: null }))?.[1]?.split(", ");
}

for (const place of places) {
  const { heading, kind } = place;
  const documented = documentedKeys(heading).filter((each) => isTaken(each, kind));

  test(`the reference lists exactly the keys that the parser takes: ${kind ?? heading}`, async () => {
    const accepted: string[] = [];
    // For mail, the parser first offers the keys of all entries of `notify`, and then refuses some of them.
    for (const key of (await offeredInsteadOf("unknown", place)) ?? []) {
      if ((await offeredInsteadOf(key, place)) === undefined) accepted.push(key);
    }
    assert.deepEqual(documented.map(({ key }) => key).sort(), accepted.sort());
  });

  const withDefault = documented.filter(({ byDefault }) => byDefault !== undefined);
  if (withDefault.length === 0) continue;
  test(`writing a default of the reference changes nothing: ${kind ?? heading}`, async () => {
    const without = await parse(place, {});
    assert.match(without, /^\{/);
    for (const { key, byDefault } of withDefault) assert.equal(await parse(place, { [key]: byDefault }), without, key);
  });
}

test("the reference lists the sections of prometheus.yml that are ignored", () => {
  assert.deepEqual(codeIn(/sections are ignored: (.+?)\. /.exec(page)?.[1] ?? ""), ignoredKeys);
});
