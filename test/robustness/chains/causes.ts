// What each cause of `why --json` asserts, in terms of what can be done to a cluster.
import type { Cause } from "../../../src/api/incidents.ts";
import type { Action } from "./chain.ts";

interface Meaning {
  /** The cause is true of these. */
  readonly actions: readonly Action[];
  /** Those that it names. It leaves the others open. */
  readonly decides: readonly Action[];
  /** To which of the named nodes it was done. A broken connection has two ends, and either can be at fault. */
  readonly doneTo: "each" | "all but one" | "either side" | "any node";
}

export const NETWORK: readonly Action[] = ["cut", "separate"];
export const PAUSES: readonly Action[] = ["pause", "pause with clock"];
export const FREEZES: readonly Action[] = [...PAUSES, "freeze corosync"];
const STOPS: readonly Action[] = ["stop corosync", "shut down"];
export const EXITS: readonly Action[] = [...STOPS, "kill corosync", "power off"];
/** The exporter does not answer while these last. */
export const SILENCING: readonly Action[] = [...PAUSES, "power off", "shut down"];
/** Whatever can take a node out of the cluster. */
export const OUTAGES: readonly Action[] = [...NETWORK, ...FREEZES, ...EXITS];

export const meanings: Readonly<Record<Cause, Meaning>> = {
  "shut-down": decided(["shut down"]),
  stopped: decided(STOPS),
  crashed: decided(["kill corosync"]),
  hung: decided(["freeze corosync"]),
  paused: decided(PAUSES),
  reset: decided(["power off"]),
  "power-failure": decided(["power off"]),
  isolated: decided(NETWORK),
  split: decided(["separate"], "either side"),
  apart: decided(NETWORK, "all but one"),
  link: { ...open(["cut link 1", ...NETWORK], "all but one"), decides: ["cut link 1"] },
  // The quorum device is on the ring network.
  qdevice: { ...open(["stop qnetd", "cut"], "any node"), decides: ["stop qnetd"] },
  expected: decided(["expect one vote"], "any node"),
  // No chain does these.
  removed: decided([]),
  reconfigured: decided([]),
  path: decided([]),
  "packet-loss": decided([]),

  ended: open([...STOPS, "kill corosync"]),
  "seems-stopped": open(STOPS),
  "seems-hung": open([...STOPS, "freeze corosync"]),
  vanished: open(OUTAGES, "any node"),
  alone: open(OUTAGES, "any node"),
  interrupted: open(OUTAGES, "all but one"),
  stalled: open([...OUTAGES, "cut link 1"], "any node"),
  quorum: open([...OUTAGES, "stop qnetd"], "any node"),
};

function decided(actions: readonly Action[], doneTo: Meaning["doneTo"] = "each"): Meaning {
  return { actions, decides: actions, doneTo };
}

function open(actions: readonly Action[], doneTo: Meaning["doneTo"] = "each"): Meaning {
  return { actions, decides: [], doneTo };
}
