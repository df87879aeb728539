// An ordinary user's cluster runs in a network namespace without a way in or out. So the cluster has a process of its own,
// which gets its sockets from this one: a socket stays in the network where it was created.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect, type Server, type Socket } from "node:net";
import { fileURLToPath } from "node:url";
import { PRIVILEGED } from "../lab/lacks.ts";
import { errorText } from "../src/text.ts";
import type { Options } from "./options.ts";
import { type Address, listen } from "./ports.ts";

/** This host, as the process of the cluster sees it. */
export interface Outside {
  readonly listen: (address: Address) => Promise<Server>;
  readonly connect: (address: Address) => Promise<Socket>;
  readonly report: (outcome: Outcome) => void;
}

type Outcome = { readonly kind: "serving" } | { readonly kind: "failed"; readonly error: string };

interface Request {
  readonly kind: "listen" | "connect";
  readonly id: number;
  readonly address: Address;
}

/** Comes with a socket, unless there is an error. */
interface Reply {
  readonly id: number;
  readonly error?: string;
}

const CLUSTER = fileURLToPath(new URL("cluster.ts", import.meta.url));

/** Resolves when the cluster serves. From then on, either process ends with the other. */
export async function runInNamespaces({ argv }: Options): Promise<void> {
  const child = spawn("sh", [PRIVILEGED, process.execPath, ...process.execArgv, CLUSTER, ...argv], {
    stdio: ["inherit", "inherit", "inherit", "ipc"],
  });
  async function reply({ kind, id, address }: Request): Promise<void> {
    try {
      if (kind === "listen") {
        const server = await listen(address);
        child.send({ id }, server, () => server.close());
      } else {
        // What this process reads, such as the greeting of a mail server, would be lost.
        const socket = connect(address).pause();
        await once(socket, "connect");
        child.send({ id }, socket);
      }
    } catch (error) {
      child.send({ id, error: errorText(error) } satisfies Reply);
    }
  }
  await new Promise<void>((resolve, reject) => {
    child.on("error", reject);
    child.on("exit", (code, signal) => reject(new Error(`it ended with ${signal ?? code}`)));
    child.on("message", (message: Request | Outcome) => {
      if (message.kind === "serving") resolve();
      else if (message.kind === "failed") {
        reject(new Error(message.error));
        child.kill();
      } else void reply(message);
    });
  });
  child.on("exit", (code) => process.exit(code ?? 1));
}

/** For the process that `runInNamespaces()` has started. */
export function reachOutside(): Outside {
  const pending = new Map<number, (reply: Reply, handle: unknown) => void>();
  let lastId = 0;
  process.on("disconnect", () => process.exit());
  process.on("message", (reply: Reply, handle) => {
    pending.get(reply.id)?.(reply, handle);
    pending.delete(reply.id);
  });
  function ask<Handle>(kind: Request["kind"], address: Address): Promise<Handle> {
    const id = (lastId += 1);
    return new Promise((resolve, reject) => {
      pending.set(id, ({ error }, handle) => {
        if (error === undefined) resolve(handle as Handle);
        else reject(new Error(error));
      });
      process.send?.({ kind, id, address } satisfies Request);
    });
  }
  return {
    listen: (address) => ask("listen", address),
    connect: (address) => ask("connect", address),
    report: (outcome) => process.send?.(outcome),
  };
}
