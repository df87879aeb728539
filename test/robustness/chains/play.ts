// Plays a chain on a real cluster, and records what was done and what the exporters then answer.
import { setTimeout as sleep } from "node:timers/promises";
import { type Cluster, startCluster } from "../../../lab/cluster.ts";
import type { LaunchOptions } from "../../../lab/launcher.ts";
import { until } from "../../../lab/until.ts";
import type { StatusDocument } from "../../../src/api/status.ts";
import { groupBy } from "../../../src/groups.ts";
import { type Action, type Chain, detectionMs, type Step } from "./chain.ts";
import { type Host, startHost } from "./host.ts";
import type { ExporterAnswer, Injection, Recording } from "./recording.ts";

interface Stage {
  readonly cluster: Cluster;
  readonly hosts: readonly Host[];
  readonly elapsedMs: () => number;
  readonly injections: Injection[];
  readonly corrections: Promise<void>[];
}

type Repair = () => unknown;

/** Before the first fault and before the question, so that the exporters have seen and saved the current state. */
const CALM_MS = 12_000;
/** On a busy host, twelve nodes can take minutes to find each other. */
const FORMING_MS = 480_000;
/** corosync's default `sync_timeout`. */
const QDEVICE_WAIT_MS = 30_000;

/** What can strike a node that is still broken, and then repairs both. Anything else waits for the repair. */
const replaces: Partial<Record<Action, readonly Action[]>> = {
  "power off": ["kill corosync", "stop corosync", "freeze corosync", "pause", "pause with clock", "stop exporter"],
  "shut down": ["kill corosync", "stop corosync"],
  "kill corosync": ["freeze corosync"],
};
const endsCorosync: readonly Action[] = ["kill corosync", "stop corosync", "power off", "shut down"];

/** After `compileClock()` and `compileListener()`. */
export async function play({ profile, steps }: Chain, options: LaunchOptions = {}): Promise<Recording> {
  await using cluster = await startCluster({ ...profile, start: false });
  const hasQdevice = profile.qdevice !== undefined;
  const hosts = await all(cluster.nodes.map((node, index) => startHost(node, index + 1, { ...options, hasQdevice })));
  await all(hosts.map((host) => host.startCorosync()));
  await untilComplete(hosts);

  const startMs = Date.now();
  const elapsedMs = () => Date.now() - startMs;
  const stage: Stage = { cluster, hosts, elapsedMs, injections: [], corrections: [] };
  const lanes = groupBy(
    steps.toSorted((a, b) => a.delayMs - b.delayMs),
    laneOf,
  );
  await all([...lanes.values()].map((lane) => playLane(lane, stage)));
  await all(stage.corrections);

  const lasting = stage.injections.filter(({ untilMs }) => untilMs === undefined);
  // No program can find the true time if most clocks are wrong.
  const wrong = hosts.filter(({ clock }) => clock.aheadMs() !== 0);
  for (const host of wrong.slice(lasting.length > 0 ? 0 : 1)) correctClock(host, stage);
  await sleep(CALM_MS);
  if (lasting.length === 0) await untilComplete(hosts);
  else await sleep(detectionMs(profile) + (hasQdevice ? QDEVICE_WAIT_MS : 0));
  for (const host of hosts) {
    const isEnded = lasting.some(({ action, nodeId }) => nodeId === host.nodeId && endsCorosync.includes(action));
    if (!isEnded) assertRunning(host);
  }

  const answers = await all(hosts.filter(canAnswer).map(ask));
  const truth = {
    cluster: profile.description,
    nodes: profile.nodes,
    detectionMs: Math.round(detectionMs(profile)),
    startMs,
    askedMs: elapsedMs(),
    injections: stage.injections.toSorted((a, b) => a.fromMs - b.fromMs),
    views: hosts
      .flatMap(({ views }) => views)
      .map((view) => ({ ...view, atMs: view.atMs - startMs }))
      .sort((a, b) => a.atMs - b.atMs),
  };
  return { truth, answers };
}

/** Steps of one lane follow each other. Those of different lanes overlap. */
function laneOf({ kind, nodeId }: Step): string {
  if (kind === "stop qnetd" || kind === "step clock") return kind;
  const isNetwork = kind === "cut" || kind === "cut link 1" || kind === "separate";
  return `${isNetwork ? "network" : "host"} ${nodeId}`;
}

async function playLane(steps: readonly Step[], stage: Stage): Promise<void> {
  const { hosts, elapsedMs, injections, corrections } = stage;
  let isReplacing = false;
  for (const [index, step] of steps.entries()) {
    const { kind: action, nodeId, aheadMs, correctionMs = Infinity } = step;
    const host = hosts[nodeId - 1];
    if (host === undefined) throw new Error(`There is no node ${nodeId}`);
    await sleep(Math.max(index > 0 && !isReplacing ? 1000 : 0, step.delayMs - elapsedMs()));
    if (endsCorosync.includes(action) && !isReplacing) assertRunning(host);

    const fromMs = elapsedMs();
    const repair = await inflict(action, host, stage.cluster);
    if (repair === "not needed") continue;
    if (aheadMs !== undefined) host.clock.setAhead(aheadMs);
    const doneMs = elapsedMs();
    const injection = { action, nodeId, fromMs, doneMs, ...(aheadMs !== undefined && { aheadMs }) };
    if (step.durationMs === Infinity) {
      injections.push(injection);
      return;
    }

    const next = steps[index + 1];
    const replacedMs = next && replaces[next.kind]?.includes(action) ? next.delayMs : Infinity;
    isReplacing = replacedMs < doneMs + step.durationMs;
    if (repair !== "nothing to repair")
      await sleep(isReplacing ? Math.max(1000, replacedMs - doneMs) : step.durationMs);
    injections.push({ ...injection, untilMs: elapsedMs() });
    if (repair !== "nothing to repair" && !isReplacing) await repair();
    if (host.clock.aheadMs() !== 0 && correctionMs < Infinity)
      corrections.push(sleep(correctionMs).then(() => correctClock(host, stage)));
  }
}

async function inflict(
  action: Action,
  host: Host,
  { qnetd }: Cluster,
): Promise<Repair | "nothing to repair" | "not needed"> {
  const { node, exporter, clock, views } = host;
  switch (action) {
    case "cut":
    case "cut link 1":
    case "separate":
      await host.setNetwork(action);
      return () => host.setNetwork(undefined);
    case "kill corosync":
      await host.endCorosync("kill");
      return host.startCorosync;
    case "stop corosync":
      await host.endCorosync("stop");
      return host.startCorosync;
    case "freeze corosync":
      node.corosync.freeze();
      return node.corosync.thaw;
    case "pause":
      node.pause();
      return node.resume;
    case "pause with clock": {
      node.pause();
      const continueClock = await clock.stop();
      return () => {
        continueClock();
        node.resume();
      };
    }
    case "power off":
      await host.powerOff();
      return host.boot;
    case "shut down":
      await host.endCorosync("stop");
      await exporter.service.stop();
      await host.powerOff();
      return host.boot;
    case "stop exporter":
      await exporter.service.stop();
      return exporter.service.start;
    case "stop qnetd":
      await qnetd.stop();
      return qnetd.start;
    case "step clock":
      return "nothing to repair";
    case "expect one vote": {
      if (views.at(-1)?.quorate !== false) return "not needed";
      // corosync refuses fewer votes than are present.
      const refusal = await node.run("corosync-quorumtool -e 1 2>&1 || true");
      return refusal === "" ? "nothing to repair" : "not needed";
    }
  }
}

function correctClock({ nodeId, clock }: Host, stage: Stage): void {
  clock.setAhead(0);
  const atMs = stage.elapsedMs();
  stage.injections.push({ action: "step clock", nodeId, fromMs: atMs, doneMs: atMs, untilMs: atMs, aheadMs: 0 });
}

/** Otherwise the injections would not be the whole truth. */
function assertRunning({ node: { name, corosync } }: Host): void {
  if (corosync.pid !== undefined) return;
  throw new Error(`corosync on ${name} exited by itself: ${corosync.stderr.slice(-500)}`);
}

async function untilComplete(hosts: readonly Host[]): Promise<void> {
  const isComplete = ({ views }: Host) => {
    const view = views.at(-1);
    return view?.quorate === true && view.members?.length === hosts.length && Date.now() - view.atMs > CALM_MS;
  };
  await until("all nodes are members", () => hosts.every(isComplete), FORMING_MS);
}

function canAnswer({ node, exporter }: Host): boolean {
  return exporter.service.pid !== undefined && !node.isPaused();
}

async function ask({ nodeId, exporter, clock }: Host): Promise<ExporterAnswer> {
  const get = (path: string) =>
    until(`${exporter.url}${path} answers`, async () => {
      const response = await exporter.get(path);
      return response.ok && ((await response.json()) as object);
    });
  const status = (await get("/api/v1/status")) as StatusDocument;
  const page = await get("/api/v1/events?kind=all&limit=1000");
  const { events } = page as { events: object[] };
  return { nodeId, clockAheadMs: clock.aheadMs(), status, events: events.reverse() };
}

/** Rejects only when all have settled, so that nothing acts on a cluster that has ended. */
async function all<Value>(promises: readonly Promise<Value>[]): Promise<readonly Value[]> {
  await Promise.allSettled(promises);
  return Promise.all(promises);
}
