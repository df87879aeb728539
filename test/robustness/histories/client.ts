// The events that an exporter gets from a simulated corosync.
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { subtractMs, type Instant } from "../../../src/instant.ts";
import type { CorosyncEvent, NodeInfo } from "../../../src/state/quorum/corosync-event.ts";
import { cmap, config } from "../../helpers/events.ts";
import { CONSENSUS_MS, type Corosync, isRunning, type News, TOKEN_MS } from "./ring.ts";
import { hasQdevice, type Layout } from "./votes.ts";

/** Returns the events for some news, or for a poll. Connects first if it has to. */
export type Client = (news: News | "poll", at: Instant) => readonly CorosyncEvent[];

type Answers = readonly [NodeInfo, ...NodeInfo[]];

export function simulateClient(layout: Layout, node: Corosync): Client {
  const defaults = config([]);
  const settings = {
    ...defaults,
    quorum: { ...defaults.quorum, ...(layout.mode === "qdevice lms" && { "quorum.device.net.algorithm": "lms" }) },
    ownNodeId: node.nodeId,
    tokenTimeoutSeconds: TOKEN_MS / 1_000,
    consensusTimeoutSeconds: CONSENSUS_MS / 1_000,
    hasQdevice: hasQdevice(layout),
  };
  const stats = { ...(cmap(0).stats ?? assert.fail()), links: [] };
  let connectedTo: number | undefined;
  let memberships = 0;
  let answers: Answers | undefined;

  /** Unchanged answers stay the same array, as in src/corosync/watch.ts. Otherwise alerting would never be idle. */
  function poll(at: Instant): CorosyncEvent {
    const latest = answersOf(node);
    if (answers === undefined || !isDeepStrictEqual(answers, latest)) answers = latest;
    return { kind: "poll", at, askedAt: at, nodes: answers };
  }

  function token(at: Instant): CorosyncEvent {
    const hasArrived = node.tokenAwaySinceMs === undefined;
    const awayMs = hasArrived ? 0 : TOKEN_MS;
    const counters = { memberships, gathers: 1, timeouts: 0, lagMs: 0 };
    const seenAt = subtractMs(at, awayMs);
    return { kind: "token", at, sample: { hasArrived, awayMs, seenAt, ...counters } };
  }

  function read(at: Instant): CorosyncEvent {
    const typed = node.votes.typedExpectedVotes;
    const quorum = { ...settings.quorum, ...(typed !== undefined && { "runtime.votequorum.ev_barrier": typed }) };
    const nodes = node.nodeList.map((listed) => ({ ...listed, votes: 1, addresses: [] }));
    return { kind: "cmap", at, config: { ...settings, nodes, quorum }, stats };
  }

  function membership(at: Instant, isFirst: boolean): readonly CorosyncEvent[] {
    const { members, isSyncing, votes, ringSequence } = node;
    memberships += 1;
    const declared = { kind: "quorum", at, quorate: votes.isQuorate } as const;
    const ringNodeId = Math.min(...members);
    const nodelist = { kind: "nodelist", at, ringNodeId, ringSequence, members } as const;
    if (isSyncing) {
      const first = isFirst ? [{ ...declared, isProvisional: true }] : [];
      return [nodelist, ...first, poll(at), { kind: "cmap-timeout", at }];
    }
    return [nodelist, declared, read(at), poll(at), token(at)];
  }

  return (news, at) => {
    if (!isRunning(node)) return [silence(node, at)];
    if (connectedTo !== node.starts) {
      connectedTo = node.starts;
      const life = String(node.starts);
      // A real exporter goes on sampling a token that is away. Without that, its absence would seem to have no length.
      const nextSample = node.tokenAwaySinceMs === undefined || node.isSyncing ? [] : [token(subtractMs(at, -1))];
      const checked = { kind: "conf-checked", at, isPresent: node.circumstances.hasConf } as const;
      return [{ kind: "connected", at, life }, checked, ...membership(at, true), ...nextSample];
    }
    switch (news) {
      case "membership":
        return membership(at, false);
      case "reload":
        // corosync answers no read of cmap during a sync, at whose end the exporter reads it anyway.
        return node.isSyncing ? [] : [{ kind: "quorum", at, quorate: node.isQuorate }, poll(at), read(at), poll(at)];
      case "process":
      case "token":
        return node.isSyncing ? [poll(at)] : [token(at), poll(at)];
      case "poll":
        // Most reads of cmap are left out, but forced votes count only once a later one has confirmed them.
        return node.circumstances.isForced ? [poll(at), read(at)] : [poll(at)];
    }
  };
}

function answersOf({ nodeId, met, votes: { infos } }: Corosync): Answers {
  const own = infos[nodeId - 1] ?? assert.fail();
  return [own, ...infos.filter((each) => each !== own && met.has(each.nodeId))];
}

function silence({ circumstances: { process, hasConf } }: Corosync, at: Instant): CorosyncEvent {
  if (process === "frozen") return { kind: "timeout", at };
  const failure = { call: "votequorum_initialize", code: "CS_ERR_LIBRARY" };
  const installation = { hasProgram: true, isContainer: false, conf: hasConf ? "present" : "missing" } as const;
  return { kind: "disconnected", at, ...failure, installation, hasPidFile: process === "crashed" };
}
