// Pages share the event loop with alerts and scrapes, so they are rendered in short steps.
import { setTimeout as delay } from "node:timers/promises";

/**
 * Lets alerts and scrapes run. It waits on a timer, because `setImmediate` yields for only one iteration of the event
 * loop, and sending an alert takes several.
 */
export function yieldToEventLoop(): Promise<void> {
  return delay(1);
}

/** Yields `size` items at a time, and lets the event loop run before each batch. */
export async function* inYieldingBatches<Item>(items: readonly Item[], size: number): AsyncGenerator<readonly Item[]> {
  for (let start = 0; start < items.length; start += size) {
    await yieldToEventLoop();
    yield items.slice(start, start + size);
  }
}
