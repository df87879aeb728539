// The interface through which the text of an alert gets the cause of a failure. Causes are found by heuristics, so
// alerting has to work even if no cause is found.
import type { State } from "../../state/quorum/state.ts";

/** Each function returns a list of whole sentences. The list is empty if the cause is unknown. */
export interface CauseExplainer {
  /** Why these nodes are not members. */
  readonly whyMissing: (nodeIds: readonly number[], state: State) => readonly string[];
  /** What happened before the latest reset of this host. */
  readonly whyReset: (state: State) => readonly string[];
}
