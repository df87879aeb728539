// The output of `why --json`. Times are milliseconds since 1970. Optional fields are those that version 0.1.0 lacks.
import * as v from "valibot";
import { amount, count, described, type Parsed } from "./schema.ts";

export type IncidentDocument = Parsed<typeof incidentSchema>;
export type FaultDocument = Parsed<typeof faultSchema>;
export type Cause = (typeof causes)[number];

/** The codes of all causes. docs/operate/why.md has the evidence for each. */
export const causes = [
  "shut-down",
  "stopped",
  "crashed",
  "ended",
  "hung",
  "paused",
  "reset",
  "power-failure",
  "seems-stopped",
  "seems-hung",
  "vanished",
  "removed",
  "alone",
  "isolated",
  "split",
  "apart",
  "path",
  "packet-loss",
  "interrupted",
  "stalled",
  "link",
  "qdevice",
  "expected",
  "quorum",
] as const;

const impacts = [
  "split-brain",
  "all-down",
  "quorum-moved",
  "quorum-lost",
  "quorum-kept",
  "unknown",
] as const;

const names = v.array(v.string());

const faultSchema = v.object({
  cause: v.picklist(causes),
  nodes: names,
  links: described('The links that failed, such as "link 1"', names),
  startMs: described("When it happened, not when it was noticed", v.number()),
  endMs: described("Null if no end is recorded", v.nullable(v.number())),
  reset: described("Nodes that were reset afterwards", names),
  shutDown: described("Nodes that were shut down afterwards", names),
  times: described("How often in a row, at least", count),
  nodeIds: v.exactOptional(v.array(count)),
  message: v.exactOptional(described("For people", v.string())),
  undated: v.exactOptional(
    described(
      "What else happened at an unknown time before its end. Missing if nothing did",
      v.array(v.object({ cause: v.picklist(causes), node: v.string() })),
    ),
  ),
});

const incidentSchema = v.object({
  startMs: described(
    "When quorum was lost, or else when the first fault began",
    v.number(),
  ),
  faults: v.array(faultSchema),
  quorumLost: described("Nodes that lost quorum", names),
  lostMs: described(
    "The longest loss of quorum; null if no end is recorded",
    v.nullable(amount),
  ),
  maxLostMs: v.exactOptional(
    described(
      "Only if a pause of unknown time may have come during the loss: its length with that pause",
      amount,
    ),
  ),
  isKept: described("Whether some node kept quorum", v.boolean()),
  impact: v.exactOptional(v.picklist(impacts)),
  blockedMs: v.exactOptional(
    described(
      "The longest known time without a token; null if it is still lost",
      v.nullable(amount),
    ),
  ),
  isOngoing: v.exactOptional(v.boolean()),
  headline: v.exactOptional(described("For people", v.string())),
});

/** The incidents, oldest first. */
export const incidentsSchema = v.array(incidentSchema);
