// Sends the messages that are due to one receiver, and retries each until it is accepted or no longer due.
import type { Outcome } from "./endpoint.ts";
import { backoffMs } from "./receiver.ts";

/** A message cannot be updated, and votes and links are read just after corosync's callback. */
const WAIT_FOR_DETAILS_MS = 100;
/** A proxy can answer 404 or 401 for a moment. ntfy allows one failed login a minute. */
const RETRY_REJECTED_MS = 60_000;

/** Messages with the same key keep their order, and do not wait for those with another. */
interface Keyed {
  readonly key: string;
}

export interface SenderDeps<Message extends Keyed> {
  /** Asked before each attempt, so that no retry reports what is no longer true. */
  readonly due: () => readonly Message[];
  readonly send: (message: Message) => Promise<Outcome>;
  /** After this, the message must no longer be due. */
  readonly onAccepted: (message: Message) => void;
  /** How much longer the receiver wants no request. */
  readonly waitMs: () => number;
}

export interface Sender {
  /** Call when more messages may be due. */
  readonly wake: () => void;
  /** Makes one last attempt, because the host may be going down for good. */
  readonly close: () => Promise<void>;
}

interface Delivery {
  readonly failures: number;
  readonly timer: NodeJS.Timeout;
  request?: Promise<void>;
}

export function startSender<Message extends Keyed>({
  due,
  send,
  onAccepted,
  waitMs,
}: SenderDeps<Message>): Sender {
  /** By key, while something is due. */
  const deliveries = new Map<string, Delivery>();
  let isClosed = false;

  function wake(): void {
    for (const { key } of due()) {
      if (!deliveries.has(key)) schedule(key, 0, WAIT_FOR_DETAILS_MS);
    }
  }

  function schedule(key: string, failures: number, delayMs: number): void {
    if (isClosed) return;
    const timer = setTimeout(() => start(key, delivery), delayMs);
    const delivery: Delivery = { failures, timer };
    deliveries.set(key, delivery);
  }

  function start(key: string, delivery: Delivery): void {
    const message = due().find((each) => each.key === key);
    if (message === undefined) deliveries.delete(key);
    else if (waitMs() > 0) schedule(key, delivery.failures, waitMs());
    else delivery.request ??= deliver(message, delivery.failures + 1);
  }

  async function deliver(message: Message, attempt: number): Promise<void> {
    const { kind } = await send(message);
    if (kind === "accepted") {
      deliveries.delete(message.key);
      onAccepted(message);
      wake();
      return;
    }
    const delayMs = kind === "failed" ? backoffMs(attempt) : RETRY_REJECTED_MS;
    schedule(message.key, attempt, delayMs);
  }

  return {
    wake,
    async close() {
      isClosed = true;
      for (const [key, delivery] of deliveries) {
        clearTimeout(delivery.timer);
        start(key, delivery);
      }
      await Promise.all(
        [...deliveries.values()].flatMap(({ request }) => request ?? []),
      );
    },
  };
}
