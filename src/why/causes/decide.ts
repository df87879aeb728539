// Creates a fault by picking its cause from a table of rules over named facts. All causes are decided through this file.
import type { Cause } from "../../api/incidents.ts";
import type { FaultExtent } from "./extent.ts";
import type { Uncertainty, Fault } from "./fault.ts";

export interface RuleTable<Facts> {
  /** The first rule that applies wins. */
  readonly rules: readonly CauseRule<Facts>[];
  readonly otherwise: CauseConclusion;
}

interface CauseConclusion {
  /** The name is unique, so that the output of `why --debug` leads to one place in the code. */
  readonly name: string;
  readonly cause: Cause;
  readonly uncertainty?: Uncertainty;
}

interface CauseRule<Facts> extends CauseConclusion {
  readonly when: (evidence: Facts) => boolean;
}

export function createFaultByRules<Facts extends object>(
  { rules, otherwise }: RuleTable<Facts>,
  evidence: Facts,
  extent: FaultExtent,
): Fault {
  return createFaultWithCause(rules.find(({ when }) => when(evidence)) ?? otherwise, extent, evidence);
}

/** Creates a fault with a given cause. An observation that can have only one cause needs no table of rules. */
export function createFaultWithCause(
  { name, cause, uncertainty }: CauseConclusion,
  extent: FaultExtent,
  evidence: object = {},
): Fault {
  return {
    ...extent,
    cause,
    uncertainty,
    decisions: [{ rule: name, nodes: extent.nodes, evidence }],
    degradations: [],
    expectedVotes: [],
    configChanges: [],
  };
}
