// Attaches `why`, which names the cause in an alert and in the status. Both go without a cause if it fails.
import type { CauseExplainer } from "../../alerting/rules/explainer.ts";
import type { MissingNodesReason } from "../../state/health/redundancy-findings.ts";
import { currentQuorumState } from "../../state/quorum/current.ts";
import { explainMissingNodes, explainReset, faultsOfMissingNodes } from "../../why/own-journal.ts";
import type { Guard } from "../guard.ts";
import type { ExporterView, Part } from "../part.ts";
import { missingNodeIds } from "../../state/verdict/voters.ts";

interface WhyPart extends Part {
  readonly explainer: CauseExplainer;
}

export function createWhyPart({ state, now, knownEvents }: ExporterView, guard: Guard): WhyPart {
  function absences(): readonly MissingNodesReason[] {
    const quorum = currentQuorumState(state(), now());
    const allIds = quorum === undefined ? [] : missingNodeIds(quorum);
    return faultsOfMissingNodes(allIds, state(), knownEvents()).map(({ cause, nodeIds, message }) => ({
      nodeIds: cause === "alone" ? allIds : nodeIds,
      message,
      isStopped: cause === "seems-stopped",
    }));
  }

  return {
    guard,
    facts: { absences },
    explainer: {
      whyMissing: (nodeIds, at) => guard.run(() => explainMissingNodes(nodeIds, at, knownEvents())) ?? [],
      whyReset: (at) => guard.run(() => explainReset(at, knownEvents())) ?? [],
    },
  };
}
