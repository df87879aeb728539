// Connects store, pager and remembered addresses to the journal: restores them from it, however late it is read, and saves them to it.
import type { Pager } from "../alerting/delivery/pager.ts";
import type { Instant } from "../instant.ts";
import type { Journal } from "../journal/journal.ts";
import {
  parseSavedState,
  type SavedParts,
  savedParts,
} from "../journal/saved-state.ts";
import type { Names, SavedNames } from "../net/names.ts";
import { save } from "../state/quorum/state.ts";
import type { Store } from "../state/store.ts";

interface PersistenceDeps {
  readonly journal: Journal;
  readonly store: Store;
  readonly pager: Pick<Pager, "saved" | "restore">;
  readonly names: Pick<Names, "saved" | "restore">;
  readonly now: () => Instant;
  readonly isStopping: () => boolean;
}

export interface Persistence {
  readonly save: () => void;
  /** Records a sign of life, which dates a power failure. Call it every `SAVE_INTERVAL_MS`. */
  readonly refresh: () => void;
  /**
   * False while a slow disk may still deliver the saved counters. Prometheus would take their jump from 0 for new losses.
   */
  readonly areCountersKnown: () => boolean;
}

/** Call it before subscribing the pager to the store, because alerts are explained from the journal's events. */
export function startPersistence({
  journal,
  store,
  pager,
  names,
  now,
  isStopping,
}: PersistenceDeps): Persistence {
  const saved = (): SavedParts & SavedNames => ({
    state: save(store.state(), now(), isStopping()),
    alert: pager.saved(),
    ...names.saved(),
  });

  store.subscribe((changes, _state, revised) => {
    if (revised !== undefined) journal.revise(revised, saved());
    else if (changes.length > 0) journal.write(changes, saved());
  });
  void journal.restored.then((restored) => {
    const { alert, state } = savedParts(restored);
    const options = { isStale: journal.wasStale() };
    names.restore(restored);
    pager.restore(alert, options);
    store.restore(parseSavedState(state, options));
  });
  // If the file is not a journal, the process exits.
  journal.ready.then(store.stopWaiting, () => undefined);

  return {
    save() {
      if (store.isRestored()) journal.write([], saved());
    },
    refresh: () => journal.refresh(saved()),
    areCountersKnown: () => store.isRestored() || journal.isUnreadable(),
  };
}
