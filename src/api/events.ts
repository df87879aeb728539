// Events, as GET /api/v1/events returns them and the journal stores them.
import * as v from "valibot";
import { degradationSigns } from "../state/ring/degradation.ts";
import {
  type ChangeKind,
  isChangeKind,
  type KnownEvent,
  type RecordedEvent,
} from "../state/quorum/change.ts";
import {
  amount,
  count,
  described,
  type ParseResult,
  parseWith,
  timestamp,
} from "./schema.ts";

/** What the API returns without the parameter `kind`. This list never grows: `why` of 0.1.0 misreads other kinds. */
export const defaultKinds: readonly ChangeKind[] = [
  "quorum-lost",
  "quorum-gained",
  "expected-votes-changed",
  "total-votes-changed",
  "node-joined",
  "node-left",
  "qdevice-vote-gained",
  "qdevice-vote-lost",
  "link-up",
  "link-down",
  "corosync-lost",
  "corosync-back",
  "corosync-paused",
  "host-booted",
  "exporter-started",
];

const commonFields = {
  id: described("Increases, also across restarts", count),
  time: timestamp,
  since: v.exactOptional(
    described(
      "Set if the change was not observed directly: it happened between `since` and `time`",
      timestamp,
    ),
  ),
  monotonicSeconds: v.exactOptional(
    described(
      "CLOCK_MONOTONIC at `time`: it cannot be set, and starts anew with each boot",
      amount,
    ),
  ),
};

const peer = { nodeId: count, nodeName: v.string() };
const member = {
  ...peer,
  ringId: v.exactOptional(
    described(
      "Of the new membership, as corosync prints it. Only if its forming was observed",
      v.string(),
    ),
  ),
};
const identity = v.object({ clusterName: v.string(), nodeId: count });
const votes = { from: count, to: count };

export const totemFields = {
  tokenTimeoutSeconds: amount,
  consensusTimeoutSeconds: amount,
  transport: described("knet, udp or udpu", v.string()),
  links: described("The configured link numbers", v.array(count)),
};

export const linkQualityFields = {
  lossRatio: described(
    "The share of recent pings without an answer, from 0 to 1",
    v.nullable(amount),
  ),
  recentLatencySeconds: described(
    "The round-trip time of recent pings",
    v.nullable(amount),
  ),
  mtuBytes: described(
    "The largest payload, without headers and encryption",
    v.nullable(count),
  ),
};

/** Parses the signs of degradation, and skips those that only a newer version knows. */
const knownSigns = v.pipe(
  v.array(v.string()),
  v.transform((words) =>
    degradationSigns.filter((sign) => words.includes(sign)),
  ),
  v.array(v.picklist(degradationSigns)),
);

type EventSchemas = {
  readonly [Kind in ChangeKind]: v.GenericSchema<
    unknown,
    KnownEvent & { readonly kind: Kind }
  >;
};

export const eventSchemas: EventSchemas = {
  "quorum-lost": event("quorum-lost", {
    mayBeQdeviceStop: v.exactOptional(
      described(
        "Set if the quorum device voted until then and no member left, as when a shutdown stops corosync-qdevice",
        v.boolean(),
      ),
    ),
  }),
  "quorum-gained": event("quorum-gained", {}),
  "expected-votes-changed": event("expected-votes-changed", votes),
  "total-votes-changed": event("total-votes-changed", votes),
  "node-joined": event("node-joined", member),
  "node-left": event("node-left", {
    ...member,
    isTokenLost: v.exactOptional(
      described(
        "Whether the token was lost first, which a clean stop does not cause. Missing if not known",
        v.boolean(),
      ),
    ),
  }),
  "node-added": described(
    "The node list has a new entry. Earlier events with its ID are about another node",
    event("node-added", {
      ...peer,
      isMember: described("Whether it has joined already", v.boolean()),
    }),
  ),
  "ring-renewed": described(
    "A new ring has formed with the same members",
    event("ring-renewed", {
      ringId: described("As corosync prints it", v.string()),
    }),
  ),
  "qdevice-vote-gained": event("qdevice-vote-gained", {}),
  "qdevice-vote-lost": event("qdevice-vote-lost", {}),
  "link-up": event("link-up", { ...peer, link: count }),
  "link-down": event("link-down", { ...peer, link: count }),
  "corosync-lost": event("corosync-lost", {
    call: described("The C function that failed", v.string()),
    code: described("Such as CS_ERR_LIBRARY or TIMEOUT", v.string()),
  }),
  "corosync-exited": described(
    "What is known about the exit that corosync-lost reported. A later one replaces it",
    event("corosync-exited", {
      hasCrashed: v.exactOptional(
        described(
          "Whether it left its PID file behind. Missing if that has become doubtful",
          v.boolean(),
        ),
      ),
    }),
  ),
  "corosync-back": event("corosync-back", {}),
  "corosync-paused": event("corosync-paused", {
    seconds: described("How long it got no CPU time, until `time`", amount),
  }),
  "host-booted": event("host-booted", {
    wasStopped: described(
      "Whether the previous boot ended with a clean shutdown",
      v.boolean(),
    ),
    sinceMonotonicSeconds: v.exactOptional(
      described("CLOCK_MONOTONIC of the previous boot at `since`", amount),
    ),
  }),
  "exporter-started": described(
    "The exporter did not run between `since` and `time`",
    event("exporter-started", {}),
  ),
  "observation-started": described(
    "The first state after corosync was not observed between `since` and `time`",
    event("observation-started", {
      quorate: v.boolean(),
      members: described("Node IDs", v.array(count)),
      ringId: v.exactOptional(
        described(
          "Of the membership, if corosync has just started and has joined others already",
          v.string(),
        ),
      ),
    }),
  ),
  "totem-configured": event("totem-configured", totemFields),
  "identity-changed": described(
    "From `since` on, corosync has another cluster name or node ID. Earlier events are not about this node",
    event("identity-changed", {
      previous: identity,
      current: identity,
      isFromJournal: described(
        "Whether the change was found at the start of the exporter",
        v.boolean(),
      ),
    }),
  ),
  "events-evicted": described(
    "The journal was full, and some events up to `time` are missing",
    event("events-evicted", {
      scope: described(
        "noise: those about links and the token between incidents. links: link events during incidents too",
        v.picklist(["noise", "links"]),
      ),
    }),
  ),
  "token-late": event("token-late", {
    count: described("Near misses between `since` and `time`", count),
    gapSeconds: described("The longest of them", amount),
    tokenTimeoutSeconds: amount,
  }),
  "token-lost": described(
    "The token was last seen at `since`",
    event("token-lost", {}),
  ),
  "token-back": event("token-back", { gapSeconds: amount }),
  "ring-degraded": event("ring-degraded", {
    signs: knownSigns,
    retransmits: count,
    links: v.array(
      v.looseObject({ ...peer, link: count, ...linkQualityFields }),
    ),
  }),
};

function event<Kind extends ChangeKind, Fields extends v.ObjectEntries>(
  kind: Kind,
  fields: Fields,
) {
  return v.looseObject({ ...commonFields, kind: v.literal(kind), ...fields });
}

/** Any event, including those of a newer version. */
const anyEventSchema = v.looseObject({
  ...commonFields,
  kind: v.pipe(v.string(), v.regex(/^[a-z][a-z0-9-]{0,63}$/)),
});

/** Also accepts the kinds of events that only a newer version knows. Use `isKnownChange` to filter them out. */
export function parseEvent(input: unknown): ParseResult<RecordedEvent> {
  const hasKind = input instanceof Object && "kind" in input;
  const kind = hasKind && typeof input.kind === "string" ? input.kind : "";
  return parseWith<RecordedEvent>(
    isChangeKind(kind) ? eventSchemas[kind] : anyEventSchema,
    input,
  );
}

/** The events are parsed one by one, so that a damaged one does not hide the others. */
export const eventListSchema = v.object({ events: v.array(v.unknown()) });
