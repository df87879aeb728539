// For `why --debug`: which rule decided a fault, and on what evidence. The name of a rule is unique in src/why/causes/.
import { listText } from "../../text.ts";
import type { Fault } from "../causes/fault.ts";
import type { NodeNameLookup } from "../records.ts";

/** Returns one line per decision, without duplicates. A fault that flaps repeats the same decision many times. */
export function ruleDebugLines({ cause, decisions }: Fault, nameOf: NodeNameLookup): readonly string[] {
  const lines = decisions.map(({ rule, nodes, evidence }) => {
    const facts = Object.entries(evidence)
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => ` ${name}=${JSON.stringify(value)}`);
    return `${listText(nodes.map(nameOf))}: ${cause} by rule ${rule}${facts.join("")}`;
  });
  return [...new Set(lines)];
}
