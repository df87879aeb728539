// The exporter as a service of this host.
import {
  ENVIRONMENT_FILES,
  SERVICE,
} from "../../config/flags/environment-file.ts";
import { loadAddon } from "../../corosync/addon.ts";
import { explainFailure, loadFailure } from "../../corosync/errors.ts";
import { type Check, failed, passed, warning } from "./check.ts";
import type { Host } from "./host.ts";

/** Why it does not answer. */
export async function checkServiceStart(
  host: Host,
  addonDirectory: string,
): Promise<readonly Check[]> {
  return [
    ...(await checkUnit(host)),
    ...checkLibrary(addonDirectory),
    await checkAccess(host),
  ];
}

/** What a running exporter does not notice. */
export async function checkServiceFiles(host: Host): Promise<readonly Check[]> {
  const checks = await Promise.all([
    checkDisk(host),
    ...ENVIRONMENT_FILES.map((path) => checkFlagFile(host, path)),
    checkConfiguration(host),
  ]);
  return checks.flat();
}

async function checkUnit(host: Host): Promise<readonly Check[]> {
  const unit = await host.run("systemctl", [
    "show",
    "--property=LoadState,ActiveState,ExecMainStatus",
    SERVICE,
  ]);
  if (unit.state !== "succeeded") {
    return [
      passed(
        "service",
        "systemd is not running here: see the exporter's standard error",
      ),
    ];
  }
  const property = (name: string) =>
    new RegExp(`^${name}=(.*)$`, "m").exec(unit.output)?.[1] ?? "unknown";
  if (property("LoadState") === "not-found") {
    return [
      failed("service", `There is no service ${SERVICE}: install the package.`),
    ];
  }
  const state = property("ActiveState");
  const advice = unitAdvice(state, property("ExecMainStatus"));
  const log = await host.run("journalctl", [
    `_SYSTEMD_UNIT=${SERVICE}.service`,
    "--lines=1",
    "--output=cat",
  ]);
  const lastLine =
    log.state === "succeeded" && log.output !== ""
      ? ` Last line of "journalctl -eu ${SERVICE}": ${log.output}`
      : "";
  return [failed("service", `The service is ${state}: ${advice}.${lastLine}`)];
}

function unitAdvice(state: string, exitCode: string): string {
  if (exitCode === "2")
    return `invalid flag or file, see ${ENVIRONMENT_FILES.join(" or ")}`;
  if (state === "inactive") return `run "systemctl enable --now ${SERVICE}"`;
  return state === "active"
    ? "run this command as root, or check the log"
    : "check its log";
}

function checkLibrary(directory: string): readonly Check[] {
  try {
    loadAddon(directory, "votequorum");
    return [];
  } catch (error) {
    return [failed("library", explainFailure(loadFailure(error)))];
  }
}

/** Asks corosync as the user of the service, because it accepts root anyway. */
async function checkAccess(host: Host): Promise<Check> {
  const user = await host.run("id", ["-u", SERVICE]);
  if (user.state !== "succeeded") {
    return failed(
      "access",
      `There is no user ${SERVICE}: install the package.`,
    );
  }
  const answer = await host.run("runuser", [
    "-u",
    SERVICE,
    "--",
    // corosync spins on a request that arrives during a sync, until the client ends. Our own timeout only ends runuser.
    ...["timeout", "--signal=KILL", "1"],
    "corosync-cmapctl",
    "-g",
    "totem.version",
  ]);
  if (answer.state === "succeeded")
    return passed("access", "corosync accepts the service");
  const [code] = /CS_ERR_\w+/.exec(answer.error) ?? [];
  return failed(
    "access",
    code === undefined
      ? `Cannot check whether corosync accepts the service: ${answer.error}`
      : explainFailure(
          { call: "votequorum_initialize", code },
          Number(user.output),
        ),
  );
}

async function checkDisk(host: Host): Promise<readonly Check[]> {
  const folder = host.env["STATE_DIRECTORY"] ?? `/var/lib/${SERVICE}`;
  if ((await host.freeBytes(folder)) !== 0) return [];
  return [
    failed("disk", `The disk of ${folder} is full: events cannot be saved.`),
  ];
}

/** In another process, because the check takes on the user of the service. Other users cannot read its files. */
async function checkConfiguration(host: Host): Promise<readonly Check[]> {
  const files = await Promise.all(ENVIRONMENT_FILES.map(host.read));
  if (files.every(({ state }) => state === "missing")) return [];
  const user = await host.run("id", ["-u"]);
  if (user.state !== "succeeded" || user.output !== "0") return [];
  const result = await host.run(SERVICE, ["--config.check"]);
  switch (result.state) {
    case "succeeded":
      return [passed("config", "The flags and files of the service are valid")];
    case "failed": {
      const reason = result.error.replace(`${SERVICE}: `, "");
      return [
        failed(
          "config",
          `The service cannot load its configuration: ${reason}`,
        ),
      ];
    }
    case "not-run":
      return [
        warning(
          "config",
          `Cannot check the configuration of the service: ${result.error}`,
        ),
      ];
  }
}

/** Never quotes the file, because flags can contain secrets. */
async function checkFlagFile(
  host: Host,
  path: string,
): Promise<readonly Check[]> {
  const { text } = await host.read(path);
  const assignments = text.match(/^[^#;\n]*\bARGS\s*=/gm) ?? [];
  const checks: Check[] = [];
  if (assignments.some((line) => !/^[ \t]*ARGS\s*=$/.test(line))) {
    checks.push(
      failed(
        "flag-file",
        `systemd ignores a line of ${path}: it must begin with ARGS=`,
      ),
    );
  }
  if (assignments.length > 1) {
    checks.push(
      failed(
        "flag-file",
        `${path} sets ARGS ${assignments.length} times: only the last one counts.`,
      ),
    );
  }
  return checks;
}
