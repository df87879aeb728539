// Logins in ~/.netrc, read as curl reads them.
import { homedir } from "node:os";
import { join } from "node:path";
import type { Environment } from "../flags/command-line.ts";
import { readBytes } from "../files/read.ts";
import { basicAuthHeader } from "./http-client.ts";

interface NetrcEntry {
  /** The host name, or undefined for `default`. */
  readonly machine: string | undefined;
  login?: string;
  password?: string;
}

const escapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t" };

/** The header `Authorization` from the first entry that applies to `host`. */
export async function netrcAuthHeader(host: string, env: Environment): Promise<string | undefined> {
  const entry = parseNetrc(await readNetrc(env)).find(
    ({ machine = host }) => machine.toLowerCase() === host.toLowerCase(),
  );
  if (entry?.login === undefined) return undefined;
  return basicAuthHeader(entry.login, entry.password ?? "");
}

async function readNetrc({ HOME }: Environment): Promise<string> {
  try {
    const bytes = await readBytes(join(HOME ?? homedir(), ".netrc"));
    // Decode byte by byte, because a password can be in any encoding, and drop UTF-8's byte order mark.
    return bytes.toString("latin1").replace(/^\xef\xbb\xbf/, "");
  } catch {
    return "";
  }
}

function parseNetrc(text: string): readonly NetrcEntry[] {
  const entries: NetrcEntry[] = [];
  /** The keyword whose value comes next, possibly on another line. */
  let keyword: string | undefined;
  for (const line of withoutMacros(text).split("\n")) {
    for (const word of line.match(/"(?:\\.|[^"\\])*"|[^ \t\r]+/g) ?? []) {
      if (keyword !== undefined) {
        applyNetrcKeyword(entries, keyword, unquote(word));
        keyword = undefined;
      } else if (word.startsWith("#")) {
        break;
      } else if (/^default$/i.test(word)) {
        entries.push({ machine: undefined });
      } else if (/^(?:machine|login|password|account)$/i.test(word)) {
        keyword = word.toLowerCase();
      }
    }
  }
  return entries;
}

function applyNetrcKeyword(entries: NetrcEntry[], keyword: string, value: string): void {
  const entry = entries.at(-1);
  if (keyword === "machine") entries.push({ machine: value });
  if (entry && (keyword === "login" || keyword === "password")) {
    entry[keyword] = value;
  }
}

/** A macro of ftp(1) ends at an empty line. */
function withoutMacros(text: string): string {
  return text.replace(/^[ \t]*macdef\b.*(?:\r?\n.+)*/gim, "");
}

function unquote(word: string): string {
  if (!/^".*"$/.test(word)) return word;
  return word.slice(1, -1).replace(/\\(.)/g, (_, letter: string) => escapes[letter] ?? letter);
}
