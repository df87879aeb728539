interface BackgroundTask {
  readonly start: () => void;
  readonly ended: () => Promise<void>;
}

/** Never runs the task twice at the same time, and runs it again if it was started meanwhile. */
export function inBackground(task: () => Promise<void>): BackgroundTask {
  let isDue = false;
  let running: Promise<void> | undefined;
  async function run(): Promise<void> {
    while (isDue) {
      isDue = false;
      await task();
    }
    running = undefined;
  }
  return {
    start: () => {
      isDue = true;
      running ??= run();
    },
    ended: () => running ?? Promise.resolve(),
  };
}

/**
 * Wraps a call for a task that can hang, such as a read from a disk. The function starts it unless it is running, and
 * resolves when it has ended, but at most `limitMs` after it began. So while it hangs, no further one starts and nobody
 * waits again.
 */
export function withoutStalling(
  limitMs: number,
  task: () => Promise<void>,
): () => Promise<void> {
  let waiting: Promise<void> | undefined;
  const run = () => task().finally(() => (waiting = undefined));
  return () => (waiting ??= waitAtMost(limitMs, run()));
}

/** Resolves when `work` has succeeded or failed, or when the time is up. */
export function waitAtMost(
  limitMs: number,
  work: Promise<unknown>,
): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, limitMs);
    const end = () => {
      clearTimeout(timer);
      resolve();
    };
    work.then(end, end);
  });
}
