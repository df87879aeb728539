// The kinds of events that `why` reads. Events of other kinds are filtered out before the analysis. The analysis takes
// any event as evidence that its node was running, so without the filter, adding a kind of event to the exporter could
// change the results of `why`.
import type { ChangeKind } from "../state/quorum/change.ts";
import type { KnownEvent } from "../state/quorum/recorded-event.ts";

const analyzedEventKinds = [
  "quorum-lost",
  "quorum-gained",
  "expected-votes-changed",
  "total-votes-changed",
  "split-brain-seen",
  "node-joined",
  "node-left",
  "node-added",
  "config-changed",
  "ring-renewed",
  "qdevice-vote-gained",
  "qdevice-vote-lost",
  "link-up",
  "link-down",
  "corosync-lost",
  "corosync-exited",
  "corosync-back",
  "corosync-paused",
  "host-booted",
  "exporter-started",
  "observation-started",
  "totem-configured",
  "events-evicted",
  "token-late",
  "token-lost",
  "token-back",
  "ring-degraded",
] as const satisfies readonly ChangeKind[];

export type AnalyzedEventKind = (typeof analyzedEventKinds)[number];
export type AnalyzedEvent = KnownEvent & { readonly kind: AnalyzedEventKind };

const analyzedKindSet: ReadonlySet<string> = new Set(analyzedEventKinds);

export function isAnalyzedEvent(event: KnownEvent): event is AnalyzedEvent {
  return analyzedKindSet.has(event.kind);
}
