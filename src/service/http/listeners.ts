// Binds all listen addresses. One that the host does not have yet, such as that of a VPN, is bound when it appears.
import { formatListenAddress, type ListenAddress } from "../../config/flags/listen-address.ts";
import type { Log } from "../../runtime/log.ts";
import { errorText } from "../../text.ts";
import { type BoundListener, MissingAddressError, resolveAddress } from "./listen.ts";

const RETRY_MS = 5_000;

export interface Listeners {
  readonly addresses: () => readonly ListenAddress[];
  /** For each address that is not bound yet, why not. */
  readonly problems: () => readonly string[];
  readonly close: () => Promise<void>;
}

interface ListenersDeps {
  readonly listen: (address: ListenAddress) => Promise<BoundListener>;
  readonly log: Log;
}

interface Unbound {
  readonly address: ListenAddress;
  readonly error: unknown;
}

/** Rejects with a `ListenError` if an address exists and cannot be bound, because waiting would not mend that. */
export async function startListeners(
  wanted: readonly ListenAddress[],
  { listen, log }: ListenersDeps,
): Promise<Listeners> {
  const bound: BoundListener[] = [];
  let timer: NodeJS.Timeout | undefined;
  let isClosed = false;

  /** Returns the addresses that could not be bound. */
  async function bind(addresses: readonly ListenAddress[]): Promise<readonly Unbound[]> {
    const failed: Unbound[] = [];
    for (const named of addresses) {
      const resolved = await resolveAddress(named).catch((error: unknown) => {
        failed.push({ address: named, error });
        return [];
      });
      for (const address of resolved) {
        await listen(address).then(
          (listener) => bound.push(listener),
          (error: unknown) => failed.push({ address, error }),
        );
      }
    }
    return failed;
  }

  function scheduleRetry(): void {
    if (unbound.length > 0) timer = setTimeout(() => void retry(), RETRY_MS);
  }

  async function retry(): Promise<void> {
    const boundBefore = bound.length;
    unbound = await bind(unbound.map(({ address }) => address));
    if (isClosed) return close();
    for (const { address } of bound.slice(boundBefore)) {
      log.info({ address: formatListenAddress(address) }, "The missing address has appeared, and is bound");
    }
    scheduleRetry();
  }

  async function close(): Promise<void> {
    isClosed = true;
    clearTimeout(timer);
    await Promise.all(bound.splice(0).map((each) => each.close()));
  }

  let unbound = await bind(wanted);
  const fatal = unbound.find(({ error }) => !(error instanceof MissingAddressError));
  if (fatal !== undefined) {
    await close();
    throw fatal.error;
  }
  for (const { error } of unbound) log.warn(`${errorText(error)}. Trying again every ${RETRY_MS / 1_000} s`);
  scheduleRetry();
  return {
    addresses: () => bound.map(({ address }) => address),
    problems: () => unbound.map(({ error }) => errorText(error)),
    close,
  };
}
