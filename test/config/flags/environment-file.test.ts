// The expected words are what systemd 257 passed to a service with each file.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import {
  environmentFileMistakes,
  explainCommentInArgs,
  nodeUnit,
  qnetdUnit,
  parseEnvironmentFile,
  splitWords,
} from "../../../src/config/flags/environment-file.ts";

const cases: readonly (readonly [file: string, words: readonly string[]])[] = [
  ['ARGS=""\n', []],
  ['ARGS="--a=1  --b"\r\n', ["--a=1", "--b"]],
  ["  ARGS = --a --b # c\n", ["--a", "--b", "#", "c"]],
  ['ARGS="--a \\\n  --b\n--c"\n', ["--a", "--b", "--c"]],
  ["ARGS=--a \\\n--b\n", ["--a", "--b"]],
  ['ARGS="--a=\'x y\' --b=\\"$z\\""\n', ["--a=x y", "--b=$z"]],
  ["ARGS='--a=\"x y\"'\n", ["--a=x y"]],
  ['ARGS="--a"\n#ARGS="--b"\n;ARGS="--c"\nexport ARGS="--d"\n', ["--a"]],
  ['ARGS="--a"\nARGS="--b"\nSITE="\nARGS=--c"\n', ["--b"]],
];

test("ARGS in an environment file is split into the same arguments as systemd would pass", () => {
  for (const [file, words] of cases) {
    const { ARGS = "" } = parseEnvironmentFile(file);
    assert.deepEqual(splitWords(ARGS), words, file);
  }
});

test("a file is a mistake if systemd reads ARGS otherwise than a shell would, or drops flags", () => {
  const mistakes = (file: string) => environmentFileMistakes([{ path: "FILE", text: file }]).join("\n");
  for (const file of ['ARGS="--a" # checked\n', 'ARGS="--a=1" #checked\n', "ARGS=--a # checked\n", 'ARGS="" # none\n'])
    assert.match(mistakes(file), /^FILE has a # after ARGS: systemd allows no comment/, file);
  assert.match(mistakes('export ARGS="--a"\n'), /^systemd ignores a line of FILE/);
  assert.match(mistakes('ARGS="--a"\nARGS="--b"\n'), /^FILE sets ARGS 2 times/);
  for (const file of ['ARGS=""\nARGS="--a"\n', `ARGS="--a='x #y'"\n`, "ARGS=--a=x#y\n", '# ARGS="--a" # no\n'])
    assert.equal(mistakes(file), "", file);
});

test("each mistake is found among correct lines, and other variables and spaces around ARGS are none", () => {
  const count = (file: string) => environmentFileMistakes([{ path: "FILE", text: file }]).length;
  for (const file of ["", "  ARGS  = --a\n", "SITE=a\nARGS=--a\nRACK=b # c\n"]) assert.equal(count(file), 0, file);
  for (const file of ["ARGS=--a\nexport ARGS =--b\n", "ARGS=\nARGS=--a\nARGS=--b\n", "ARGS=\nARGS=\nARGS=--a # b\n"])
    assert.equal(count(file), 1, file);
});

test("white space around a value is dropped, and quotes and backslashes are removed, as systemd.exec(5) says", () => {
  assert.deepEqual(parseEnvironmentFile("A=  a\\ b  \nB= 'a\\b'\nC= \"a\\b\"\n"), { A: "a b", B: "a\\b", C: "a\\b" });
});

test("refused flags are blamed on a comment only if a # begins or ends a word of ARGS", () => {
  for (const args of ["#a", "--a #b", "--a# b", "--a#"])
    assert.match(explainCommentInArgs(nodeUnit, args) ?? "", /^ARGS in \/etc\/default\/votequorum-exporter or /, args);
  for (const args of [undefined, "--a", "--a=b#c"]) assert.equal(explainCommentInArgs(nodeUnit, args), undefined);
});

test("--config.check assumes the user, command and environment files that the packaged units have", () => {
  for (const { name, user, command, environmentFiles } of [nodeUnit, qnetdUnit]) {
    const unit = readFileSync(`packaging/${name}.service`, "utf8");
    assert.deepEqual(unit.match(/(?<=^EnvironmentFile=-).*/gm), environmentFiles);
    assert.ok(unit.includes(`\nUser=${user}\n`), user);
    assert.ok(unit.includes(["/votequorum-exporter", ...command, "$ARGS"].join(" ")), name);
  }
});

test("flags that a later file overrides are a mistake, and flags that stay in force are none", () => {
  const mistakes = (first: string, second: string) =>
    environmentFileMistakes([
      { path: "FIRST", text: first },
      { path: "SECOND", text: second },
    ]);
  const ignored = ["systemd ignores the flags in FIRST, because SECOND sets ARGS too: all flags belong there."];
  assert.deepEqual(mistakes('ARGS="--a"\n', 'ARGS=""\n'), ignored);
  assert.deepEqual(mistakes('ARGS="--a --b"\n', 'ARGS="--b"\n'), ignored);
  assert.deepEqual(mistakes('ARGS="--a"\n', 'ARGS="--b --a"\n'), []);
  assert.deepEqual(mistakes('ARGS=""\n', 'ARGS="--b"\n'), []);
  assert.deepEqual(mistakes('ARGS="--a"\n', "SITE=north\n"), []);
  assert.equal(mistakes("export ARGS=--a\n", "export ARGS=--a\n").length, 1, "one file under two names");
});
