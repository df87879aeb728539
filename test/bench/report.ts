// Turns measurements into Markdown: all of them for the terminal, and for the manual those that a user chooses or sizes by.
import type { Section } from "./measure.ts";

/** The manual leaves out the columns and rows with these names, and the rows of another version. */
const DETAILS: readonly (string | number | undefined)[] = [
  "exporter, ms",
  "corosync, ms",
  "wake-ups",
  "requests/s",
  "scrape, ms",
  "express with a constant body",
  "private memory, MiB",
  "resident memory, MiB",
  "all evaluations of a minute, s",
  "failed evaluations",
  "firing alerts",
];

export function manualHead(circumstances: string): string {
  return `# Performance

\`npm run bench\` writes this page, and prints further figures. All figures are from one run on an idle host. The exporter has the settings of the packages, and the nodes are network namespaces of one host.

${circumstances}
`;
}

export function manualSection({ title, text, table }: Section): string {
  const [head = [], ...allRows] = table;
  const rows = allRows.filter(
    (row) => !row.some((cell) => DETAILS.includes(cell) || String(cell).endsWith("other version")),
  );
  // The column that names the program says nothing once only this exporter is left in it.
  const isKept = (column: number) =>
    !DETAILS.includes(head[column]) && rows.some((row) => row[column] !== "this exporter");
  const kept = [head, ...rows].map((row) => row.filter((_, column) => isKept(column)));
  return fullSection({ title, text, table: kept });
}

export function fullSection({ title, text, details, table }: Section): string {
  const [head = [], ...rows] = table;
  const lines = [head, head.map(() => "---"), ...rows].map((row) => `| ${row.map(figure).join(" | ")} |\n`);
  return `\n## ${title}\n\n${text}${details === undefined ? "" : ` ${details}`}\n\n${lines.join("")}`;
}

/** Rounds to three significant digits. */
function figure(cell: string | number): string {
  if (typeof cell === "string" || Number.isInteger(cell)) return String(cell);
  return String(Number(cell.toPrecision(3)));
}
