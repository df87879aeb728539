export interface BackgroundTask {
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
