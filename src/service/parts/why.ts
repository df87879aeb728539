// Attaches `why`, which names the cause in an alert and in the status. Both go without a cause if it fails.
import type { CauseExplainer } from "../../alerting/rules/explainer.ts";
import { withBoundedWait } from "../../runtime/background.ts";
import { currentQuorumState, isMember } from "../../state/quorum/current.ts";
import type { Guard } from "../guard.ts";
import type { ExporterView, Part } from "../part.ts";
import type * as Explanations from "./explanations.ts";
import type { OnDemand } from "./on-demand.ts";

/** The commands wait longer than this for a status. */
const LOAD_TIMEOUT_MS = 1_500;

interface WhyPart extends Part {
  readonly explainer: CauseExplainer;
  /** Never rejects, and does not wait long for a stuck disk. */
  readonly load: () => Promise<void>;
}

export function createWhyPart(
  { state, now, knownEvents }: ExporterView,
  guard: Guard,
  explanations: OnDemand<typeof Explanations>,
): WhyPart {
  const quorum = () => currentQuorumState(state(), now());
  const load = withBoundedWait(LOAD_TIMEOUT_MS, async () => {
    await guard.runAsync(explanations.load);
  });

  function explain<Reason>(ask: (why: typeof Explanations) => readonly Reason[]): readonly Reason[] {
    const why = explanations.loaded();
    return (why && guard.run(() => ask(why))) ?? [];
  }

  return {
    guard,
    load,
    async prepareStatus() {
      if (quorum()?.nodes.every(isMember) === false) await load();
    },
    facts: () => ({ absences: () => explain((why) => why.explainAbsences(state(), quorum(), knownEvents())) }),
    explainer: {
      whyMissing: (nodeIds, at) => explain((why) => why.explainMissingNodes(nodeIds, at, knownEvents())),
      whyReset: (at) => explain((why) => why.explainReset(at, knownEvents())),
    },
  };
}
