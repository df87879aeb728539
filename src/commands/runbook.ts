// `runbook`: prints a page of the manual or one of its sections. It needs neither an exporter nor the network.
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { withoutSecrets } from "../config/flags/command-line.ts";
import { flagTable } from "../config/flags/flag-table.ts";
import { UsageError } from "../config/usage-error.ts";
import type { Command } from "../runtime/command.ts";
import { type ManualPage, withCommandsForLinks } from "./help/manual.ts";
import { showMarkdown } from "./help/pager.ts";
import { PROGRAM } from "./help/topics.ts";

/**
 * The build writes this file, so that it is also there where /usr/share/doc is not installed, as in the image. The path
 * works from both src/ and dist/.
 */
const MANUAL_URL = new URL("../../dist/manual.json", import.meta.url);

const LINK_HINT = `To follow a link such as [text](NAME), run "${PROGRAM} runbook NAME".`;

export const command: Command<"runbook"> = {
  flags: flagTable.runbook,
  async run({ words }, deps) {
    const { print } = deps;
    const pages = JSON.parse(readFileSync(MANUAL_URL, "utf8")) as readonly ManualPage[];
    if (words.length === 0) {
      nameLines(pages).forEach(print);
      return 0;
    }
    const name = words.join(" ");
    const [path = "", ...anchors] = name.split("#");
    // No two pages have the same file name, so the folders of a link do not matter. The name is never opened.
    const page = pages.find(({ file }) => file === `${posix.basename(path, ".md")}.md`);
    const anchor = anchors.join("#");
    const markdown = anchor === "" ? page?.markdown : page?.sections.find((each) => each.anchor === anchor)?.markdown;
    if (markdown === undefined) {
      nameLines(pages, page).forEach(print);
      const unknown = page === undefined ? "runbook" : "section";
      throw new UsageError(`Unknown ${unknown} "${withoutSecrets(name)}": expected a name from the list above`);
    }
    const withHint = markdown.includes("](") ? `${markdown}\n\n${LINK_HINT}` : markdown;
    await showMarkdown(deps.terminal?.() ? withCommandsForLinks(markdown, pages) : withHint, deps);
    return 0;
  },
};

/** Lists the runbooks with their sections, and the other pages without, except for the one that was asked for. */
function nameLines(pages: readonly ManualPage[], asked?: ManualPage): readonly string[] {
  const linesOf = (page: ManualPage) => [
    `  ${page.file}`,
    ...(page.isRunbook || page === asked ? page.sections.map(({ anchor }) => `    ${page.file}#${anchor}`) : []),
  ];
  return [
    "Runbooks:",
    ...pages.filter(({ isRunbook }) => isRunbook).flatMap(linesOf),
    "",
    "Other pages of the manual:",
    ...pages.filter(({ isRunbook }) => !isRunbook).flatMap(linesOf),
  ];
}
