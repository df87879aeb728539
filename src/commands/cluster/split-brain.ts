// Finds a split brain in the status of several nodes.
import { hasWorkingQuorum } from "../../api/health.ts";
import { memberIds } from "../../api/members.ts";
import { findSplitBrainSides, sidesText, SPLIT_BRAIN_ADVICE } from "../../state/health/split-brain.ts";
import { hasCode } from "../../state/health/table.ts";
import { availableNodeViews, type Conclusion, type NodeStatus } from "./compare.ts";

export function detectSplitBrain(nodes: readonly NodeStatus[]): Conclusion<"split-brain"> | undefined {
  const working = availableNodeViews(nodes).filter(({ status }) => hasWorkingQuorum(status));
  const found = findSplitBrainSides(working.map(({ quorum }) => memberIds(quorum)));
  const nameOf = (id: number) => nodes.find(({ nodeId }) => nodeId === id)?.name ?? `node ${id}`;
  // An exporter may reach the other side although this command does not.
  const reported = working.flatMap(({ status }) => status.findings).find((each) => hasCode(each, "split-brain"));
  const sides = found.length > 0 ? sidesText(found, nameOf) : reported?.subject;
  if (sides === undefined) return undefined;
  return {
    code: "split-brain",
    severity: "critical",
    text: `split brain: several partitions have quorum: ${sides}`,
    advice: SPLIT_BRAIN_ADVICE,
  };
}
