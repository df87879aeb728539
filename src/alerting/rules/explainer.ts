// The interface through which alerts get their causes. These come from heuristics, so alerting works without them.
import type { State } from "../../state/quorum/state.ts";

/** Each function returns whole sentences, and none if the cause is unknown. */
export interface CauseExplainer {
  /** Why these nodes are not members. */
  readonly whyMissing: (nodeIds: readonly number[], state: State) => readonly string[];
  /** What happened before the latest reset of this host. */
  readonly whyReset: (state: State) => readonly string[];
}
