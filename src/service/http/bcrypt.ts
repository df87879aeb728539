// Compares passwords with bcrypt hashes in a worker thread, one at a time, round-robin by client.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { Worker } from "node:worker_threads";
import { createSerialTask } from "../../runtime/background.ts";
import { HttpError } from "./http-error.ts";

/** @param client the IP address of the client */
type ComparePassword = (client: string, password: string, hash: string) => Promise<boolean>;

const MAX_CLIENTS = 64;
const MAX_WAITING_PER_CLIENT = 8;

/** It is read at the start, because an upgrade may have replaced the file by the first login. */
const WORKER_SOURCE = readFileSync(new URL("bcrypt-worker.js", import.meta.url), "utf8");

/** Starts the thread on first use. Rejects immediately if too many comparisons are queued. */
export function createBcryptQueue(): ComparePassword {
  /** The queued comparisons of each client address. Clients are served in the order of the map. */
  const waiting = new Map<string, readonly (() => Promise<void>)[]>();
  let worker: Worker | undefined;

  async function compareInWorker(password: string, hash: string) {
    worker ??= startWorker();
    worker.postMessage({ password, hash });
    try {
      const message: readonly unknown[] = await once(worker, "message");
      return message[0] === true;
    } catch (error) {
      worker = undefined;
      throw error;
    }
  }

  const comparing = createSerialTask(async () => {
    for (const [client, [next, ...others]] of waiting) {
      // Move the client to the end, so that many attempts do not delay other clients.
      waiting.delete(client);
      if (others.length > 0) waiting.set(client, others);
      await next?.();
    }
  });

  return (client, password, hash) =>
    new Promise<boolean>((resolve, reject) => {
      const own = waiting.get(client) ?? [];
      const isFull = own.length >= MAX_WAITING_PER_CLIENT || (own.length === 0 && waiting.size >= MAX_CLIENTS);
      if (isFull) {
        reject(new HttpError(503, "Too many logins, try again"));
        return;
      }
      const job = () => compareInWorker(password, hash).then(resolve, reject);
      waiting.set(client, [...own, job]);
      comparing.start();
    });
}

function startWorker(): Worker {
  const source = new URL(`data:text/javascript,${encodeURIComponent(WORKER_SOURCE)}`);
  const worker = new Worker(source, { env: {}, workerData: import.meta.url });
  // Do not keep the process alive.
  worker.unref();
  return worker;
}
