// A small exporter. Reads the quorum state from standard input and answers with a scrape.
import { createInterface } from "node:readline";
import { isDeepStrictEqual } from "node:util";
import { now } from "../../src/runtime/clock.ts";
import { openJournal } from "../../src/journal/journal.ts";
import { parseSavedState } from "../../src/journal/saved-state.ts";
import type { CorosyncEvent } from "../../src/state/quorum/corosync-event.ts";
import { initialState, toSavedState } from "../../src/state/quorum/state.ts";
import { createStore } from "../../src/state/store.ts";
import { connected, FRESH_MS, membership } from "../helpers/events.ts";

const [path = "", truncatedLines = "0"] = process.argv.slice(2);
const log = { debug: fail, info: fail, warn: failUnlessTruncated, error: fail };
const journal = openJournal({ path }, { log, now, lock: () => true });
const store = createStore(initialState(now(), { freshForMs: FRESH_MS, bootId: "boot" }));
store.subscribe((changes, state) => journal.write(changes, toSavedState(state, now())));
const restored = journal.restored.then((saved) =>
  store.restore(parseSavedState(saved, { isStale: journal.wasStale() })),
);

store.apply([{ ...connected(0), at: now() }]);
createInterface(process.stdin).on("line", (line) => {
  const events = membership(0, line === "true" ? [1, 2, 3] : [1]);
  store.apply(events.map((event): CorosyncEvent => ({ ...event, at: now() })));
  void restored.then(scrape);
});

function scrape(): void {
  const events = journal.knownEvents().filter(({ kind }) => kind === "quorum-lost");
  const { quorumLost } = store.state().counters;
  process.stdout.write(`${quorumLost} ${events.length}\n`);
}

function failUnlessTruncated(fields: unknown, message?: string): void {
  if (!isDeepStrictEqual(fields, { path, damaged: Number(truncatedLines) })) fail(fields, message);
}

function fail(fields: unknown, message?: string): never {
  throw new Error(`${message ?? ""} ${JSON.stringify(fields)}`);
}
