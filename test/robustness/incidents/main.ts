// `npm run incidents`: see the help below.
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { playWithNtfy } from "../../alerting/messages/play.ts";
import { messageIncidents } from "../../alerting/messages/rows.ts";
import { smallClusters } from "../../alerting/messages/small-clusters.ts";
import { hasRelease } from "../../packaging/release.ts";
import { incidents as alertmanagerIncidents } from "./incidents.ts";
import { play } from "./play.ts";
import { renumberIncident, renumberMessageIncident } from "./renumber.ts";
import { type ChosenSetup, SETUPS } from "./setups.ts";
import { webhookIncidentsFor } from "./webhook-incidents.ts";

function incidentsFor(seed: number) {
  const withNtfy = [...messageIncidents, ...smallClusters.flatMap(({ rows }) => rows)].filter(
    ({ variant }) => variant !== "mixed" || hasRelease,
  );
  return [
    ...alertmanagerIncidents.map((each) => renumberIncident(each, seed)),
    ...webhookIncidentsFor(seed),
    ...withNtfy.map((each) => renumberMessageIncident(each, seed)),
  ];
}
type Incident = ReturnType<typeof incidentsFor>[number];

const HELP = `Plays incidents on real corosync clusters, with Prometheus, two Alertmanagers and the shipped rules and routes,
or with only a webhook or ntfy. Rows named ntfy-* need ntfy on the PATH, or its path in NTFY.
Rows named *-mixed build the last release, and are left out in a clone without history.
Prints the notifications next to the expected ones. Playing all of them takes about five hours.
Usage: npm run incidents -- [--parallel=N] [--seed=N] [--setup=SETUP[@FOLDER] …] [NAME …]
  --parallel=N   how many at once, default 4; each is a cluster of up to 7 nodes
  --seed=N       chooses the nodes that fail, default 1
  --setup=SETUP  watches the rows with Prometheus in this setup too, beside a Prometheus with the full rules, default
                 minimal; its programs are in FOLDER or on the PATH
Setups:
${Object.entries(SETUPS)
  .map(([name, { what }]) => `  ${name.padEnd(20)} ${what}`)
  .join("\n")}
Rows:
${incidentsFor(1)
  .map(({ name, what }) => `  ${name.padEnd(20)} ${what}`)
  .join("\n")}
`;

/**
 * A row needs the CPUs while its cluster starts and for its first fault, and then mostly waits. Rows that start together
 * hold up each other's nodes for seconds, which is another incident than the one that they expect.
 */
const BETWEEN_STARTS_MS = 30_000;

interface Result {
  readonly isRight: boolean;
  /** The outcome in one line. */
  readonly line: string;
}

async function main(argv: readonly string[]): Promise<number> {
  const { values, positionals: names } = parseArgs({
    args: [...argv],
    allowPositionals: true,
    options: {
      parallel: { type: "string", default: "4" },
      seed: { type: "string", default: "1" },
      setup: { type: "string", multiple: true, default: ["minimal"] },
      help: { type: "boolean", default: false },
    },
  });
  const seed = Number(values.seed);
  const incidents = incidentsFor(seed);
  const unknown = names.find((name) => !incidents.some(isCalled(name)));
  const parallel = Number(values.parallel);
  const setups = values.setup.flatMap(setupCalled);
  const isValid =
    unknown === undefined && parallel >= 1 && Number.isInteger(seed) && setups.length === values.setup.length;
  if (values.help || !isValid) {
    process.stdout.write(HELP);
    return values.help ? 0 : 2;
  }
  // The longest first, so that none is alone at the end.
  const waiting = incidents
    .filter(({ name }) => names.length === 0 || names.includes(name))
    .sort((a, b) => secondsOf(b) - secondsOf(a));
  const results = new Map<string, Result>();
  let nextTurn = Promise.resolve();
  async function playNext(): Promise<void> {
    const incident = waiting.shift();
    if (incident === undefined) return;
    const turn = nextTurn;
    nextTurn = turn.then(() => sleep(BETWEEN_STARTS_MS));
    await turn;
    results.set(incident.name, await playAndPrint(incident, setups));
    await playNext();
  }
  await Promise.all(Array.from({ length: parallel }, playNext));
  const table = incidents.flatMap(({ name }) => {
    const result = results.get(name);
    return result === undefined ? [] : `${name.padEnd(22)} ${result.line}\n`;
  });
  process.stdout.write(`\n${table.join("")}`);
  return [...results.values()].every(({ isRight }) => isRight) ? 0 : 1;
}

function secondsOf({ steps }: Incident): number {
  return steps.reduce((sum, step) => {
    const [, seconds] = /^wait (.+)/.exec(step) ?? [];
    return sum + Number(seconds ?? 0);
  }, 0);
}

function isCalled(name: string) {
  return (incident: Incident) => incident.name === name;
}

/** Empty if there is none. */
function setupCalled(name: string): readonly ChosenSetup[] {
  const [kind = "", programs = ""] = name.split("@");
  const setup = SETUPS[kind];
  return setup === undefined ? [] : [{ ...setup, name, programs }];
}

async function playAndPrint(incident: Incident, setups: readonly ChosenSetup[]): Promise<Result> {
  const { name, what } = incident;
  let result: Result;
  let notifications: readonly string[] = [];
  try {
    const played = await ("story" in incident ? playWithNtfy(incident) : play(incident, 1, setups));
    const { wrong, summary } = played;
    const isRight = wrong.length === 0;
    const verdict = isRight ? "ok" : `WRONG: ${wrong.join(", ")}`;
    result = { isRight, line: `${verdict}: ${summary}` };
    ({ notifications } = played);
  } catch (error) {
    result = { isRight: false, line: `FAILED: ${String(error)}` };
  }
  const lines = [`${name}: ${what}`, `  ${result.line}`, ...notifications];
  process.stdout.write(`\n${lines.join("\n")}\n`);
  return result;
}

process.exit(await main(process.argv.slice(2)));
