// Journals in which one thing has grown, for each way in which JSON can take memory.

/** Returns the lines after the header. `body` is those of an intact journal, and `bytes` is about how much is added. */
type Grow = (body: string, bytes: number) => string;

const event = { id: 1, time: "2026-01-01T00:00:00Z", kind: "node-repainted" };

export function times<Item>(count: number, create: (index: number) => Item): Item[] {
  return Array.from({ length: count }, (_, index) => create(index));
}

/** Several times, so that a line is read while earlier ones are kept. */
function linesBefore(entryOf: (bytes: number) => unknown): Grow {
  return (body, bytes) => `\n${JSON.stringify(entryOf(bytes))}`.repeat(4) + body;
}

function events(count: number, colourOf: (bytes: number) => unknown): Grow {
  return linesBefore((bytes) => ({ events: times(count, () => ({ ...event, colour: colourOf(bytes / count) })) }));
}

/** Replaces each field of this name in the last state. */
function inState(name: string, valueOf: (bytes: number) => unknown): Grow {
  return (body, bytes) => {
    const last = body.slice(body.lastIndexOf("\n") + 1);
    const grown = JSON.stringify(JSON.parse(last), (key, value: unknown) => (key === name ? valueOf(bytes) : value));
    if (grown === last) throw new Error(`The state has no field ${name}`);
    return body + `\n${grown}`.repeat(2);
  };
}

const text = (bytes: number) => "x".repeat(bytes);
/** One such character makes V8 store the whole string with two bytes for each. */
const wideText = (bytes: number) => `€${text(bytes)}`;
const numbers = (bytes: number) => times(bytes / 2, () => 0);
const objects = (bytes: number) => times(bytes / 3, () => ({}));
const keys = (bytes: number) => Object.fromEntries(times(bytes / 12, (index) => [`k${index}`, 0]));

const earlierStates = linesBefore((bytes) => ({ saved: wideText(bytes) }));

export const oversizedJournals: Readonly<Record<string, Grow>> = {
  "one event with text": events(1, text),
  "one event with wide text": events(1, wideText),
  "one event with numbers": events(1, numbers),
  "one event with objects": events(1, objects),
  "one event with keys": events(1, keys),
  "many events with text": events(1000, text),
  "many events with wide text": events(1000, wideText),
  "many events with objects": events(1000, objects),
  "earlier states": earlierStates,
  "events and earlier states": (body, bytes) => events(1000, wideText)(earlierStates(body, bytes), bytes),
  "the cluster's name": inState("clusterName", wideText),
  "the members": inState("members", (bytes) => times(bytes / 7, (id) => id)),
  "the node list": inState("config", (bytes) => ({
    clusterName: "lab",
    hasQdevice: false,
    nodes: times(bytes / 60, (nodeId) => ({ nodeId, name: `node${nodeId}`, votes: 1, addresses: [] })),
  })),
  "the alerts": inState("alerts", keys),
  "the webhooks": inState("alert", (bytes) => ({ webhooks: keys(bytes) })),
};
