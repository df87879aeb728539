// Says why this process may not read a file.
import { constants, readFile, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { SERVICE_NAME } from "../flags/environment-file.ts";

/**
 * Describes owner and mode of the file, or of the folder that blocks access to it. The path is left out, because somebody
 * may have typed a password in its place.
 */
export async function explainPermissionDenied(path: string): Promise<string> {
  const user = await userOrGroupName("/etc/passwd", process.geteuid?.() ?? 0);
  const denied = `permission denied for user ${user}`;
  for (let place = path; place !== dirname(place); place = dirname(place)) {
    const found = await stat(place).catch(() => undefined);
    if (found === undefined) continue;
    const owner = await userOrGroupName("/etc/passwd", found.uid);
    const group = await userOrGroupName("/etc/group", found.gid);
    const mode = (found.mode & 0o777).toString(8).padStart(3, "0");
    const facts = `has owner ${owner}:${group} and mode ${mode}`;
    const seen = `${denied}: ${place === path ? "it" : "a folder on its path"} ${facts}`;
    // The service reads it through its group, so another group would lock the service out.
    const groupAccess = place === path ? constants.S_IRGRP : constants.S_IXGRP;
    if (group === SERVICE_NAME && (found.mode & groupAccess) !== 0) return `${seen}; run this as root`;
    if (place !== path) return seen;
    const ownGroup = await userOrGroupName("/etc/group", process.getegid?.() ?? 0);
    return `${seen}; give it group ${ownGroup} and mode 640`;
  }
  return denied;
}

/**
 * Looks up an ID in /etc/passwd or /etc/group, because Node.js has no API for that. An ID that is not listed there, such
 * as one from LDAP, is returned as a number.
 */
async function userOrGroupName(database: string, id: number): Promise<string> {
  const text = await readFile(database, "utf8").catch(() => "");
  const [, name] = new RegExp(`^([^:\n]+):[^:\n]*:${id}:`, "m").exec(text) ?? [];
  return name ?? String(id);
}
