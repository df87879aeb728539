import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { test } from "node:test";
import { marked, type MarkedToken } from "marked";
import { matches, readExamples } from "../helpers/example.ts";
import { type Page, readPages, ROOT } from "../helpers/pages.ts";

const pages = readPages();

test("every relative link in the manual leads to a file, and to a heading in it", () => {
  const anchors = new Map(pages.map((page) => [page.path, anchorsOf(page)]));
  const links = pages.flatMap(linksOf);
  assert.ok(links.some(({ anchor }) => anchor !== undefined));
  const broken = links.filter(({ to, anchor }) =>
    anchor === undefined ? !existsSync(join(ROOT, to)) : anchors.get(to)?.includes(anchor) !== true,
  );
  assert.deepEqual(broken, []);
});

test("every docs/ path that is mentioned in src/ exists", () => {
  const named = sourcesIn("src").flatMap((text) => text.match(/\bdocs\/[\w/-]+\.md/g) ?? []);
  assert.ok(named.length > 0);
  assert.deepEqual(
    named.filter((path) => !existsSync(join(ROOT, path))),
    [],
  );
});

test("every page is listed in the README or in the index of runbooks", () => {
  const listed = pages
    .filter(({ path }) => path.endsWith("README.md"))
    .flatMap(linksOf)
    .map(({ to }) => to);
  const unlisted = pages.map(({ path }) => path).filter((path) => path.startsWith("docs/") && !listed.includes(path));
  assert.deepEqual(unlisted, []);
});

test("no two pages have the same file name, because a node serves them without their folders", () => {
  const names = pages.filter(({ path }) => path.startsWith("docs/")).map(({ path }) => basename(path));
  assert.deepEqual(names, [...new Set(names)]);
});

test("every console example has its own name, and a test that compares it with real output", () => {
  const asserted = sourcesIn("test").flatMap((text) => text.match(/(?<=assertExample\(\s*")[^"]+/g) ?? []);
  const names = readExamples().map(({ name, path }) => name ?? `unnamed, in ${path}`);
  assert.deepEqual(names.sort(), [...new Set(asserted)].sort());
});

test("a console example matches output with other times or omitted lines, but not with other words or counts", () => {
  const shown = "Lost at 10:00:00 for 5 s\n…\n2 of 3 votes";
  assert.ok(matches(shown, "Lost at 23:59:01 for 66 s\na\nb\n2 of 3 votes\n"));
  assert.ok(!matches(shown, "Lost at 10:00:00 for 5 s\n1 of 3 votes"));
  assert.ok(!matches(shown, "Kept at 10:00:00 for 5 s\n2 of 3 votes"));
  assert.ok(!matches(shown, "Lost at 10:00:00 for 5 s\n2 of 3 votes\nmore"));
});

test("the reference of metrics lists the values that a scrape has for each label with fixed values", () => {
  const scrape = readFileSync(join(ROOT, "test/metrics/golden.prom"), "utf8");
  const reference = readFileSync(join(ROOT, "docs/reference/metrics.md"), "utf8");
  for (const label of ["flag", "state", "to", "direction", "over"]) {
    const listed = new RegExp(`(?<=^- \`${label}\`: \`).*(?=\`$)`, "m").exec(reference)?.[0].split("`, `");
    assert.deepEqual(new Set(listed), new Set(scrape.match(new RegExp(`(?<=[{,]${label}=")[^"]+`, "g"))), label);
  }
});

test("each line of the README's sample of metrics is one that a scrape has", () => {
  const scrape = readFileSync(join(ROOT, "test/metrics/golden.prom"), "utf8").split("\n");
  const sample = readFileSync(join(ROOT, "README.md"), "utf8").match(/^votequorum_.*/gm) ?? assert.fail("no sample");
  for (const line of sample) assert.ok(scrape.includes(line.replace('"demo"', '"recording"')), line);
});

interface Link {
  readonly from: string;
  readonly to: string;
  readonly anchor: string | undefined;
}

function linksOf(page: Page): readonly Link[] {
  return tokensOf(page)
    .filter((token) => token.type === "link" || token.type === "image")
    .filter(({ href }) => !URL.canParse(href))
    .map(({ href }) => {
      const [path, anchor] = href.split("#");
      const to = path ? join(dirname(page.path), path) : page.path;
      return { from: page.path, to, anchor };
    });
}

/** As GitHub derives them from the headings. */
function anchorsOf(page: Page): readonly string[] {
  return tokensOf(page)
    .filter((token) => token.type === "heading")
    .map(({ text }) =>
      text
        .toLowerCase()
        .replace(/[^\w -]/g, "")
        .replaceAll(" ", "-"),
    );
}

function tokensOf({ markdown }: Page): readonly MarkedToken[] {
  const tokens: MarkedToken[] = [];
  void marked.walkTokens(marked.lexer(markdown), (token) => {
    tokens.push(token as MarkedToken);
  });
  return tokens;
}

function sourcesIn(folder: string): readonly string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".ts"))
    .map((path) => readFileSync(join(ROOT, folder, path), "utf8"));
}
