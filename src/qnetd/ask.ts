// Queries corosync-qnetd over the Unix socket that `corosync-qnetd-tool` uses.
import { connect } from "node:net";
import { errorCodeOf, errorText } from "../text.ts";
import type { Cluster } from "./cluster.ts";
import { parseConnectedClusters } from "./parse.ts";

/** This size is enough for 8,000 nodes. */
const MAX_ANSWER_BYTES = 4 * 1024 * 1024;
/** The replies to `list` and `status` disagree if a cluster connects or disconnects between them, so they are retried. */
const MAX_ATTEMPTS = 3;

const reasonByErrorCode: Readonly<Record<string, string>> = {
  ENOENT: "it is not running, or uses another socket (--qnetd.socket)",
  ECONNREFUSED: "it is not running",
  EACCES: "only root and its own user can connect",
};

/**
 * Resolves with the connected clusters, or rejects with a message for operators. There is no timeout, because each
 * abandoned connection would stay in the listen backlog of a frozen corosync-qnetd, which has room for only 10.
 */
export async function queryConnectedClusters(path: string): Promise<readonly Cluster[]> {
  let list = "";
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt += 1) {
    list = await sendQnetdCommand("list verbose", path);
    const clusters = parseConnectedClusters(list, await sendQnetdCommand("status verbose", path));
    if (clusters !== undefined) return clusters;
  }
  throw new Error(`incomplete or unknown answer: ${list.slice(0, 60)}`);
}

/** Sends a command and returns the reply. Only these two are allowed, because the same socket also accepts `shutdown`. */
async function sendQnetdCommand(question: "list verbose" | "status verbose", path: string): Promise<string> {
  const socket = connect(path);
  const chunks: Buffer[] = [];
  let bytes = 0;
  try {
    socket.write(`${question}\n`);
    for await (const chunk of socket as AsyncIterable<Buffer>) {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes > MAX_ANSWER_BYTES) throw new Error("its answer is too long");
    }
    return Buffer.concat(chunks).toString();
  } catch (error) {
    const reason = reasonByErrorCode[errorCodeOf(error)] ?? errorText(error);
    throw new Error(reason, { cause: error });
  }
}
