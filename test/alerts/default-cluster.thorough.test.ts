// Debian's package starts every host as node1 of a cluster "debian", and some packages give that node no name, so that
// its label is "1". That node alone is no cluster whose end pages, but a real cluster can have the same names.
// @needs prometheus
import { test } from "node:test";
import { type Alerts, expecting, finding, firedUntil, type Node, play, sees } from "./nodes.ts";
import { type QueryTest, WITH_PUSH_RULES, WITHOUT_PUSH_RULES } from "./promtool.ts";
import { MINIMAL_RULES } from "./shipped.ts";

/** A sample every 4 minutes keeps days short, and is still within the 5 minutes that a query looks back. */
const DAYS = { scrapeInterval: "4m", evaluationInterval: "4m" };
const MINUTES = { scrapeInterval: "30s", evaluationInterval: "30s" };
const PAGE: Alerts = ["CorosyncClusterDown debian"];

/** What a target reports while its exporter answers. */
interface Report {
  readonly cluster: string;
  readonly name: string;
  readonly metrics: Readonly<Record<string, number>>;
}

/** A target is "off" if its scrapes fail, and "gone" once it has been removed. */
type Phase = readonly [samples: number, state: Report | "off" | "gone"];

function member(cluster: string, name: string, { nodes = 3, hash = nodes }: Sizes = {}): Report {
  const peers = Array.from({ length: nodes }, (_, index) => [sees(`node${index + 1}`), 1] as const);
  const metrics = { votequorum_up: 1, votequorum_quorate: 1, votequorum_configured_votes: nodes };
  return { cluster, name, metrics: { ...metrics, corosync_config_hash: hash, ...Object.fromEntries(peers) } };
}

interface Sizes {
  readonly nodes?: number;
  readonly hash?: number;
}

function stopped(report: Report): Report {
  return { ...report, metrics: { votequorum_up: 0 } };
}

const newHost = member("debian", "node1", { nodes: 1 });
const namelessHost = member("debian", "1", { nodes: 1 });
/** Only a host that has kept its journal knows that it was in another cluster. */
const reinstalled = { ...newHost, metrics: { ...newHost.metrics, [finding("default-cluster")]: 1 } };

/** The series of one target that goes through these phases. */
function target(instance: string, ...phases: readonly Phase[]): readonly Node[] {
  const states = phases.flatMap(([samples, state]) => Array.from({ length: samples }, () => state));
  const up = valuesOf(states.map((state) => (state === "gone" ? undefined : Number(state !== "off"))));
  const reports = states.map((state) => (typeof state === "string" ? undefined : state));
  const identities = new Map(reports.flatMap((each) => (each ? [[`${each.cluster} ${each.name}`, each]] : [])));
  return [...identities.values()].map(({ cluster, name }) => {
    const own = reports.map((each) => (each?.cluster === cluster && each.name === name ? each.metrics : {}));
    const names = [...new Set(own.flatMap((each) => Object.keys(each)))];
    const metrics = Object.fromEntries(names.map((metric) => [metric, valuesOf(own.map((each) => each[metric]))]));
    return { cluster, name, instance, up, metrics };
  });
}

/** Prometheus writes a stale marker at the first scrape that lacks a series. */
function valuesOf(samples: readonly (number | undefined)[]): string {
  return samples.map((value, index) => value ?? (samples[index - 1] === undefined ? "_" : "stale")).join(" ");
}

function pagedUntil(time: string, alerts: Alerts): QueryTest {
  return expecting('last_over_time(ALERTS{severity="critical", alertstate="firing"}[3d])', time, alerts);
}

function pagingAt(time: string, alerts: Alerts): QueryTest {
  return expecting('ALERTS{severity="critical", alertstate="firing"}', time, alerts);
}

/** A real cluster "debian" whose nodes lose power after 8 samples. */
function dying(...names: readonly string[]): readonly Node[] {
  return names.flatMap((name) => target(name, [8, member("debian", name)], [130, "off"]));
}

/** `metric_relabel_configs` has replaced `instance` on the series of the exporter, and `up` keeps its own. */
function relabelled(nodes: readonly Node[], instanceOf: (node: Node) => string): readonly Node[] {
  return nodes.map((node) => ({ ...node, target: `instance="${node.instance ?? ""}"`, instance: instanceOf(node) }));
}

/** Each target has a label `rack` of its own. */
function racked(nodes: readonly Node[]): readonly Node[] {
  return nodes.map((node) => ({ ...node, labels: `rack="${node.instance ?? ""}"` }));
}

for (const files of [[MINIMAL_RULES], WITHOUT_PUSH_RULES, WITH_PUSH_RULES]) {
  const rules = files.at(-1) === "alerts/push.rules.yml" ? "the push rules" : files[0];
  const shop = member("shop", "node2");
  const pagesInTime = [pagedUntil("4m", []), pagingAt("7m", PAGE)];

  test(`${rules}: the end of a default cluster pages nobody, with or without a journal, however long it lasts`, () => {
    // The default cluster runs for an hour. After its end, the rules look back for up to a day.
    const hosts = [newHost, reinstalled, namelessHost].flatMap((host, index) => [
      ...target(`joins${index}`, [15, host], [2, stopped(host)], [400, shop]),
      ...target(`returns${index}`, [2, shop], [15, host], [2, stopped(host)], [400, shop]),
      ...target(`stays-stopped${index}`, [2, shop], [15, host], [400, stopped(host)]),
      ...target(`powered-off${index}`, [2, shop], [15, host], [400, "off"]),
      ...relabelled(target(`relabelled${index}`, [15, host], [400, "off"]), () => `renamed${index}`),
    ]);
    const pushed = target("pushed", [15, newHost]);
    play([...target("healthy", [420, shop]), ...hosts, ...pushed], [pagedUntil("27h", [])], { files, ...DAYS });
  });

  test(`${rules}: a real cluster "debian" pages when it dies, whatever a new or reinstalled host does meanwhile`, () => {
    const others = [
      [],
      target("new", [20, newHost]),
      target("new", [20, namelessHost]),
      target("node3", [2, member("debian", "node3")], [18, reinstalled]),
      target("node3", [2, member("debian", "node3")], [2, newHost], [16, stopped(newHost)]),
    ];
    for (const other of others) {
      const nodes = [...dying("node1", "node2"), ...other];
      for (const setup of [nodes, racked(nodes)]) play(setup, pagesInTime, { files, ...MINUTES });
    }
  });

  test(`${rules}: a real cluster "debian" whose nodes have no names pages when it dies, and not before`, () => {
    for (const otherId of ["2", "11"]) {
      play([...dying("1", otherId), ...target("new", [20, namelessHost])], pagesInTime, { files, ...MINUTES });
    }
    const [first, second] = [member("debian", "1", { nodes: 2 }), member("debian", "2", { nodes: 2 })];
    const nodes = [...target("a", [20, first], [10, "off"]), ...target("b", [2, second], [28, "off"])];
    play(nodes, [pagedUntil("10m", []), pagingAt("13m", PAGE)], { files, ...MINUTES });
  });

  test(`${rules}: a real cluster "debian" pages with a relabelled instance, also if all nodes get the same`, () => {
    const nodes = [...dying("node1", "node2"), ...target("new", [20, newHost])];
    play(
      relabelled(nodes, (node) => `${node.instance ?? ""}.example.org`),
      pagesInTime,
      { files, ...MINUTES },
    );
    play(
      relabelled(dying("node1", "node2"), () => "localhost"),
      pagesInTime,
      { files, ...MINUTES },
    );
  });

  test(`${rules}: a pair "debian" pages only when its node1 dies too, also if the other node was reinstalled`, () => {
    const [node1, node2] = [member("debian", "node1", { nodes: 2 }), member("debian", "node2", { nodes: 2 })];
    for (const fate of ["off", newHost] as const) {
      const nodes = [...target("a", [20, node1], [10, "off"]), ...target("b", [2, node2], [28, fate])];
      play(racked(nodes), [pagedUntil("10m", []), pagingAt("13m", PAGE)], { files, ...MINUTES });
    }
  });

  test(`${rules}: a cluster "debian" that was rebuilt on reinstalled hosts pages when it dies`, () => {
    const nodes = ["alpha", "beta"].flatMap((name) =>
      target(name, [4, reinstalled], [6, stopped(reinstalled)], [10, member("debian", name)], [10, "off"]),
    );
    play(nodes, [pagedUntil("10m", []), pagingAt("13m", PAGE)], { files, ...MINUTES });
  });

  test(`${rules}: new hosts that stop together beside a real cluster "debian" page nobody`, () => {
    const real = ["node1", "node2", "node3"].flatMap((name) => target(name, [24, member("debian", name)]));
    for (const host of [newHost, namelessHost]) {
      const hosts = ["a", "b"].flatMap((name) => target(name, [8, host], [16, stopped(host)]));
      play([...real, ...hosts], [pagedUntil("11m", [])], { files, ...MINUTES });
    }
  });

  test(`${rules}: if only node1 of a real cluster "debian" is scraped, its other members raise a ticket`, () => {
    const nodes = target("a", [30, member("debian", "node1")]);
    play(nodes, [firedUntil("12m", ["VotequorumExporterDown debian"])], { files, ...MINUTES });
  });
}

test("a default cluster that loses power with four real ones does not make them many", () => {
  const clusters = ["a", "b", "c", "d"];
  const real = clusters.flatMap((cluster) => target(cluster, [8, member(cluster, "node1")], [40, "off"]));
  const pages = clusters.map((cluster) => `CorosyncClusterDown ${cluster}` as const);
  play([...real, ...target("new", [8, newHost], [40, "off"])], [pagedUntil("8m", pages)]);
});

test('a real cluster "debian" whose nodes push pages when their samples stop', () => {
  const nodes = ["node1", "node2"].flatMap((name) => target(name, [8, member("debian", name)]));
  const expected = [pagedUntil("4m", []), pagingAt("7m", PAGE), pagingAt("20m", PAGE)];
  play([...nodes, ...target("new", [41, newHost])], expected, MINUTES);
});

test('the full rules page for a dead cluster "debian" for as long as it has targets', () => {
  const nodes = ["node1", "node2"].flatMap((name) =>
    target(name, [2, member("debian", name)], [400, "off"], [5, "gone"]),
  );
  play(nodes, [pagingAt("26h", PAGE), pagingAt("27h", [])], { files: WITHOUT_PUSH_RULES, ...DAYS });
});

test('with the full rules, one of two real clusters "debian" pages when it dies', () => {
  const pair = (hash: number, ...end: readonly Phase[]) =>
    ["node1", "node2"].flatMap((name) =>
      target(`${name}.${hash}`, [end.length > 0 ? 8 : 20, member("debian", name, { nodes: 2, hash })], ...end),
    );
  play([...pair(100), ...pair(200, [12, "off"])], [pagedUntil("4m", []), pagingAt("7m", PAGE)], MINUTES);
});
