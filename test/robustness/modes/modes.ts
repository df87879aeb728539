// The ways to set up votequorum in which findings and advice have to be right.
import type { CorosyncOptions } from "../../../lab/corosync.ts";

export interface Mode extends Pick<CorosyncOptions, "quorum" | "qdevice"> {
  readonly name: string;
  readonly nodes: number;
}

/** Four nodes can split evenly, and keep quorum without one of them. */
export const modes: readonly Mode[] = [
  { name: "plain", nodes: 4 },
  { name: "pair", nodes: 2 },
  { name: "two_node", nodes: 2, quorum: { two_node: 1 } },
  { name: "wait_for_all", nodes: 4, quorum: { wait_for_all: 1 } },
  { name: "last_man_standing", nodes: 4, quorum: { last_man_standing: 1, last_man_standing_window: 2_000 } },
  { name: "auto_tie_breaker", nodes: 4, quorum: { auto_tie_breaker: 1 } },
  { name: "expected_votes_tracking", nodes: 4, quorum: { expected_votes_tracking: 1 } },
  { name: "allow_downscale", nodes: 4, quorum: { allow_downscale: 1 } },
  { name: "ffsplit", nodes: 4, qdevice: "ffsplit" },
  { name: "ffsplit-pair", nodes: 2, qdevice: "ffsplit" },
  { name: "lms", nodes: 4, qdevice: "lms" },
];

/** The words by which the manual refers to a mode. */
export function wordsFor({ quorum = {}, qdevice }: Mode): readonly string[] {
  return [...Object.keys(quorum), ...(qdevice === undefined ? [] : ["quorum device"])];
}

export function qdeviceVotesOf({ nodes, qdevice }: Mode): number {
  if (qdevice === undefined) return 0;
  return qdevice === "lms" ? nodes - 1 : 1;
}
