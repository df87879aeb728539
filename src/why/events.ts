// The kinds of events that `why` reads. All others are filtered out first: any event counts as evidence that its node was
// running, so a new kind could otherwise change the result.
import type { ChangeKind, KnownEvent } from "../state/quorum/change.ts";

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
