// Saves the state of the cluster and of the attached parts in the journal. Both are restored as soon as the journal has
// been read, however long that takes.
import type { Instant } from "../instant.ts";
import type { Journal } from "../journal/journal.ts";
import { parseSavedState, type SavedParts, parseSavedParts } from "../journal/saved-state.ts";
import type { Change } from "../state/quorum/change.ts";
import { mustBeSavedAtOnce, toSavedState } from "../state/quorum/state.ts";
import type { Store } from "../state/store.ts";
import type { AttachedParts } from "./attached-parts.ts";

interface PersistenceDeps {
  readonly journal: Journal;
  readonly store: Store;
  readonly parts: Pick<AttachedParts, "saved" | "restore">;
  readonly now: () => Instant;
  readonly isStopping: () => boolean;
}

export interface Persistence {
  readonly save: () => void;
  /** Records a change that does not come from the store. */
  readonly record: (change: Change) => void;
  /** Records that the host is still up, so that a power failure can be dated later. Call it every `SAVE_INTERVAL_MS`. */
  readonly refresh: () => void;
  /**
   * Returns false while the saved counters are still being read from disk. If they were exported as 0 meanwhile,
   * Prometheus would count the jump to their saved values as new quorum losses.
   */
  readonly areCountersKnown: () => boolean;
}

/** Call it before subscribing the parts to the store, because alerts are explained from the journal's events. */
export function startPersistence({ journal, store, parts, now, isStopping }: PersistenceDeps): Persistence {
  function saved(): SavedParts {
    // The state comes first, because reading it can update the parts.
    const state = toSavedState(store.state(), now(), isStopping());
    return { ...parts.saved(), state };
  }

  let previous = store.state();
  store.subscribe((changes, state, revised) => {
    const isDue = changes.length > 0 || (store.isRestored() && mustBeSavedAtOnce(previous, state));
    previous = state;
    if (revised !== undefined) journal.revise(revised, saved());
    else if (isDue) journal.write(changes, saved());
  });
  void journal.restored.then((restored) => {
    const options = { isStale: journal.wasStale() };
    parts.restore(restored, options);
    store.restore(parseSavedState(parseSavedParts(restored).state, options));
  });
  // A rejection means that the file is not a journal. It is ignored here, because it already makes the process exit.
  journal.ready.then(store.stopWaiting, () => undefined);

  return {
    save() {
      if (store.isRestored()) journal.write([], saved());
    },
    record: (change) => journal.write([change], saved()),
    refresh: () => journal.refresh(saved()),
    areCountersKnown: () => store.isRestored() || journal.isUnreadable(),
  };
}
