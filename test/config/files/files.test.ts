// What all configuration files share: YAML, the types of values, encodings, and the reason why a file cannot be read.
import assert from "node:assert/strict";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { test, type TestContext } from "node:test";
import { readSystemCaBundles } from "../../../src/config/client/system-authorities.ts";
import {
  readBoolean,
  readChoice,
  readDurationMs,
  readHeaderValue,
  readKnownKeys,
  type YamlItem,
} from "../../../src/config/files/item.ts";
import { decodeText, readBytes, readErrorText } from "../../../src/config/files/read.ts";
import { readYaml } from "../../../src/config/files/yaml.ts";
import { assertRefusals, assertResults, each, type Files, inMemory } from "../in-memory.ts";

const yaml = (file: string, skipsMistakes = false) => readYaml("file", { ...inMemory({ file }), skipsMistakes });

function plain({ value }: YamlItem): unknown {
  if (value instanceof Map) return Object.fromEntries([...value].map(([key, item]) => [key, plain(item)]));
  return Array.isArray(value) ? value.map(plain) : value;
}

test("aliases and merge keys are resolved, where a map's own key wins, and then the first merged one", async () => {
  await assertResults((text) => yaml(text).then(plain), {
    "[&x a, *x]": ["a", "a"],
    "{ <<: [{ a: 1, b: 1 }, { b: 2, c: 2 }], a: 0 }": { a: "0", b: "1", c: "2" },
    "{ <<: { a: 1 }, b }": { a: "1", b: undefined },
    "---\n---\na: ~\n---\n": { a: undefined },
  });
});

test("merge keys may copy 10,000 keys and no more, so that a small file cannot fill the memory", async () => {
  const keys = Array.from({ length: 100 }, (_, index) => `k${index}: v`).join();
  const merging = (times: number) => yaml(`a: &a { ${keys} }\n<<: [${"*a, ".repeat(times)}]`);
  await merging(100);
  await assert.rejects(merging(101), /file:2: expected fewer keys behind <</);
});

test("a file may have 60,000 keys, values and punctuation marks, beside any comments and white space", async () => {
  // Each entry is a dash and a value.
  const list = (entries: number) => yaml("- a # comment\n".repeat(entries));
  await list(29_990);
  await assert.rejects(list(30_010), /at most 60000 keys, values and punctuation marks/);
});

test("when mistakes are skipped, the first value of a repeated key counts, even if an empty key comes before it", async () => {
  assert.deepEqual(plain(await yaml("notify:\nnotify: [a]\nnotify: [b]", true)), { notify: ["a"] });
});

test("a repeated key is refused with advice that loses no entry, and is named only if it cannot be a secret", async () => {
  await assertRefusals(yaml, {
    ...each(["key: 1\nkey: 2", "key:\nkey: 2", "key: 1\nkey:"], /^file:2: key: .*line 1 .*: delete one of the two$/),
    "key:\nkey: [a]": /^file:2: key: .*move these entries there/,
    ...each(["{ s3cret, s3cret }", "{ me:s3cret: 1, me:s3cret: 2 }"], /^file:1: expected each key once/),
  });
  await assert.rejects(readYaml("file", inMemory({ file: "a: 1\na: 2" })), /each key once/);
});

test("an error in YAML names the line with its cause", async () => {
  await assertRefusals(yaml, {
    "#one:\n#two:\n#three:  \n# see #this:\n#note: text\n  - a\nb: c\n#four:\n":
      /^file:3: expected this key without its #/,
    "#one:\na: b\n\tc: d": /^file:[23]: expected (?!this key)/,
    "  - a\nb: c": /^file:2: expected valid YAML \(unexpected token\)$/,
    "a: !s3cret b": /^file:1: expected 'quotes'/,
    "```yaml\na: b\n```": /^file:1: expected YAML without/,
    "long-key:  \u00a0a\nb: *c": /^file:1: expected a plain space/,
    "a: b\u00a0c\nd: *e": /^file:2: expected a text that starts with \*/,
  });
});

test("an unknown key is quoted only if it is a plain word with a value, and a known one without a value is left out", async () => {
  const read = async (text: string) => readKnownKeys(await yaml(text), ["secret", "url"]);
  await assertRefusals(read, {
    "uri: a": /^file:1: "uri" is not accepted, expected url$/,
    ...each(["s3cret:", "me:s3cret: a"], /^file:1: expected only secret, url$/),
    "[a]": /expected a map with secret or other keys/,
  });
  assert.deepEqual(await read("url:"), {});
});

test("booleans have the spellings of YAML 1.1, and an empty one has its default", async () => {
  const read = async (text: string) => [readBoolean(await yaml(text), true), readBoolean(await yaml(text), false)];
  await assertResults(read, {
    ...each(["true", "Yes", "ON"], [true, true]),
    ...each(["false", "No", "OFF"], [false, false]),
    "''": [true, false],
  });
  await assertRefusals(read, { ...each(["untrue", "only", "none", "cutoff", "1"], /true or false/), "[on]": /a text/ });
});

test("durations, choices and header values are read without the white space that YAML's block styles add", async () => {
  const duration = (text: string) => yaml(text).then(readDurationMs);
  await assertResults(duration, { "0": 0, "''": 0, "2s": 2_000 });
  await assertRefusals(duration, { "5": /"5" is not accepted, expected a duration/ });
  const choice = async (text: string) => readChoice(await yaml(text), { one: 1 });
  await assertResults(choice, { "|\n one\n": 1, "''": undefined });
  await assertRefusals(choice, { constructor: /expected one$/ });
  const header = (text: string) => yaml(text).then(readHeaderValue);
  await assertResults(header, { "|\n a  \n   b\n c\n": "a b c" });
  await assertRefusals(header, { München: /printable ASCII/ });
});

test("UTF-16 is recognised in both byte orders, with and without a mark, and UTF-32 is refused by name", () => {
  for (const text of ["a\r\nb\r", "\ufeffa\nb\u2028"]) {
    for (const bytes of [Buffer.from(text), Buffer.from(text, "utf16le"), Buffer.from(text, "utf16le").swap16()])
      assert.equal(decodeText(bytes), "a\nb\n");
  }
  // In hexadecimal, these bytes have "00" across their border.
  assert.equal(decodeText(Buffer.from("a0\nb")), "a0\nb");
  for (const start of ["fffe0000", "0000feff", "00000061", "61000000"])
    assert.throws(() => decodeText(Buffer.from(start, "hex")), /utf-32/);
});

test("a file is read up to its limit, and the error for one that cannot be read leaves out its name", async (t) => {
  const folder = fs.mkdtempSync(join(tmpdir(), "votequorum-files-"));
  t.after(() => fs.rmSync(folder, { recursive: true }));
  const path = join(folder, "s3cret");
  assert.equal(await readBytes(path).catch(readErrorText), "ENOENT: no such file or directory");
  assert.equal(await readBytes(folder).catch(readErrorText), "EISDIR: illegal operation on a directory");
  fs.writeFileSync(path, Buffer.alloc(2_048));
  assert.equal((await readBytes(path, 2)).length, 2_048);
  fs.appendFileSync(path, "a");
  await assert.rejects(readBytes(path, 2), /larger than 2 KiB/);
});

interface Host {
  /** Access to any other file is denied. */
  readonly files: Files;
  readonly links?: Files;
  readonly owners?: Readonly<Record<string, Pick<fs.Stats, "uid" | "gid" | "mode">>>;
}

/** Simulates the file system that user 990 of group 991 sees, because root, who may run the tests, can read any file. */
function simulateHost(t: TestContext, { files, links = {}, owners = {} }: Host): void {
  const denied = Object.assign(new Error("EACCES"), { code: "EACCES" });
  const from = (table: Readonly<Record<string, unknown>>) => (path: string) =>
    path in table ? Promise.resolve(table[path]) : Promise.reject(denied);
  t.mock.method(fs, "createReadStream", (path: string) => Readable.from([from(files)(path)]));
  t.mock.method(fs.promises, "readFile", from(files));
  t.mock.method(fs.promises, "readlink", from(links));
  t.mock.method(fs.promises, "stat", from(owners));
  t.mock.method(process as Required<typeof process>, "geteuid", () => 990);
  t.mock.method(process as Required<typeof process>, "getegid", () => 991);
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.reset();
    syncBuiltinESMExports();
  });
}

const reasonFor = (path: string) => readBytes(path).catch(readErrorText);

test("a denied file is explained with the owner and mode of the file, or of the folder that blocks it", async (t) => {
  simulateHost(t, {
    files: { "/etc/passwd": "root:x:0:0:\nexporter:x:990:991:\n", "/etc/group": "wheel:x:0:\nmonitoring:x:991:\n" },
    owners: { "/etc/key": { uid: 0, gid: 0, mode: 0o100600 }, "/root": { uid: 5_000, gid: 0, mode: 0o40070 } },
  });
  const denied = "permission denied for user exporter";
  await assertResults(reasonFor, {
    "/etc/key": `${denied}: it has owner root:wheel and mode 600; give it group monitoring and mode 640`,
    "/root/tls/key": `${denied}: a folder on its path has owner 5000:wheel and mode 070`,
    "/elsewhere/key": denied,
  });
});

test("somebody who forgot sudo is told to be root, and not to take a file from the service's group", async (t) => {
  simulateHost(t, {
    files: {
      "/etc/passwd": "root:x:0:0:\nadmin:x:990:991:\n",
      "/etc/group": "votequorum-exporter:x:7:\nadmin:x:991:\n",
    },
    owners: { "/etc/config.yml": { uid: 0, gid: 7, mode: 0o100640 }, "/etc/tls": { uid: 0, gid: 7, mode: 0o40750 } },
  });
  const denied = "permission denied for user admin";
  await assertResults(reasonFor, {
    "/etc/config.yml": `${denied}: it has owner root:votequorum-exporter and mode 640; run this as root`,
    "/etc/tls/key": `${denied}: a folder on its path has owner root:votequorum-exporter and mode 750; run this as root`,
  });
});

test("a file or a link into a folder that systemd hides is explained with the setting that hides it", async (t) => {
  const mounts =
    "1 2 0:3 /systemd/inaccessible/dir /home ro\n4 2 8:1 /tmp/systemd-private-ab-x.service-cd/tmp /tmp rw\n";
  simulateHost(t, { files: { "/proc/self/mountinfo": mounts }, links: { "/etc/link": "../home/me/key" } });
  await assertResults(async (path) => /hides (.+);/.exec(String(await reasonFor(path)))?.[1], {
    "/root/key": "/root with ProtectHome=yes",
    "/etc/link": "/home with ProtectHome=yes",
    "/var/tmp/key": "/var/tmp with PrivateTmp=yes",
    "/homework/key": undefined,
  });
});

test("the system's authorities are those of the distribution or of SSL_CERT_FILE, plus NODE_EXTRA_CA_CERTS", async (t) => {
  simulateHost(t, { files: { "/etc/ssl/ca-bundle.pem": "SLES", "/chosen": "chosen", "/extra": "extra" } });
  const { env } = process;
  t.after(() => (process.env = env));
  for (const [variables, expected] of [
    [{}, ["SLES"]],
    [{ SSL_CERT_FILE: "/chosen", NODE_EXTRA_CA_CERTS: "/extra" }, ["chosen", "extra"]],
    // Node.js then uses its own authorities, to which it adds the extra ones itself.
    [{ SSL_CERT_FILE: "/missing", NODE_EXTRA_CA_CERTS: "/extra" }, undefined],
  ] as const) {
    process.env = variables;
    assert.deepEqual((await readSystemCaBundles())?.map(String), expected);
  }
});

test("errors still have their stack traces after a file has been parsed or refused", async () => {
  await yaml("a: b");
  await assert.rejects(yaml("a: [b"));
  assert.match(new Error().stack ?? "", /^ +at /m);
});
