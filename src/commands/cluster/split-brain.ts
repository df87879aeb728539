// Finds a split brain in the status of several nodes.
import { conditionOfAnswer, workingSideOfAnswer } from "../../api/verdict.ts";
import { sidesText, SPLIT_BRAIN_ADVICE } from "../../state/health/split-brain.ts";
import { hasCode } from "../../state/health/table.ts";
import { findSplitBrainSides } from "../../state/verdict/sides.ts";
import { availableNodeViews, type Conclusion, type NodeStatus } from "./compare.ts";

export function detectSplitBrain(nodes: readonly NodeStatus[]): Conclusion<"split-brain"> | undefined {
  const working = availableNodeViews(nodes).filter(({ status }) => conditionOfAnswer(status) === "works");
  const found = findSplitBrainSides(nodes.map(({ status }) => workingSideOfAnswer(status)));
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
