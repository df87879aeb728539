// Holds the state of the process. It changes only here.
import { apply } from "./quorum/apply.ts";
import type { Change } from "./quorum/change.ts";
import type { CorosyncEvent } from "./quorum/corosync-event.ts";
import { resume, type SavedState, type State } from "./quorum/state.ts";

export interface Store {
  readonly state: () => State;
  /** False until the journal has been read, or reading it has failed. Until then the counters are not known. */
  readonly isRestored: () => boolean;
  /** Applies a batch, oldest event first, in one tick. */
  readonly apply: (events: readonly CorosyncEvent[]) => void;
  /** Continues from the state of an earlier process, if any. */
  readonly restore: (saved: SavedState | undefined) => void;
  /** Calls `listener` after each batch, even if nothing changed. It must not throw or block. */
  readonly subscribe: (listener: Listener) => void;
}

export type Listener = (changes: readonly Change[], state: State) => void;

export function createStore(initial: State): Store {
  let state = initial;
  // Events before the journal was read. They are applied again to the restored state.
  let early: CorosyncEvent[] | undefined = [];
  const listeners: Listener[] = [];

  function applyAll(events: readonly CorosyncEvent[]): readonly Change[] {
    return events.flatMap((event) => {
      const applied = apply(state, event);
      state = applied.state;
      return applied.changes;
    });
  }
  function notify(changes: readonly Change[]): void {
    for (const listener of listeners) listener(changes, state);
  }

  return {
    state: () => state,
    isRestored: () => early === undefined,
    apply(events) {
      const changes = applyAll(events);
      // Listeners wait for the journal, because changes depend on the last state of the earlier process.
      if (early === undefined) notify(changes);
      else early.push(...events);
    },
    restore(saved) {
      if (early === undefined) return;
      const events = early;
      early = undefined;
      const resumed = resume(initial, saved);
      state = resumed.state;
      notify([...resumed.changes, ...applyAll(events)]);
    },
    subscribe(listener) {
      listeners.push(listener);
    },
  };
}
