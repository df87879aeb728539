// Starts processes for which the test plays corosync: it answers each call of libvotequorum and libcmap.
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync, symlinkSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { until } from "../../lab/until.ts";

/** Returns a `cs_error_t` and the other results of the C function, or undefined if the call hangs. */
export type Answer = (argument: string) => string | undefined;

export const CS_OK = "1";
export const CS_ERR_LIBRARY = "2";
export const CS_ERR_TRY_AGAIN = "6";
export const CS_ERR_ACCESS = "11";
export const CS_ERR_NOT_EXIST = "12";
export const CS_ERR_NOT_SUPPORTED = "19";

export interface Standin extends AsyncDisposable {
  /** By C function. The default is a quorate cluster with two nodes. */
  readonly answers: Record<string, Answer>;
  /** All calls so far, such as "votequorum_getinfo 0". */
  readonly calls: readonly string[];
  /** Messages for each client to dispatch; see standin.cc. */
  readonly send: (...messages: readonly string[]) => void;
  readonly answerHanging: (answer: string) => void;
  /** Ends all connections. Hanging calls go on waiting, as they do in libqb. */
  readonly closeConnections: () => void;
  /** Ends all connections and fails hanging calls. */
  readonly hangUp: () => void;
  readonly start: (nodeArguments: readonly string[]) => Child;
}

export interface Child {
  /** Its standard output. */
  readonly lines: readonly string[];
  readonly kill: (signal: NodeJS.Signals) => void;
  /** Resolves when all of its threads sleep, so that it has sent whatever it was going to send, and that has arrived. */
  readonly untilIdle: () => Promise<void>;
  readonly exited: Promise<{
    readonly code: number | null;
    readonly signal: NodeJS.Signals | null;
    readonly stderr: string;
  }>;
}

export async function startStandin(): Promise<Standin> {
  const folder = mkdtempSync(join(tmpdir(), "standin-"));
  // LD_PRELOAD cannot hold a path with a space, which that of the checkout may have.
  const library = join(folder, "standin.so");
  symlinkSync(buildLibrary(), library);
  const path = join(folder, "socket");
  const calls: string[] = [];
  const clients = new Set<Socket>();
  const hanging = new Set<Socket>();
  const children = new Set<Child>();

  const send: Standin["send"] = (...messages) => {
    for (const client of clients) client.write(`${messages.join("\n")}\n`);
  };
  const answers: Standin["answers"] = {
    votequorum_trackstart() {
      send("nodelist 1 1 2", "quorum 1 1 1 2 1");
      return CS_OK;
    },
    votequorum_getinfo: (nodeId) => nodeInfo(nodeId === "0" ? "1" : nodeId),
    cmap_get: () => CS_ERR_NOT_EXIST,
  };

  const server = createServer((socket) => {
    socket.on("error", () => undefined);
    socket.once("data", (line) => {
      const call = String(line).trim();
      if (call === "messages") {
        clients.add(socket);
        socket.once("close", () => clients.delete(socket));
        socket.write("!");
        return;
      }
      calls.push(call);
      const [name = "", argument = ""] = call.split(" ");
      const answer = name in answers ? answers[name]?.(argument) : CS_OK;
      if (answer === undefined) hanging.add(socket);
      else socket.end(`${answer}\n`);
    });
  });
  server.listen(path);
  await once(server, "listening");

  const closeConnections = () => {
    for (const socket of clients) socket.destroy();
  };
  const hangUp = () => {
    closeConnections();
    for (const socket of hanging) socket.destroy();
    hanging.clear();
  };
  return {
    answers,
    calls,
    send,
    answerHanging(answer) {
      for (const socket of hanging) socket.end(`${answer}\n`);
      hanging.clear();
    },
    closeConnections,
    hangUp,
    start(args) {
      const child = startChild(args, {
        STANDIN: path,
        LD_PRELOAD: [process.env["TEST_PRELOAD"], library].join(" ").trim(),
      });
      children.add(child);
      return child;
    },
    async [Symbol.asyncDispose]() {
      for (const child of children) child.kill("SIGKILL");
      await Promise.all([...children].map(({ exited }) => exited));
      hangUp();
      server.close();
      rmSync(folder, { recursive: true });
    },
  };
}

/** The answer of `votequorum_getinfo` for a member of a cluster with two nodes. */
export function nodeInfo(nodeId: string, { isQuorate = true } = {}): string {
  const info = {
    nodeId,
    state: 1,
    votes: 1,
    expectedVotes: 2,
    highestExpected: 2,
    totalVotes: 2,
    quorum: 2,
    flags: isQuorate ? 2 : 0,
    qdeviceVotes: 0,
  };
  return [CS_OK, ...Object.values(info)].join(" ");
}

function startChild(args: readonly string[], env: Readonly<Record<string, string>>): Child {
  // Set by the scripts for sanitizers and valgrind.
  const runner = (process.env["TEST_RUNNER"] ?? "").split(" ").filter(Boolean);
  const [command = "", ...rest] = [...runner, process.execPath, ...args];
  return follow(
    spawn(command, rest, { env: { ...process.env, NODE_OPTIONS: process.env["TEST_NODE_OPTIONS"] ?? "", ...env } }),
  );
}

export function follow(child: ChildProcess): Child {
  const lines: string[] = [];
  if (child.stdout !== null) {
    createInterface(child.stdout).on("line", (line) => lines.push(line));
  }
  let stderr = "";
  child.stderr?.setEncoding("utf8").on("data", (text: string) => {
    stderr += text;
  });
  return {
    lines,
    kill: (signal) => child.kill(signal),
    async untilIdle() {
      // Each call lets this process read its sockets, and a request takes one turn to be accepted and one to be read.
      let idleTurns = 0;
      await until("all threads of the child sleep", () => {
        idleTurns = isAsleep(child) ? idleTurns + 1 : 0;
        return idleTurns > 2;
      });
    },
    exited: new Promise((resolve) => {
      child.once("close", (code, signal) => {
        resolve({ code, signal, stderr });
      });
    }),
  };
}

function isAsleep({ pid }: ChildProcess): boolean {
  const threads = `/proc/${String(pid)}/task`;
  return readdirSync(threads).every((id) => /^State:\s+S/m.test(readFileSync(`${threads}/${id}/status`, "utf8")));
}

/** Builds standin.cc if it has changed. */
function buildLibrary(): string {
  const source = fileURLToPath(new URL("standin.cc", import.meta.url));
  const build = fileURLToPath(new URL("../../build/", import.meta.url));
  const library = join(build, "standin.so");
  const changedMs = (path: string) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (changedMs(library) > changedMs(source)) return library;
  mkdirSync(build, { recursive: true });
  // Test files run side by side.
  const unfinished = `${library}.${process.pid}`;
  const flags = ["-std=c++20", "-Wall", "-Wextra", "-g", "-fPIC", "-shared"];
  execFileSync("g++", [...flags, "-o", unfinished, source]);
  renameSync(unfinished, library);
  return library;
}
