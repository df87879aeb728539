// What the service asks `why` about its own journal.
import { nonMemberIds } from "../../state/health/explain.ts";
import type { MissingNodesReason } from "../../state/health/redundancy-findings.ts";
import type { KnownEvent } from "../../state/quorum/change.ts";
import type { CurrentQuorum } from "../../state/quorum/current.ts";
import type { State } from "../../state/quorum/state.ts";
import { faultsOfMissingNodes } from "../../why/own-journal.ts";

export { explainMissingNodes, explainReset } from "../../why/own-journal.ts";

export function explainAbsences(
  state: State,
  quorum: CurrentQuorum | undefined,
  events: readonly KnownEvent[],
): readonly MissingNodesReason[] {
  const allIds = quorum === undefined ? [] : nonMemberIds(quorum);
  return faultsOfMissingNodes(allIds, state, events).map(({ cause, nodeIds, message }) => ({
    nodeIds: cause === "alone" ? allIds : nodeIds,
    message,
    isStopped: cause === "seems-stopped",
  }));
}
