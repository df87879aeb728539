// corosync is reinstalled on a node, which then runs Debian's default cluster until somebody repairs it.
// @needs prometheus
import { test } from "node:test";
import { type Alerts, expecting, finding, type Node, play } from "./nodes.ts";
import { type QueryTest, WITH_PUSH_RULES, WITHOUT_PUSH_RULES } from "./promtool.ts";
import { MINIMAL_RULES } from "./shipped.ts";

const DEFAULT_CLUSTER = finding("default-cluster");
/** A sample every 4 minutes keeps days short, and is still within the 5 minutes that a query looks back. */
const DAYS = { scrapeInterval: "4m", evaluationInterval: "4m" };
/** The default cluster runs from the second sample on, for 26 hours. */
const RUNS = "_ 1x389";
const ALWAYS = "1x800";

const healthy: Node = { cluster: "shop", up: ALWAYS, exporter: ALWAYS };

/** The series of one target: as a member of "shop", and as the only node of the default cluster. */
function reinstalled(name: string, ending: Ending): readonly Node[] {
  const { up = ALWAYS, member = "1 stale", exporter, quorate = `${RUNS} stale`, found } = ending;
  const metrics = { votequorum_quorate: quorate, [DEFAULT_CLUSTER]: found };
  return [
    { cluster: "shop", name, instance: name, up, exporter: member },
    { cluster: "debian", name: "node1", instance: name, up, exporter, metrics },
  ];
}

interface Ending {
  readonly up?: string;
  readonly member?: string;
  readonly exporter: string;
  readonly quorate?: string;
  readonly found: string;
}

const repaired = { member: "1 stale _x391 1x400", exporter: `${RUNS} 0x2 stale`, found: `${RUNS} 1x2 stale` };
const leftStopped = { exporter: `${RUNS} 0x400`, found: `${RUNS} 1x400` };
const poweredOff = { up: "1x390 0x400", exporter: `${RUNS} stale`, found: `${RUNS} stale` };
const stoppedPushing = { up: "1x390", exporter: RUNS, quorate: RUNS, found: RUNS };

const ended = [
  ...[repaired, leftStopped, poweredOff, stoppedPushing].flatMap((ending, index) => reinstalled(`r${index}`, ending)),
  ...reinstalled("relabelled", poweredOff).map((node) => ({ ...node, target: 'instance="r:10064"' })),
];

function pagedUntil(time: string, alerts: Alerts): QueryTest {
  return expecting('last_over_time(ALERTS{severity="critical", alertstate="firing"}[3d])', time, alerts);
}

for (const files of [[MINIMAL_RULES], WITHOUT_PUSH_RULES, WITH_PUSH_RULES]) {
  const rules = files.at(-1) === "alerts/push.rules.yml" ? "the push rules" : files[0];

  test(`${rules}: the end of a default cluster pages nobody, however late it comes and however long it lasts`, () => {
    // After the end, the minimal rules look back for a day, and the full rules for 6 hours.
    const time = files.includes(MINIMAL_RULES) ? "52h" : "33h";
    play([healthy, ...ended], [pagedUntil(time, [])], { files, ...DAYS });
  });

  test(`${rules}: a real cluster "debian" pages when it dies, whatever a reinstalled node does meanwhile`, () => {
    const real = { cluster: "debian", name: "node1", instance: "real", up: "1x8 0x40", exporter: "1x8 stale" };
    const running = { exporter: "_ 1x40", quorate: "_ 1x40", found: "_ 1x40" };
    const stopped = { exporter: "_ 1x3 0x40", quorate: "_ 1x3 stale", found: "_ 1x40" };
    const expected = [pagedUntil("3m", []), pagedUntil("5m", ["CorosyncClusterDown debian"])];
    for (const ending of [running, stopped]) play([healthy, real, ...reinstalled("r", ending)], expected, { files });
  });
}

test("a default cluster that loses power with four real ones does not make them many", () => {
  const death = { up: "1x8 0x40", exporter: "1x8 stale" };
  const clusters = ["a", "b", "c", "d"];
  const node = reinstalled("r", {
    up: death.up,
    exporter: "_ 1x7 stale",
    quorate: "_ 1x7 stale",
    found: "_ 1x7 stale",
  });
  const pages = clusters.map((cluster) => `CorosyncClusterDown ${cluster}` as const);
  play([healthy, ...node, ...clusters.map((cluster) => ({ cluster, ...death }))], [pagedUntil("8m", pages)]);
});

test('with the full rules, a node that is back in a real cluster "debian" counts for it again', () => {
  const metrics = { votequorum_quorate: "1x20 stale _x9 1x120 stale", [DEFAULT_CLUSTER]: "1x30 stale" };
  const node = { cluster: "debian", name: "node1", up: "1x151 0x10", exporter: "1x20 0x9 1x120 stale", metrics };
  const expected = [pagedUntil("10h", []), pagedUntil("10h30m", ["CorosyncClusterDown debian"])];
  play([node], expected, { files: WITHOUT_PUSH_RULES, ...DAYS });
});
