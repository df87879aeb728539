// The types of dist/manual.json, which scripts/docs.ts writes at build time and `runbook` prints from. Also the "What to
// do" lines with which the other commands send their reader to `runbook`.
import type { ManualLink } from "../../api/runbooks.ts";
import { PROGRAM } from "./topics.ts";

export interface ManualPage {
  /** The name of the file without its folder, such as "CorosyncNodeLost.md". */
  readonly file: string;
  readonly isRunbook: boolean;
  readonly markdown: string;
  readonly sections: readonly ManualSection[];
}

export interface ManualSection {
  /** The heading as in a link, such as "start-a-node". */
  readonly anchor: string;
  /** The heading and all that belongs to it, including subsections. */
  readonly markdown: string;
}

/** Writes each link as its text and the command that opens it, because a terminal cannot follow a link. */
export function withCommandsForLinks(markdown: string, pages: readonly ManualPage[]): string {
  return markdown.replace(/!?\[([^[\]\n]+)\]\(([^)\s]+)\)/g, (_link, text: string, target: string) => {
    const name = target.replace(/^[^#:]*\//, "");
    // The index of the runbooks is the only README.md in the manual.
    const isOtherReadme = /(?<!runbooks)\/README\.md/.test(target);
    const isInManual = !isOtherReadme && pages.some(({ file }) => file === name.split("#")[0]);
    return `${text} (${isInManual ? `\`${PROGRAM} runbook ${name}\`` : target})`;
  });
}

/** The end of a command's output. The last line has only the command, so that it can be pasted. */
export function runbookLines(link: ManualLink | undefined): readonly string[] {
  return link === undefined ? [] : ["", "What to do:", `  ${PROGRAM} runbook ${link}`];
}
