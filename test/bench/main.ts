// `npm run bench`: writes docs/reference/performance.md. With names of parts, only their sections. With
// --compare=LAUNCHER, the parts `minute`, `minute-tls`, `start`, `delays` and `page` also measure that version,
// and the file is left as it is.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { cpus, loadavg, release, totalmem } from "node:os";
import { parseArgs } from "node:util";
import { format } from "prettier";
import { startCluster } from "../../lab/cluster.ts";
import { measureDelays } from "./delays.ts";
import { measureFleet } from "./fleet.ts";
import type { Section } from "./measure.ts";
import { measureMinute, measureSecuredMinute } from "./minute.ts";
import { measurePage } from "./page.ts";
import { measureScrapes } from "./scrapes.ts";
import { measureSizes } from "./sizes.ts";
import { measureStart } from "./start.ts";
import { measureWhy } from "./why.ts";

const PAGE = "docs/reference/performance.md";

const { values: flags, positionals: names } = parseArgs({
  options: { compare: { type: "string" } },
  allowPositionals: true,
});

const parts: Readonly<Record<string, () => Promise<Section>>> = {
  minute: () => measureMinute(flags.compare),
  "minute-tls": () => measureSecuredMinute(flags.compare),
  start: () => measureStart(flags.compare),
  async scrapes() {
    await using cluster = await startCluster({ nodes: 3, timers: "default" });
    return await measureScrapes(cluster);
  },
  async delays() {
    await using cluster = await startCluster({ nodes: 3 });
    return await measureDelays(cluster, flags.compare);
  },
  page: () => measurePage(flags.compare),
  sizes: measureSizes,
  why: measureWhy,
  fleet: measureFleet,
};

const load = loadavg()[0] ?? NaN;
const head = `# Performance

The measurements are from \`npm run bench\`. Times depend on the machine.

- Machine: ${cpus()[0]?.model}, ${cpus().length} processors, ${Math.round(totalmem() / 2 ** 30)} GiB, Linux ${release().replace(/-.*/, "")}; load before the run ${load.toFixed(1)}
- This exporter: Node.js ${process.versions.node}, with the settings of the packages
- ha_cluster_exporter ${version("prometheus-hacluster-exporter")}, corosync ${version("corosync")}, Prometheus ${version("prometheus")}, from Debian; the nodes are network namespaces
`;
// By title, in the order of the page.
const sections = new Map(
  readFileSync(PAGE, "utf8")
    .split(/^## /m)
    .slice(1)
    .map((text) => [text.slice(0, text.indexOf("\n")), `\n## ${text}`]),
);
for (const name of names.length > 0 ? names : Object.keys(parts)) {
  const part = parts[name];
  if (part === undefined) {
    throw new Error(`There is no part ${name}: ${Object.keys(parts).join()}`);
  }
  const section = await part();
  process.stdout.write(show(section));
  if (flags.compare !== undefined) continue;
  // After each part, so that a failure of a later one does not lose it.
  sections.set(section.title, show(section));
  const page = [head, ...sections.values()].join("");
  writeFileSync(PAGE, await format(page, { parser: "markdown" }));
}
process.exit();

function version(debianPackage: string): string {
  const args = ["-Wf", "${Version}", debianPackage];
  return execFileSync("dpkg-query", args, { encoding: "utf8" });
}

function show({ title, text, table }: Section): string {
  const [head = [], ...rows] = table;
  const lines = [head, head.map(() => "---"), ...rows].map((row) => {
    return `| ${row.map(figure).join(" | ")} |\n`;
  });
  return `\n## ${title}\n\n${text}\n\n${lines.join("")}`;
}

/** Rounds to three significant digits. */
function figure(cell: string | number): string {
  if (typeof cell === "string" || Number.isInteger(cell)) return String(cell);
  return String(Number(cell.toPrecision(3)));
}
