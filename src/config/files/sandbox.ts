// The folders that the systemd units hide from the services. root can read a file there, and the service cannot.
import { readFile, readlink } from "node:fs/promises";
import { dirname, resolve } from "node:path";

interface SandboxRule {
  /** The setting of the unit, as `systemctl show` prints it. */
  readonly setting: string;
  readonly folders: readonly string[];
  /** Matches /proc/self/mountinfo of a process for which the setting is in force. */
  readonly mount: RegExp;
}

export const sandboxRules: readonly SandboxRule[] = [
  { setting: "ProtectHome=yes", folders: ["/home", "/root", "/run/user"], mount: /\/inaccessible\/dir \/home / },
  { setting: "PrivateTmp=yes", folders: ["/tmp", "/var/tmp"], mount: /\/systemd-private-\S+ \/tmp / },
];

/** Explains which sandbox rule hides the file or its symlink target. Returns undefined if none does. */
export async function explainHiddenBySandbox(path: string, rules: readonly SandboxRule[]): Promise<string | undefined> {
  const linked = await readlink(path).catch(() => resolve(path));
  const places = [resolve(path), resolve(dirname(path), linked)];
  for (const { setting, folders } of rules) {
    const folder = folders.find((each) => places.some((place) => place.startsWith(`${each}/`)));
    if (folder !== undefined)
      return `the sandbox of the service hides ${folder} with ${setting}; move the file to /etc/votequorum-exporter`;
  }
  return undefined;
}

/** Explains how the sandbox of this process hides the file. Returns undefined if it does not. */
export async function explainHiddenByOwnSandbox(path: string): Promise<string | undefined> {
  const mounts = await readFile("/proc/self/mountinfo", "utf8").catch(() => "");
  return explainHiddenBySandbox(
    path,
    sandboxRules.filter(({ mount }) => mount.test(mounts)),
  );
}
