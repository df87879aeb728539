// Holds the state of the process. It changes only here.
//
// What has changed depends on the last state of the previous process, so listeners wait until the journal has been read.
// If they cannot wait, they get provisional changes, which are revised when the journal arrives.
import { applyCorosyncEvent } from "./quorum/apply.ts";
import type { Change } from "./quorum/change.ts";
import type { CorosyncEvent } from "./quorum/corosync-event.ts";
import { rebaseCounters } from "./quorum/counters.ts";
import { resumeFromSavedState, type SavedState, type State, type StateTransition } from "./quorum/state.ts";

export interface Store {
  /** The state with all that corosync has reported. It may first apply queued events, and so call the listeners. */
  readonly state: () => State;
  /** False until the journal has been read. Until then the counters are not known. */
  readonly isRestored: () => boolean;
  /** Applies a batch, oldest event first, in one tick. */
  readonly apply: (events: readonly CorosyncEvent[]) => void;
  /** Continues from the state of an earlier process, if any, as if it had been known from the start. */
  readonly restore: (saved: SavedState | undefined) => void;
  /** Starts notifying listeners without waiting for the journal to be read. A quorum loss does that automatically. */
  readonly stopWaiting: () => void;
  /** Calls `listener` after each batch, even if nothing changed. It must not throw or block. */
  readonly subscribe: (listener: Listener) => void;
}

/**
 * Receives the new changes and the resulting state.
 * @param revised the corrected list of all changes since the start. It is passed once, when the journal has been read,
 * and only if listeners were notified before that.
 */
type Listener = (changes: readonly Change[], state: State, revised?: readonly Change[]) => void;

/** What has happened before the journal was read. */
interface PreRestoreBacklog {
  /** These events are applied again once the state has been restored. */
  readonly firstEvents: CorosyncEvent[];
  /** The result of applying `firstEvents` without the restored state. */
  first: StateTransition;
  laterChanges: readonly Change[];
}

/**
 * How many events are kept for replay until the journal has been read, which is enough for some minutes. Later events
 * need no replay, because only the first values from corosync are compared with the saved state.
 */
const MAX_REPLAYED_EVENTS = 500;
/** Caps the changes that are buffered until the journal has been read. The journal could not hold more anyway. */
const MAX_BACKLOG_CHANGES = 10_000;

/** @param applyQueued passes the events that wait in a queue to `apply` */
export function createStore(initial: State, applyQueued: () => void = () => undefined): Store {
  let state = initial;
  let hasCaughtUp = false;
  let isWaiting = true;
  let backlog: PreRestoreBacklog | undefined = {
    firstEvents: [],
    first: { state, changes: resumeFromSavedState(initial).changes },
    laterChanges: [],
  };
  const listeners: Listener[] = [];

  /** Looks at the queue only once in a tick, so that the state does not change under a listener or between two reads. */
  function catchUp(): void {
    if (hasCaughtUp) return;
    holdForThisTick();
    applyQueued();
  }
  function holdForThisTick(): void {
    if (!hasCaughtUp) queueMicrotask(() => (hasCaughtUp = false));
    hasCaughtUp = true;
  }
  function notify(changes: readonly Change[], revised?: readonly Change[]): void {
    for (const listener of listeners) listener(changes, state, revised);
  }
  function stopWaiting(): void {
    if (!isWaiting || backlog === undefined) return;
    isWaiting = false;
    notify([...backlog.first.changes, ...backlog.laterChanges]);
  }

  return {
    state() {
      catchUp();
      return state;
    },
    isRestored: () => backlog === undefined,
    apply(events) {
      holdForThisTick();
      const applied = applyAll({ state, changes: [] }, events);
      state = applied.state;
      if (backlog !== undefined) addToBacklog(backlog, events, applied);
      if (!isWaiting) notify(applied.changes);
      else if (applied.changes.some(({ kind }) => kind === "quorum-lost")) stopWaiting();
    },
    restore(saved) {
      catchUp();
      if (backlog === undefined) return;
      const { firstEvents, first, laterChanges } = backlog;
      const replayed = applyAll(resumeFromSavedState(initial, saved), firstEvents);
      const all = [...replayed.changes, ...laterChanges];
      state =
        state === first.state
          ? replayed.state
          : {
              ...state,
              config: state.config ?? replayed.state.config,
              formerConfig: state.formerConfig ?? replayed.state.formerConfig,
              counters: rebaseCounters(state.counters, first.state.counters, replayed.state.counters),
            };
      const hasNotified = !isWaiting;
      backlog = undefined;
      isWaiting = false;
      if (hasNotified) notify(unreportedChanges(replayed.changes, first.changes), all);
      else notify(all);
    },
    stopWaiting,
    subscribe(listener) {
      listeners.push(listener);
    },
  };
}

function applyAll(from: StateTransition, events: readonly CorosyncEvent[]): StateTransition {
  let { state } = from;
  const changes = [...from.changes];
  for (const event of events) {
    const applied = applyCorosyncEvent(state, event);
    state = applied.state;
    changes.push(...applied.changes);
  }
  return { state, changes };
}

function addToBacklog(
  backlog: PreRestoreBacklog,
  events: readonly CorosyncEvent[],
  { state, changes }: StateTransition,
): void {
  if (backlog.firstEvents.length < MAX_REPLAYED_EVENTS) {
    backlog.firstEvents.push(...events);
    backlog.first = { state, changes: [...backlog.first.changes, ...changes] };
  } else if (changes.length > 0) {
    backlog.laterChanges = [...backlog.laterChanges, ...changes].slice(-MAX_BACKLOG_CHANGES);
  }
}

/**
 * Returns the changes that have not been reported yet. Details that the saved state adds, such as the name of a node, do
 * not make a change new.
 */
function unreportedChanges(changes: readonly Change[], reported: readonly Change[]): readonly Change[] {
  const keyOf = ({ kind, at }: Change) => `${kind} ${at.monotonicMs}`;
  const reportedKeys = new Set(reported.map(keyOf));
  return changes.filter((change) => !reportedKeys.has(keyOf(change)));
}
