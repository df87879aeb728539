// A real mail server on 127.0.0.1: aiosmtpd, with Python's decoder for what it receives.
import { fileURLToPath } from "node:url";
import type { KeyPair } from "./certificates.ts";
import type { Machine } from "./machine.ts";
import { collect, kill, spawn } from "./process.ts";
import { until } from "./until.ts";

const SERVER = fileURLToPath(new URL("smtp.py", import.meta.url));
/** Another Python in the PATH does not find Debian's modules. */
export const PYTHON = "/usr/bin/python3";

interface MailServerOptions {
  /** Default: any free one. */
  readonly port?: number;
  readonly tls?: KeyPair & { readonly mode: "starttls" | "implicit" };
  /** "USER:PASSWORD", which it then requires. */
  readonly login?: string;
  /** Instead of accepting these recipients. */
  readonly replies?: Readonly<Record<string, string>>;
  /** Takes each mail, and closes the connection instead of confirming it. */
  readonly hangsUp?: boolean;
}

export interface ReceivedMail {
  readonly from: string;
  readonly to: readonly string[];
  /** Decoded, with names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly text: string;
  readonly isEncrypted: boolean;
}

export interface MailServer extends AsyncDisposable {
  readonly port: number;
  /** Oldest first. */
  readonly mails: () => readonly ReceivedMail[];
}

export async function startMailServer(
  options: MailServerOptions = {},
  machine: Pick<Machine, "spawn"> = { spawn },
): Promise<MailServer> {
  const child = machine.spawn([PYTHON, SERVER, JSON.stringify(options)], { stdio: ["ignore", "pipe", "pipe"] });
  const stdout = collect(child.stdout);
  const stderr = collect(child.stderr);
  const lines = () => stdout().split("\n").slice(0, -1);
  await until("the mail server listens", () => lines().length > 0 || child.exitCode !== null);
  const [port] = lines();
  if (port === undefined) throw new Error(`The mail server exited: ${stderr()}`);
  return {
    port: Number(port),
    mails: () =>
      lines()
        .slice(1)
        .map((line) => JSON.parse(line) as ReceivedMail),
    [Symbol.asyncDispose]: () => kill(child),
  };
}
