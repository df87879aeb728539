// Wraps the prose of a page between words. Commands and the targets of links stay on one line, so that they can be pasted.

/** The indentation of a line, with its bullet or number. */
const MARKER = /^ *(?:- |\d+\. )?/;
/** Code in backticks counts as a part of one word. */
const WORD = /(?:`[^`]*`|\S)+/g;

export function wrapMarkdown(markdown: string, columns: number): readonly string[] {
  let isInCodeBlock = false;
  return markdown.split("\n").flatMap((line) => {
    if (line.trimStart().startsWith("```")) isInCodeBlock = !isInCodeBlock;
    const isTableRow = line.startsWith("|");
    return isInCodeBlock || isTableRow ? [line] : wrapLine(line, columns);
  });
}

function wrapLine(text: string, columns: number): readonly string[] {
  const [marker = ""] = MARKER.exec(text) ?? [];
  const words = (text.slice(marker.length).match(WORD) ?? []).flatMap((word) =>
    // A link that is longer than a line is broken between its text and its target.
    marker.length + word.length > columns ? word.split(/(?<=\])(?=\()/) : [word],
  );
  const lines: string[] = [];
  let line = marker;
  for (const word of words) {
    if (line.length + word.length > columns && line.length > marker.length) {
      lines.push(line.trimEnd());
      line = " ".repeat(marker.length);
    }
    line += `${word} `;
  }
  return [...lines, line.trimEnd()];
}
