// `npm run bench`: measures the parts of docs/reference/performance.md, and writes that page. With names of parts, it
// prints those, and renews their sections if the page is from the same version and machine.
//   --compare=LAUNCHER  the parts `minute`, `minute-large`, `start`, `delays`, `page` and `timeline` also measure that version
//   --minutes=FROM-TO   another window for `minute` and `minute-large`, to try a change
//   --output=FILE       writes the page there, without the other version. Otherwise the two flags above only print.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { cpus, loadavg, release, totalmem } from "node:os";
import { parseArgs } from "node:util";
import { format } from "prettier";
import { startCluster } from "../../lab/cluster.ts";
import { measureDelays } from "./delays.ts";
import { measureFleet } from "./fleet.ts";
import type { Section } from "./measure.ts";
import { measureLargeCluster, measureSmallClusters, type Window } from "./minute.ts";
import { measurePage } from "./page.ts";
import { fullSection, manualHead, manualSection } from "./report.ts";
import { measureScrapes } from "./scrapes.ts";
import { measureSizes } from "./sizes.ts";
import { measureStart } from "./start.ts";
import { measureTimeline } from "./timeline.ts";
import { measureWhy } from "./why.ts";

const PAGE = "docs/reference/performance.md";

/** Earlier minutes are not typical, because V8 optimizes code that runs once a second only after many minutes. */
const USUAL_MINUTES = "15-20";

const { values: flags, positionals: names } = parseArgs({
  options: { compare: { type: "string" }, minutes: { type: "string" }, output: { type: "string" } },
  allowPositionals: true,
});

const isTrial = flags.compare !== undefined || flags.minutes !== undefined;
const output = flags.output ?? (isTrial ? undefined : PAGE);
const minuteOptions = { window: parseWindow(flags.minutes ?? USUAL_MINUTES), otherLauncher: flags.compare };

type Parts = Readonly<Record<string, () => Promise<Section>>>;

/** These help a user to choose the exporter, or to size a node or a Prometheus. */
const partsOfPage: Parts = {
  minute: () => measureSmallClusters(minuteOptions),
  async scrapes() {
    await using cluster = await startCluster({ nodes: 3, timers: "default" });
    return await measureScrapes(cluster);
  },
  async delays() {
    await using cluster = await startCluster({ nodes: 3 });
    return await measureDelays(cluster, flags.compare);
  },
  "fleet-full": () => measureFleet("full"),
  "fleet-minimal": () => measureFleet("minimal"),
  timeline: () => measureTimeline(flags.compare),
};

/** The further ones show a contributor what a change costs, and run only if they are named. */
const parts: Parts = {
  ...partsOfPage,
  "minute-large": () => measureLargeCluster(minuteOptions),
  start: () => measureStart(flags.compare),
  page: () => measurePage(flags.compare),
  sizes: measureSizes,
  why: measureWhy,
};

const named = names.flatMap((name) => (name === "fleet" ? ["fleet-full", "fleet-minimal"] : name));
// Checked first, so that a mistyped name does not show only after an hour.
const chosen = (names.length > 0 ? named : Object.keys(partsOfPage)).map((name) => {
  const part = parts[name];
  if (part === undefined) throw new Error(`There is no part ${name}: expected ${Object.keys(parts).join(", ")}`);
  return { name, part };
});
const circumstances = describeCircumstances();
process.stdout.write(`${circumstances} Load before the run: ${loadavg()[0]?.toFixed(1)}.\n`);
// A whole run keeps nothing of the old page.
const { head, sections } = splitPage(names.length > 0 ? readFileSync(PAGE, "utf8") : manualHead(circumstances));
for (const { name, part } of chosen) {
  const section = await part();
  process.stdout.write(fullSection(section));
  // The page names its version and machine only once, so it takes no figures from another.
  if (output === undefined || !(name in partsOfPage) || !head.includes(circumstances)) continue;
  sections.set(section.title, manualSection(section));
  // After each part, so that a failure of a later one does not lose it.
  writeFileSync(output, await format([head, ...sections.values()].join(""), { parser: "markdown" }));
}
process.exit();

function parseWindow(text: string): Window {
  const [, from = NaN, to = NaN] = /^(\d+)-(\d+)$/.exec(text)?.map(Number) ?? [];
  if (from >= 1 && to > from) return { from, to };
  throw new Error(`--minutes=${text}: expected two rising numbers from 1 on, like ${USUAL_MINUTES}`);
}

/** The sections are keyed by title, in the order of the page. */
function splitPage(page: string): { readonly head: string; readonly sections: Map<string, string> } {
  const [head = "", ...texts] = page.split(/^## /m);
  return { head, sections: new Map(texts.map((text) => [text.slice(0, text.indexOf("\n")), `\n## ${text}`])) };
}

function describeCircumstances(): string {
  const own = JSON.parse(readFileSync("package.json", "utf8")) as { readonly version: string };
  const programs = `Node.js ${process.versions.node}, corosync ${version("corosync")}, ha_cluster_exporter ${version("prometheus-hacluster-exporter")} and Prometheus ${version("prometheus")}`;
  const machine = `${cpus()[0]?.model}, ${cpus().length} processors, ${Math.round(totalmem() / 2 ** 30)} GiB, Linux ${release().replace(/-.*/, "")}`;
  return `Version ${own.version} with ${programs}. Machine: ${machine}.`;
}

function version(debianPackage: string): string {
  const args = ["-Wf", "${source:Upstream-Version}", debianPackage];
  return execFileSync("dpkg-query", args, { encoding: "utf8" });
}
