// Reads the output of watch.ts.
import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { until } from "../../lab/until.ts";
import type { CorosyncEvent } from "../../src/state/quorum/corosync-event.ts";
import type { Child } from "../native/standin.ts";

export const TIMEOUT_MS = 400;

/** Arguments for Node.js. */
export const watchArguments: readonly string[] = ["--import=tsx", fileURLToPath(new URL("watch.ts", import.meta.url))];

export type Line =
  /** `index` is the position in the batch of events. */
  | (CorosyncEvent & { readonly index: number })
  | { readonly kind: "log"; readonly level: string; readonly message: string };

export interface Watched {
  readonly all: () => readonly Line[];
  /** Resolves with the next matching line. */
  readonly next: <Kind extends Line["kind"]>(
    kind: Kind,
    fits?: (line: Extract<Line, { kind: Kind }>) => boolean,
  ) => Promise<Extract<Line, { kind: Kind }>>;
  /** Closes watch.ts. Fails unless its process ends by itself. */
  readonly close: () => Promise<void>;
}

export function watched({ lines, kill, exited }: Child): Watched {
  const all = () => lines.map((line) => JSON.parse(line) as Line);
  let start = 0;
  return {
    all,
    next: (kind, fits = () => true) =>
      until(`${kind} after ${lines[start - 1] ?? "the start"}`, () => {
        type Found = Extract<Line, { kind: typeof kind }>;
        const found = all().findIndex((line, index) => index >= start && line.kind === kind && fits(line as Found));
        if (found === -1) return undefined;
        start = found + 1;
        return all()[found] as Found;
      }),
    async close() {
      kill("SIGTERM");
      const { code, stderr } = await exited;
      assert.equal(code, 0, stderr);
    },
  };
}
