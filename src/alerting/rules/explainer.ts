// The interface through which alerts get their causes. These come from heuristics, so alerting works without them.
import type { State } from "../../state/quorum/state.ts";

/** Each function returns whole sentences, and none if the cause is unknown. */
export interface CauseExplainer {
  /** Why these nodes are not members. */
  readonly whyMissing: (nodeIds: readonly number[], state: State) => readonly string[];
  /** What happened before the latest reset of this host. */
  readonly whyReset: (state: State) => readonly string[];
}

/**
 * Catches the explainer's errors, so that a bug in it during an incident loses only the explanation, and not the page.
 */
export function failSafeExplainer(explainer: CauseExplainer, onError: (error: unknown) => void): CauseExplainer {
  function attempt(explain: () => readonly string[]): readonly string[] {
    try {
      return explain();
    } catch (error) {
      onError(error);
      return [];
    }
  }
  return {
    whyMissing: (nodeIds, state) => attempt(() => explainer.whyMissing(nodeIds, state)),
    whyReset: (state) => attempt(() => explainer.whyReset(state)),
  };
}
