// Checks the exporter's systemd service on this host: its unit, its files and its access to corosync.
import { configFallbackText, type ConfigReport } from "../../api/config.ts";
import {
  environmentFileMistakes,
  nodeUnit,
  SERVICE_NAME,
  type SystemdUnit,
} from "../../config/flags/environment-file.ts";
import { loadAddon } from "../../corosync/addon.ts";
import { explainConnectionFailure, addonLoadFailure } from "../../corosync/errors.ts";
import { PID_FILE } from "../../corosync/installation.ts";
import { isSeparateContainer, reasonForFailure } from "../../state/health/down-reason.ts";
import { downReasonText } from "../../state/health/down-text.ts";
import { capitalized } from "../../state/health/finding.ts";
import { configLoadErrorText, NOT_RELOADED_WARNING } from "../service-config.ts";
import { type CheckResult, failed, passed, warning } from "./check.ts";
import type { HostAccess } from "./host.ts";

/** Finds out why the exporter does not answer. */
export async function checkServiceStart(host: HostAccess, addonDirectory: string): Promise<readonly CheckResult[]> {
  // The image has neither systemd nor the tools of corosync.
  if (isSeparateContainer(await host.installation())) return checkAddonLoads(addonDirectory);
  return [...(await checkUnit(host, nodeUnit)), ...checkAddonLoads(addonDirectory), await checkCorosyncAccess(host)];
}

/**
 * Checks the service's files for mistakes that a running exporter does not notice.
 * @param report what the running service says about its files
 */
export async function checkServiceFiles(
  host: HostAccess,
  unit = nodeUnit,
  report?: ConfigReport,
): Promise<readonly CheckResult[]> {
  const [ofDisk, ofFlagFiles] = await Promise.all([checkStateDiskSpace(host, unit), checkEnvironmentFiles(host, unit)]);
  const mistakes = [...ofFlagFiles, ...checkConfigReport(report)];
  const warnings = [...(report?.needsReload ? [NOT_RELOADED_WARNING] : []), ...(report?.warnings ?? [])];
  return [
    ...ofDisk,
    // After a mistake, --config.check would repeat it or contradict it: only the service knows for sure what it can read.
    ...(mistakes.length > 0 ? mistakes : await checkConfiguration(host, unit, report)),
    ...warnings.map((text) => warning("config", text)),
  ];
}

function checkConfigReport(report: ConfigReport | undefined): readonly CheckResult[] {
  if (report?.error === undefined) return [];
  const consequence = report.fallback === undefined ? "" : `${configFallbackText(report.fallback)}. `;
  return [failed("config", consequence + configLoadErrorText(report.error))];
}

export async function checkUnit(host: HostAccess, unit: SystemdUnit): Promise<readonly CheckResult[]> {
  const shown = await host.run("systemctl", ["show", "--property=LoadState,ActiveState,ExecMainStatus", unit.name]);
  if (shown.state !== "succeeded") {
    return [passed("service", "systemd is not running here: see the exporter's standard error")];
  }
  const property = (name: string) => new RegExp(`^${name}=(.*)$`, "m").exec(shown.output)?.[1] ?? "unknown";
  if (property("LoadState") === "not-found") {
    return [failed("service", `There is no service ${unit.name}: install the package.`)];
  }
  const state = property("ActiveState");
  const advice = unitAdvice(unit, state, property("ExecMainStatus"));
  const log = await host.run("journalctl", [
    `_SYSTEMD_UNIT=${unit.name}.service`,
    // Filter by identifier, or the last line would be that of the script that waits to restart the exporter.
    `--identifier=${SERVICE_NAME}`,
    "--lines=1",
    "--output=cat",
  ]);
  const lastLine =
    log.state === "succeeded" && log.output !== "" ? ` Last line of "journalctl -eu ${unit.name}": ${log.output}` : "";
  return [failed("service", `The service is ${state}: ${advice}.${lastLine}`)];
}

function unitAdvice({ name, environmentFiles }: SystemdUnit, state: string, exitCode: string): string {
  if (exitCode === "2") return `invalid flag or file, see ${environmentFiles.join(" or ")}`;
  if (state === "inactive") return `run "systemctl enable --now ${name}"`;
  return state === "active" ? "run this command as root, or check the log" : "check its log";
}

function checkAddonLoads(directory: string): readonly CheckResult[] {
  try {
    loadAddon(directory, "votequorum");
    return [];
  } catch (error) {
    return [failed("library", explainConnectionFailure(addonLoadFailure(error)))];
  }
}

/** Connects to corosync as the user of the service, because corosync always accepts root. */
async function checkCorosyncAccess(host: HostAccess): Promise<CheckResult> {
  const user = await host.run("id", ["-u", SERVICE_NAME]);
  if (user.state !== "succeeded") {
    return failed("access", `There is no user ${SERVICE_NAME}: install the package.`);
  }
  const answer = await host.run("runuser", [
    "-u",
    SERVICE_NAME,
    "--",
    // Kill corosync-cmapctl after 1 s: a request during a sync makes corosync busy-loop until the client exits. The
    // timeout of `host.run` would kill only runuser.
    ...["timeout", "--signal=KILL", "1"],
    "corosync-cmapctl",
    "-g",
    "totem.version",
  ]);
  if (answer.state === "succeeded") return passed("access", "corosync accepts the service");
  const [code] = /CS_ERR_\w+/.exec(answer.error) ?? [];
  if (code === undefined) return failed("access", `Cannot check whether corosync accepts the service: ${answer.error}`);
  const reason = reasonForFailure({
    call: "cmap_initialize",
    code,
    hasPidFile: (await host.read(PID_FILE)).state !== "missing",
    installation: await host.installation(),
  });
  return failed("access", `${capitalized(downReasonText(reason, Number(user.output)))}.`);
}

async function checkStateDiskSpace(host: HostAccess, { name }: SystemdUnit): Promise<readonly CheckResult[]> {
  const folder = host.env["STATE_DIRECTORY"] ?? `/var/lib/${name}`;
  if ((await host.freeBytes(folder)) !== 0) return [];
  return [failed("disk", `The disk of ${folder} is full: events cannot be saved.`)];
}

/**
 * Runs --config.check in another process, because that check switches to the service's user. It needs root, because
 * other users cannot read the service's files.
 */
async function checkConfiguration(
  host: HostAccess,
  { command, environmentFiles }: SystemdUnit,
  report: ConfigReport | undefined,
): Promise<readonly CheckResult[]> {
  const files = await Promise.all(environmentFiles.map(host.read));
  if (files.every(({ state }) => state === "missing")) return [];
  const user = await host.run("id", ["-u"]);
  if (user.state !== "succeeded" || user.output !== "0") {
    // A report shows that the service has checked its files itself.
    return report ? [] : [warning("config", "The flags and files of the service were not checked: run this as root.")];
  }
  const result = await host.run(SERVICE_NAME, [...command, "--config.check"]);
  switch (result.state) {
    case "succeeded":
      return [passed("config", "The flags and files of the service are valid")];
    case "failed": {
      const reason = result.error.replace(`${SERVICE_NAME}: `, "");
      return [failed("config", configLoadErrorText(reason))];
    }
    case "not-run":
      return [warning("config", `Cannot check the configuration of the service: ${result.error}`)];
  }
}

async function checkEnvironmentFiles(host: HostAccess, unit: SystemdUnit): Promise<readonly CheckResult[]> {
  const files = await Promise.all(
    unit.environmentFiles.map(async (path) => ({ path, text: (await host.read(path)).text })),
  );
  return environmentFileMistakes(files).map((mistake) => failed("flag-file", mistake));
}
