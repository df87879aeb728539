/** Something that an operator should know. Programs decide by `code` and `severity`, and never match `message`. */
export interface Finding<Code extends string = string> {
  readonly code: Code;
  readonly severity: Severity;
  /** The nodes or links that it is about, such as "link 1 to node2". It follows the headline in the line of `status`. */
  readonly subject?: string;
  /** What was found, in whole sentences. */
  readonly message: string;
  /** How to look, what not to do, or what to do about the exporter, one sentence each. Never a repair of the cluster. */
  readonly nextSteps: readonly string[];
  /** For a finding that rests on the answers of other exporters: how long ago they were asked. */
  readonly ageSeconds?: number;
}

/** critical: the cluster does not work now. warning: needs a person, but not at night. info: explains the state. */
export const severities = ["critical", "warning", "info"] as const;
export type Severity = (typeof severities)[number];

/** An alert that a node has raised, and not yet resolved. */
export interface OpenAlert {
  readonly name: string;
  readonly severity: Severity;
}

export function findingText({ message, nextSteps }: Pick<Finding, "message" | "nextSteps">): string {
  return [message, ...nextSteps].join(" ");
}

/** Makes a clause the start of a sentence. Names of programs and options keep their spelling. */
export function capitalized(clause: string): string {
  return clause.replace(/^(?!corosync|\w+_)./, (letter) => letter.toUpperCase());
}
