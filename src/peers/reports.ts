// The only question that exporters ask each other: which messages have been delivered. Peers are found as by the commands.
import * as v from "valibot";
import { type Report, reportsSchema } from "../api/messages.ts";
import { namedNodes } from "../api/node-names.ts";
import type { StatusDocument } from "../api/status.ts";
import { readClientFile } from "../config/client/client-file.ts";
import type { Log } from "../runtime/log.ts";
import { createClient } from "../net/client.ts";
import { errorText } from "../text.ts";
import { type Asker, reachPeer } from "./peers.ts";

/** One round of questions shares the client file and the node list. */
const REUSE_MS = 5_000;

/** By then this exporter listens, and knows its node. */
const WARM_UP_AFTER_MS = 5_000;

const answerSchema = v.object({ messages: reportsSchema });

export interface PeerReportsDeps {
  /** Of this exporter. */
  readonly status: () => StatusDocument;
  readonly log: Log;
}

/** The function never rejects. A node that cannot be queried, or runs an older version, has no reports. */
export function peerReports({
  status,
  log,
}: PeerReportsDeps): (nodeId: number) => Promise<readonly Report[]> {
  /** The last one that was logged, by node ID. */
  const failures = new Map<number, string>();
  let asker: Promise<Asker> | undefined;

  async function ask(nodeId: number): Promise<readonly Report[]> {
    // Counted from the end, so that reads do not pile up on a stuck disk.
    asker ??= readAsker(status()).finally(() => {
      setTimeout(() => (asker = undefined), REUSE_MS).unref();
    });
    const own = await asker;
    const node = namedNodes(own.status).find((each) => each.nodeId === nodeId);
    if (node === undefined) return [];
    const { value: exporter, failure } = await reachPeer(own, node);
    if (failure) throw new Error(failure.reason);
    failures.delete(nodeId);
    const answer = v.safeParse(answerSchema, exporter.json);
    return answer.success ? answer.output.messages : [];
  }

  function askOrLog(nodeId: number): Promise<readonly Report[]> {
    return ask(nodeId).catch((error: unknown) => {
      const reason = errorText(error);
      if (failures.get(nodeId) !== reason) {
        log.info(
          { nodeId, reason },
          "Cannot ask a node which messages it has sent, so they may arrive twice",
        );
      }
      failures.set(nodeId, reason);
      return [];
    });
  }

  // The first check of a password takes much of the time that peers wait for an answer, so this node asks itself once.
  setTimeout(() => {
    const { nodeId } = status();
    if (nodeId !== null) void askOrLog(nodeId);
  }, WARM_UP_AFTER_MS).unref();
  return askOrLog;
}

async function readAsker(status: StatusDocument): Promise<Asker> {
  const file = await readClientFile(undefined);
  // While this exporter does not listen yet, no password may go out without TLS.
  const isPlain = status.listeners?.some(({ scheme }) => scheme === "http");
  return {
    status,
    isLocal: true,
    access: {
      file,
      env: {},
      send: createClient(file),
      urlLogin: undefined,
      usesTls: () => Promise.resolve(isPlain !== true),
    },
  };
}
