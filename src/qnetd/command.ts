// `qnetd`: the exporter beside corosync-qnetd, the server of quorum devices. `qnetd forget` tells it to forget a cluster.
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import * as v from "valibot";
import type { Command, CommandDeps } from "../runtime/command.ts";
import { qnetdUnit } from "../config/flags/environment-file.ts";
import type { ReadOptions } from "../config/files/yaml.ts";
import { type CommandLine, readCommandLine } from "../config/flags/command-line.ts";
import { controlSocketPath } from "../config/control-socket.ts";
import { type FlagsOf, flagTable } from "../config/flags/flag-table.ts";
import { readServerFlags, type ServerConfig } from "../config/flags/server-flags.ts";
import { UsageError } from "../config/usage-error.ts";
import { protectionLines } from "../config/web/protection.ts";
import { readWebConfig, unrestrictedWebConfig } from "../config/web/web-config.ts";
import { now } from "../runtime/clock.ts";
import { loadAddon, type ProcessAddon } from "../corosync/addon.ts";
import { type AddRoutes, sendMetrics, sendText } from "../service/http/app.ts";
import { loadDocsAndAssetRoutes } from "../service/http/runbooks.ts";
import { type Server, startServer } from "../service/http/server.ts";
import { openJournal } from "../journal/journal.ts";
import type { Log } from "../runtime/log.ts";
import { runService, type Service } from "../service/lifecycle.ts";
import { missingAddressFindings } from "../state/health/exporter-findings.ts";
import { queryConnectedClusters } from "./ask.ts";
import { parseSavedClusters } from "./cluster.ts";
import { createQnetdMonitor, type QnetdMonitor, POLL_INTERVAL_MS } from "./monitor.ts";
import { renderQnetdMetrics } from "./metrics.ts";

interface Config extends ServerConfig {
  readonly qnetdSocket: string;
  readonly journalPath: string;
  readonly controlSocket: string;
}

/** How long to wait for corosync-qnetd before listening, so that the first scrape does not find `corosync_qnetd_up 0`. */
const FIRST_POLL_TIMEOUT_MS = 1_000;

const forgetResponseSchema = v.object({ error: v.optional(v.string()) });

export const command: Command<"qnetd"> = {
  flags: flagTable.qnetd,
  hasLog: (flags) => !flags["config.check"],
  async run(line, deps) {
    const config = readFlags(line, deps);
    const [verb, name] = line.words;
    if (verb === "forget" && name) return forgetCluster(name, config, deps);
    if (verb !== undefined) {
      throw new UsageError("Expected qnetd [FLAGS], or qnetd forget CLUSTER");
    }
    if (!config.isCheck) {
      const addon = loadAddon(deps.addonDirectory, "process");
      return runService(config, { ...deps, addon }, (log) => startQnetdExporter(config, addon, deps.build, log));
    }
    const isOnlyFlag = isDeepStrictEqual(line.flags, readCommandLine(["--config.check"], flagTable.qnetd).flags);
    if (isOnlyFlag) return checkServiceConfig(deps);
    await checkFiles(config, deps);
    return 0;
  },
};

/** Checks the flags and files that the service would load at its next start. Returns the exit code. */
async function checkServiceConfig(deps: CommandDeps): Promise<number> {
  const { runCheckAsService } = await import("../service/as-unit.ts");
  return runCheckAsService(qnetdUnit, deps.env, ({ argv, env, read }) => {
    const line = readCommandLine(["--config.check", ...argv], flagTable.qnetd);
    return checkFiles(readServerFlags(line, env), deps, { read });
  });
}

async function checkFiles(
  { webConfigFile }: ServerConfig,
  { print }: CommandDeps,
  options: ReadOptions = {},
): Promise<void> {
  const web = webConfigFile === undefined ? unrestrictedWebConfig : await readWebConfig(webConfigFile, options);
  print("The flags and files are valid");
  for (const line of protectionLines(web)) print(line);
}

function readFlags(line: CommandLine<FlagsOf<"qnetd">>, { env }: CommandDeps): Config {
  // systemd creates the folders and sets the variables for the service.
  const name = "votequorum-exporter-qnetd";
  const stateFolder = env["STATE_DIRECTORY"] ?? `/var/lib/${name}`;
  return {
    ...readServerFlags(line, env),
    qnetdSocket: line.flags["qnetd.socket"],
    journalPath: line.flags["journal.path"] ?? join(stateFolder, "journal.jsonl"),
    controlSocket: controlSocketPath({ RUNTIME_DIRECTORY: `/run/${name}`, ...env }),
  };
}

async function startQnetdExporter(
  { qnetdSocket, journalPath: path, ...config }: Config,
  addon: ProcessAddon,
  build: CommandDeps["build"],
  log: Log,
): Promise<Service> {
  const lock = (fd: number) => addon.flock(fd);
  const journal = openJournal({ path }, { log, now, lock });
  const device = createQnetdMonitor({
    store: (clusters) => journal.refresh(clusters),
    ask: () => queryConnectedClusters(qnetdSocket),
    log,
    nowMs: () => performance.now(),
  });
  void journal.restored.then((saved) => {
    const { clusters, skipped } = parseSavedClusters(saved);
    if (skipped > 0) log.warn({ path, skipped }, "Skipped damaged clusters in the journal");
    device.restore(clusters);
  });
  await journal.ready;
  await Promise.race([device.poll(), delay(FIRST_POLL_TIMEOUT_MS)]);
  const timer = setInterval(() => void device.poll(), POLL_INTERVAL_MS);
  const addRoutes = createQnetdRoutes(device, build, config.telemetryPath, () => starting);
  const starting: Promise<Server> = startServer(config, { addRoutes, log });
  const server = await starting;
  return {
    summary: () => [device.summary(), ...server.addressProblems(), ...server.configProblems()].join("; "),
    ready: Promise.resolve(),
    async close() {
      clearInterval(timer);
      await Promise.all([journal.close(), server.close()]);
    },
  };
}

function createQnetdRoutes(
  device: QnetdMonitor,
  build: CommandDeps["build"],
  telemetryPath: string,
  server: () => Promise<Server>,
): AddRoutes {
  const addDocsAndAssetRoutes = loadDocsAndAssetRoutes();
  return (app, { isControl }) => {
    app.get(telemetryPath, async (request, response) => {
      sendMetrics(request, response, await renderQnetdMetrics(device.clusters(), build));
    });
    app.get("/", (_request, response) => {
      sendText(response, 200, `${device.summary()}. See ${telemetryPath}`);
    });
    addDocsAndAssetRoutes(app);
    if (!isControl) return;
    app.get("/-/status", async (_request, response) => {
      const { addressProblems, configProblems, checkConfig } = await server();
      const findings = missingAddressFindings(addressProblems());
      response.json({
        up: device.clusters() !== undefined,
        summary: device.summary(),
        findings,
        problems: configProblems(),
        warnings: (await checkConfig()).warnings,
      });
    });
    app.post("/-/forget/:name", (request, response) => {
      response.json({ error: device.forget(request.params.name) });
    });
  };
}

/** Returns the exit code. */
async function forgetCluster(
  name: string,
  { controlSocket: socketPath }: Config,
  { print }: CommandDeps,
): Promise<number> {
  // Loaded on demand, because the service does not need an HTTP client.
  const { queryExporter, socketTarget } = await import("../peers/ask.ts");
  const path = `/-/forget/${encodeURIComponent(name)}`;
  const { value, failure } = await queryExporter(socketTarget(socketPath), {
    method: "POST",
    path,
    schema: forgetResponseSchema,
  });
  const error = failure ? `No exporter at ${socketPath}: ${failure.reason}` : value.error;
  print(error ?? `Cluster "${name}" is forgotten until it connects`);
  return error === undefined ? 0 : 1;
}
