// Tells a new corosync process from the one that the exporter knows. Boot ID and process ID are not enough, because a
// corosync in a container gets the same process ID at each start. The inode of its listening socket then decides.
import type { CorosyncEvent } from "./corosync-event.ts";
import type { State } from "./state.ts";

type CorosyncIdentity = Pick<State, "life" | "socketInode">;

/**
 * Returns the identity of the corosync that was just connected. Its `life` differs from the known one if it is another
 * process. The inode becomes part of `life` only if the process ID repeats, so that a `life` that an old journal stores
 * without an inode still matches the running corosync.
 */
export function identifyCorosync(
  known: CorosyncIdentity,
  { life, socketInode }: Extract<CorosyncEvent, { kind: "connected" }>,
): CorosyncIdentity {
  const hasSameProcessId = known.life === life || known.life?.startsWith(`${life}/`) === true;
  if (!hasSameProcessId) return { life, socketInode };
  if (socketInode === undefined) return { life: known.life, socketInode: known.socketInode };
  const hasOtherSocket = known.socketInode !== undefined && known.socketInode !== socketInode;
  return { life: hasOtherSocket ? `${life}/${socketInode}` : known.life, socketInode };
}
