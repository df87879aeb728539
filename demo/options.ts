// The command line of the demo. Flags with a dot in their name are the exporter's.
import { parseArgs } from "node:util";
import type { ClusterOptions } from "../lab/cluster.ts";
import { COMMANDS } from "../lab/commands.ts";
import { PROFILES } from "../lab/profiles.ts";
import { type Config, readExporterConfig } from "../src/config/config.ts";
import { UsageError } from "../src/config/usage-error.ts";
import { readWebConfig } from "../src/config/web/web-config.ts";
import { errorText } from "../src/text.ts";
import type { Address } from "./ports.ts";

const MODE_NAMES = ["host", "cluster", "loopback", "recording"] as const;
export type ModeName = (typeof MODE_NAMES)[number];

const PROFILE_LINES = Object.entries(PROFILES).map(
  ([name, { description }]) => `                   ${name}: ${description}`,
);

export const HELP = `Runs the exporter on the best corosync that this machine allows. Ctrl-C stops it.
Usage: npm start -- [options] [flags of the exporters]
  --mode=X       only one of ${MODE_NAMES.join(", ")}; "npm run lab" is --mode=cluster
For a cluster:
  --nodes=N      1 to 32, default 3; 2 nodes use two_node, unless there is a quorum device
  --two-rings    two corosync networks
  --qdevice      a quorum device
  --profile=X    instead of the above, a cluster with production timeouts:
${PROFILE_LINES.join("\n")}
  --monitoring   Prometheus with the minimal rules, and two Alertmanagers whose pages are printed

${COMMANDS}
`;

export interface Options {
  readonly argv: readonly string[];
  readonly mode: ModeName | undefined;
  readonly cluster: ClusterOptions;
  readonly hasMonitoring: boolean;
  /** For the exporters, without --web.listen-address. */
  readonly flags: readonly string[];
  readonly listenFlags: readonly string[];
  /** What all flags of the exporters amount to. */
  readonly config: Config;
  /** Where the first status page is wanted on this host. */
  readonly page: Address;
  readonly scheme: "http" | "https";
}

interface OwnFlags {
  readonly mode?: string;
  readonly nodes: string;
  readonly "two-rings": boolean;
  readonly qdevice: boolean;
  readonly profile?: string;
  readonly monitoring: boolean;
}

export function asksForHelp(argv: readonly string[]): boolean {
  return argv.includes("--help") || argv.includes("-h");
}

/** Rejects with a `UsageError`. */
export async function readOptions(argv: readonly string[]): Promise<Options> {
  const words = joinValues(argv.filter((word) => word !== "--"));
  const exporterFlags = words.filter((word) => /^--[\w-]+\./.test(word));
  const own = readOwnFlags(words.filter((word) => !exporterFlags.includes(word)));
  const listenFlags = exporterFlags.filter((flag) => flag.startsWith("--web.listen-address"));
  const config = await readExporterConfig(exporterFlags, process.env);
  const [first] = listenFlags.length > 0 ? config.listen : [];
  const web = config.webConfigFile === undefined ? undefined : await readWebConfig(config.webConfigFile);
  return {
    argv,
    mode: own.mode === undefined ? undefined : modeCalled(own.mode),
    cluster: own.profile === undefined ? customCluster(own) : profileCluster(own.profile),
    hasMonitoring: own.monitoring,
    flags: exporterFlags.filter((flag) => !listenFlags.includes(flag)),
    listenFlags,
    config,
    page: first?.kind === "tcp" ? first : { host: "localhost", port: 10064 },
    scheme: web?.tls === undefined ? "http" : "https",
  };
}

/** Turns `--flag value` into `--flag=value`. */
function joinValues(argv: readonly string[]): readonly string[] {
  const words: string[] = [];
  for (const word of argv) {
    const isValue = !word.startsWith("-") && /^--[^=]+$/.test(words.at(-1) ?? "");
    words.push(isValue ? `${words.pop()}=${word}` : word);
  }
  return words;
}

function readOwnFlags(args: string[]): OwnFlags {
  try {
    return parseArgs({
      args,
      options: {
        mode: { type: "string" },
        nodes: { type: "string", default: "3" },
        "two-rings": { type: "boolean", default: false },
        qdevice: { type: "boolean", default: false },
        profile: { type: "string" },
        monitoring: { type: "boolean", default: false },
      },
    }).values;
  } catch (error) {
    throw new UsageError(`${errorText(error)}: see "npm start -- --help"`);
  }
}

function modeCalled(word: string): ModeName {
  const name = MODE_NAMES.find((each) => each === word);
  if (name !== undefined) return name;
  throw new UsageError(`--mode=${word}: expected one of ${MODE_NAMES.join(", ")}`);
}

function customCluster(flags: OwnFlags): ClusterOptions {
  const nodes = Number(flags.nodes);
  if (!Number.isInteger(nodes) || nodes < 1 || nodes > 32) {
    throw new UsageError(`--nodes=${flags.nodes}: expected 1 to 32`);
  }
  return {
    nodes,
    twoRings: flags["two-rings"],
    qdevice: flags.qdevice,
    quorum: nodes === 2 && !flags.qdevice ? { two_node: 1 } : {},
  };
}

function profileCluster(name: string): ClusterOptions {
  const profile = new Map(Object.entries(PROFILES)).get(name);
  if (profile !== undefined) return profile;
  throw new UsageError(`--profile=${name}: expected one of ${Object.keys(PROFILES).join(", ")}`);
}
