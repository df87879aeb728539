// Calls all attached parts, each through its guard. Nothing here throws or rejects.
import type { ReceiversConfig } from "../config/receivers/receivers-file.ts";
import type { Finding } from "../state/health/finding.ts";
import type { Part, PartFacts } from "./part.ts";

type EveryPart = Required<Omit<Part, "guard" | "configure" | "facts">>;

export interface AttachedParts extends EveryPart {
  readonly attach: (parts: readonly Part[]) => void;
  /** Returns false if a part has failed to take the configuration. */
  readonly configure: (config: ReceiversConfig) => boolean;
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
  openAlerts: [],
  missed: undefined,
  unnoticedLosses: undefined,
};

export function createAttachedParts(): AttachedParts {
  const parts: Part[] = [];
  /** If a part cannot say what to save, the journal keeps what it said last, so that open alerts still resolve. */
  const lastSaved = new Map<Part, object | undefined>();

  /** Returns whether no call has thrown. */
  function callEach(call: (part: Part) => void): boolean {
    const results = parts.map((part) =>
      part.guard.run(() => {
        call(part);
        return true;
      }),
    );
    return results.every(Boolean);
  }

  async function close(part: Part): Promise<void> {
    await part.guard.run(() => part.close?.())?.catch(part.guard.report);
  }

  return {
    attach: (more) => void parts.push(...more),
    configure: (config) => callEach((part) => part.configure?.(config)),
    update: (changes, state) => callEach((part) => part.update?.(changes, state)),
    saved() {
      callEach((part) => lastSaved.set(part, part.saved?.()));
      return Object.assign({}, ...lastSaved.values()) as object;
    },
    restore: (saved, options) => callEach((part) => part.restore?.(saved, options)),
    read(name) {
      const answers = parts.map((part) => part.guard.run(() => part.facts?.[name]?.()));
      return answers.find((answer) => answer !== undefined) ?? factsWithoutParts[name];
    },
    addRoutes: (app, options) => callEach((part) => part.addRoutes?.(app, options)),
    failures: () => parts.flatMap(({ guard }) => guard.findings()),
    errorsByPart: () => Object.fromEntries(parts.map(({ guard }) => [guard.name, guard.errors()])),
    async close() {
      await Promise.all(parts.map(close));
    },
  };
}
