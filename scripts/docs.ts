// Renders README.md and the pages of docs/ to dist/docs.json, which src/service/http/runbooks.ts serves, and splits the
// pages into sections in dist/manual.json, which src/commands/runbook.ts prints.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { posix } from "node:path";
import { Marked, type MarkedToken, type Tokens } from "marked";
import type { ManualPage, ManualSection } from "../src/commands/help/manual.ts";
import { Html, html } from "../src/service/pages/html.ts";
import { renderLayout } from "../src/service/pages/layout.ts";

const files = readdirSync("docs", { recursive: true, encoding: "utf8" })
  .filter((path) => path.endsWith(".md"))
  .map((path) => `docs/${path}`)
  .sort();
/** The routes by source file. All are one folder deep, so that relative links work behind a reverse proxy as well. */
const routes = new Map([["README.md", "/docs/"], ...files.map((file): [string, string] => [file, routeOf(file)])]);

const pages = [...routes].map(([file, route]) => [route, render(file)]);
writeFileSync("dist/docs.json", JSON.stringify(Object.fromEntries(pages)));
writeFileSync("dist/manual.json", JSON.stringify(files.map(manualPage)));

function routeOf(file: string): string {
  const name = posix.basename(file, ".md");
  const folder = file.startsWith("docs/runbooks/") ? "runbooks" : "docs";
  return `/${folder}/${name === "README" ? "" : name}`;
}

function render(file: string): string {
  const marked = new Marked({
    renderer: {
      heading({ tokens, depth, text }) {
        const content = this.parser.parseInline(tokens);
        return `<h${depth} id="${anchorOf(text)}">${content}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const content = this.parser.parseInline(tokens);
        const target = resolveLink(file, href);
        return target === undefined ? content : html`<a href="${target}">${new Html(content)}</a>`.text;
      },
      // Each cell names its column, for the layout on phones.
      table({ header, rows }) {
        const content = ({ tokens }: Tokens.TableCell) => this.parser.parseInline(tokens);
        const headings = header.map((cell) => `<th>${content(cell)}</th>`);
        const names = header.map(({ text }) => html`${text.replaceAll("`", "")}`.text);
        const body = rows.map((row) => {
          const cells = row.map((cell, column) => `<td data-heading="${names[column]}">${content(cell)}</td>`);
          return `<tr>${cells.join("")}</tr>`;
        });
        return `<table><thead><tr>${headings.join("")}</tr></thead><tbody>${body.join("")}</tbody></table>\n`;
      },
      // The Content-Security-Policy allows none.
      image: () => "",
    },
  });
  const markdown = readFileSync(file, "utf8");
  const [, title = file] = /^# (.+)$/m.exec(markdown) ?? [];
  const content = new Html(marked.parse(markdown, { async: false }));
  const head = html`<link rel="stylesheet" href="../docs.css" />`;
  return renderLayout({ title, root: "../", head, main: content });
}

function manualPage(path: string): ManualPage {
  const file = posix.basename(path);
  // A link within the page gets the name of the page, so that every link can be given to the command as it is printed.
  const markdown = readFileSync(path, "utf8").replaceAll("](#", `](${file}#`).trim();
  return { file, isRunbook: path.startsWith("docs/runbooks/"), markdown, sections: sectionsOf(markdown) };
}

/** Each heading below the title, with all that follows it up to the next one of the same or a higher level. */
function sectionsOf(markdown: string): readonly ManualSection[] {
  const tokens = new Marked().lexer(markdown) as readonly MarkedToken[];
  return tokens.flatMap((heading, start) => {
    if (heading.type !== "heading" || heading.depth === 1) return [];
    const end = tokens.findIndex(
      (each, index) => index > start && each.type === "heading" && each.depth <= heading.depth,
    );
    const blocks = tokens.slice(start, end === -1 ? undefined : end).map(({ raw }) => raw);
    return [{ anchor: anchorOf(heading.text), markdown: blocks.join("").trim() }];
  });
}

/** As GitHub does. */
function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, "")
    .replaceAll(" ", "-");
}

/** Returns undefined for files that are not served. */
function resolveLink(file: string, href: string): string | undefined {
  if (/^(https?:|#)/.test(href)) return href;
  const [path = "", anchor] = href.split("#");
  const route = routes.get(posix.join(posix.dirname(file), path));
  if (route === undefined) return undefined;
  return `..${route}${anchor === undefined ? "" : `#${anchor}`}`;
}
