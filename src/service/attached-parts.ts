// Calls all attached parts, each through its guard. Nothing here throws or rejects.
import type { Config } from "../config/config.ts";
import type { Finding } from "../state/health/finding.ts";
import type { Part, PartFacts } from "./part.ts";

type EveryPart = Required<Omit<Part, "guard" | "configure" | "facts">>;

export interface AttachedParts extends EveryPart {
  readonly attach: (parts: readonly Part[]) => void;
  /** Resolves with false if a part has failed to take the configuration. */
  readonly configure: (config: Config) => Promise<boolean>;
  /** The answer of the first part that has one. */
  readonly read: <Name extends keyof PartFacts>(name: Name) => PartFacts[Name];
  /** One finding for each part that has failed recently. */
  readonly failures: () => readonly Finding[];
  readonly errorsByPart: () => Readonly<Record<string, number>>;
}

const factsWithoutParts: PartFacts = {
  findings: undefined,
  absences: [],
  alertmanagers: [],
  receivers: [],
  messages: [],
  clientTls: [],
  watchesPeers: false,
  missed: undefined,
};

export function createAttachedParts(): AttachedParts {
  const parts: Part[] = [];
  /** If a part cannot say what to save, the journal keeps what it said last, so that open alerts still resolve. */
  const lastSaved = new Map<Part, object | undefined>();

  function callEach(call: (part: Part) => void): void {
    for (const part of parts) part.guard.run(() => call(part));
  }

  async function awaitEach(call: (part: Part) => Promise<void> | undefined): Promise<boolean> {
    const results = await Promise.all(parts.map((part) => part.guard.runAsync(() => call(part))));
    return results.every((hasSucceeded) => hasSucceeded);
  }

  return {
    attach: (more) => void parts.push(...more),
    configure: (config) => awaitEach((part) => part.configure?.(config)),
    update: (changes, state) => callEach((part) => part.update?.(changes, state)),
    saved() {
      callEach((part) => lastSaved.set(part, part.saved?.()));
      return Object.assign({}, ...lastSaved.values()) as object;
    },
    restore: (saved, options) => callEach((part) => part.restore?.(saved, options)),
    async prepareStatus() {
      await awaitEach((part) => part.prepareStatus?.());
    },
    read(name) {
      const answers = parts.map((part) => part.guard.run(() => part.facts?.()[name]?.()));
      return answers.find((answer) => answer !== undefined) ?? factsWithoutParts[name];
    },
    addRoutes: (app, options) => callEach((part) => part.addRoutes?.(app, options)),
    failures: () => parts.flatMap(({ guard }) => guard.findings()),
    errorsByPart: () => Object.fromEntries(parts.map(({ guard }) => [guard.name, guard.errors()])),
    async close() {
      await awaitEach((part) => part.close?.());
    },
  };
}
