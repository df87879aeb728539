// Finds a split brain in the status of several nodes.
import { workingSideOfAnswer } from "../../api/verdict.ts";
import { sidesText, SPLIT_BRAIN_ADVICE } from "../../state/health/split-brain.ts";
import { hasCode } from "../../state/health/table.ts";
import { findSplitBrainSides } from "../../state/verdict/sides.ts";
import { durationText } from "../../text.ts";
import type { Conclusion, NodeStatus } from "./compare.ts";

export function detectSplitBrain(nodes: readonly NodeStatus[]): Conclusion<"split-brain"> | undefined {
  const text = observedText(nodes) ?? reportedText(nodes);
  if (text === undefined) return undefined;
  return {
    code: "split-brain",
    severity: "critical",
    text,
    advice: SPLIT_BRAIN_ADVICE,
  };
}

function observedText(nodes: readonly NodeStatus[]): string | undefined {
  const sides = findSplitBrainSides(nodes.map(({ status }) => workingSideOfAnswer(status)));
  const nameOf = (id: number) => nodes.find(({ nodeId }) => nodeId === id)?.name ?? `node ${id}`;
  return sides.length > 0 ? `split brain: several partitions have quorum: ${sidesText(sides, nameOf)}` : undefined;
}

/**
 * An exporter has reached the other side, and this command has not. A firewall may be in its way, or that side may have
 * been fenced since, so the text says only what was seen.
 */
function reportedText(nodes: readonly NodeStatus[]): string | undefined {
  for (const { name, status } of nodes) {
    const report = status?.findings.find((each) => hasCode(each, "split-brain"));
    if (report?.subject === undefined) continue;
    const when =
      report.ageSeconds === undefined ? "when it last asked" : `${durationText(report.ageSeconds * 1e3)} ago`;
    return `${name} saw a split brain ${when}, which this command cannot confirm: ${report.subject}`;
  }
  return undefined;
}
