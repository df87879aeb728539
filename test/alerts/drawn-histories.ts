// Draws what happens to a cluster, second by second, and how Prometheus scrapes it.
import fc from "fast-check";

/** What corosync shows on a node that runs. */
export interface Ring {
  readonly members: readonly number[];
  readonly quorate: boolean;
  readonly isSyncing: boolean;
  /** Whether its exporter has found another side with quorum. */
  readonly hasFoundSplit: boolean;
}

export interface History {
  readonly what: string;
  readonly nodeIds: readonly number[];
  /** For how long two sides have quorum at once. */
  readonly splitSeconds: number;
  /** Returns undefined while the node is off. */
  readonly ringAt: (nodeId: number, second: number) => Ring | undefined;
  /** Returns false while the exporter of a running node restarts. */
  readonly runsExporter?: (nodeId: number, second: number) => boolean;
}

export interface Scraping {
  readonly intervalSeconds: number;
  /** A scrape of a node that is off fails after this time. Until then, queries return the node's last samples. */
  readonly timeoutSeconds: number;
  /** The second of each node's first scrape. */
  readonly offsets: readonly number[];
}

/** Every node has been scraped before a fault begins. */
export const FAULT_SECOND = 130;
export const LAST_SECOND = 900;

function between(min: number, max: number): fc.Arbitrary<number> {
  return fc.noBias(fc.integer({ min, max }));
}

function ring(members: readonly number[], changed: Partial<Ring> = {}): Ring {
  return { members, quorate: true, isSyncing: false, hasFoundSplit: false, ...changed };
}

function isWithin(second: number, start: number, seconds: number): boolean {
  return second >= start && second < start + seconds;
}

/** Attempts to merge over a lossy ring, each of which keeps a node in a sync for some seconds. */
const merging = fc.option(fc.record({ syncSeconds: between(1, 12), calmSeconds: between(2, 15) }), { freq: 2 });

const lastingSplit: fc.Arbitrary<History> = fc
  .record({
    sides: fc.constantFrom<readonly (readonly number[])[]>([[1], [2]], [[1], [2, 3]], [[1, 3], [2]], [[1], [2], [3]]),
    splitSeconds: between(240, 480),
    merging,
    canAskPeers: fc.boolean(),
    restart: fc.option(fc.record({ nodeId: between(1, 2), after: between(180, 230), seconds: between(1, 20) })),
  })
  .map(({ sides, splitSeconds, merging, canAskPeers, restart }) => {
    const nodeIds = sides.flat().sort();
    return {
      what: `a split brain: ${JSON.stringify({ sides, splitSeconds, merging, canAskPeers, restart })}`,
      nodeIds,
      splitSeconds,
      ringAt(nodeId, second) {
        if (!isWithin(second, FAULT_SECOND, splitSeconds)) return ring(nodeIds);
        const { syncSeconds = 0, calmSeconds = 1 } = merging ?? {};
        const isSyncing = (second + 3 * nodeId) % (syncSeconds + calmSeconds) < syncSeconds;
        const members = sides.find((side) => side.includes(nodeId)) ?? [];
        return ring(members, { isSyncing, hasFoundSplit: canAskPeers && !isSyncing });
      },
      runsExporter: (nodeId, second) =>
        nodeId !== restart?.nodeId || !isWithin(second, FAULT_SECOND + restart.after, restart.seconds),
    };
  });

/** One node may have been alone with quorum before, as when the other boots while the ring is cut. */
const fencedSplit: fc.Arbitrary<History> = fc
  .record({ splitSeconds: between(5, 45), fencedId: between(1, 2), canAskPeers: fc.boolean(), wasAlone: fc.boolean() })
  .map((drawn) => ({
    what: `two_node, and fencing: ${JSON.stringify(drawn)}`,
    nodeIds: [1, 2],
    splitSeconds: drawn.splitSeconds,
    ringAt(nodeId, second) {
      if (isWithin(second, FAULT_SECOND, drawn.splitSeconds))
        return ring([nodeId], { hasFoundSplit: drawn.canAskPeers });
      if (second < FAULT_SECOND && !drawn.wasAlone) return ring([1, 2]);
      return nodeId === drawn.fencedId ? undefined : ring([nodeId]);
    },
  }));

/** Of five nodes, the fifth may be off throughout, so that the others always miss a voter. */
const rebootsInTurn: fc.Arbitrary<History> = fc
  .record({
    order: fc.shuffledSubarray([1, 2, 3, 4], { minLength: 3 }),
    offSeconds: between(40, 200),
    pauseSeconds: between(0, 30),
    offIds: fc.constantFrom([], [5]),
  })
  .map((drawn) => {
    const { order, offSeconds, pauseSeconds, offIds } = drawn;
    const nodeIds = [1, 2, 3, 4, 5];
    const rebooting = (second: number) =>
      order.filter((_, turn) => isWithin(second, FAULT_SECOND + turn * (offSeconds + pauseSeconds), offSeconds));
    return {
      what: `reboots in turn: ${JSON.stringify(drawn)}`,
      nodeIds,
      splitSeconds: 0,
      ringAt(nodeId, second) {
        const away: readonly number[] = [...offIds, ...rebooting(second)];
        return away.includes(nodeId) ? undefined : ring(nodeIds.filter((id) => !away.includes(id)));
      },
    };
  });

/**
 * The fifth node is off, and the leader is cut off again and again. It loses quorum, or stays in a sync with the quorum
 * that it had, as while it waits for a quorum device.
 */
const looseLeader: fc.Arbitrary<History> = fc
  .record({ cutSeconds: between(5, 150), healedSeconds: between(5, 90), staysInSync: fc.boolean() })
  .map((drawn) => ({
    what: `a leader that is cut off: ${JSON.stringify(drawn)}`,
    nodeIds: [1, 2, 3, 4, 5],
    splitSeconds: 0,
    ringAt(nodeId, second) {
      const { cutSeconds, healedSeconds, staysInSync } = drawn;
      if (nodeId === 5) return undefined;
      const isCut = second >= FAULT_SECOND && (second - FAULT_SECOND) % (cutSeconds + healedSeconds) < cutSeconds;
      if (!isCut) return ring([1, 2, 3, 4]);
      return nodeId === 1 ? ring([1], { quorate: staysInSync, isSyncing: staysInSync }) : ring([2, 3, 4]);
    },
  }));

export const histories: fc.Arbitrary<History> = fc.oneof(lastingSplit, fencedSplit, rebootsInTurn, looseLeader);

export const scrapings: fc.Arbitrary<Scraping> = fc
  .oneof(fc.constantFrom(15, 30, 60), between(15, 60))
  .chain((intervalSeconds) =>
    fc.record({
      intervalSeconds: fc.constant(intervalSeconds),
      timeoutSeconds: fc.oneof(fc.constantFrom(0, 10, intervalSeconds - 1), between(0, intervalSeconds - 1)),
      offsets: fc.array(between(0, intervalSeconds - 1), { minLength: 5, maxLength: 5 }),
    }),
  );
