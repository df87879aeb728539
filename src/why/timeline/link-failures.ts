// Joins the losses of a link that flaps into one failure.
import type { Group } from "../../groups.ts";
import { latestEndMs } from "../periods.ts";
import { FAULT_REPEAT_WINDOW_MS, RECORDING_LAG_MS } from "../tolerances.ts";
import { contactLossesOf } from "./lookups.ts";
import { wasStartRecorded, wasStartRecordedBy, type LossPeriod, type LossHistory } from "./losses.ts";
import type { LinkFailure, Timeline } from "./timeline.ts";

type ContactLossTimeline = Pick<Timeline, "contactLosses" | "timersAt">;

/** The keys of `histories` are link numbers. */
export function findLinkFailures(
  histories: ReadonlyMap<number, readonly LossHistory[]>,
  contacts: ContactLossTimeline,
): readonly LinkFailure[] {
  return [...histories].flatMap(([link, ofLink]) =>
    ofLink
      .flatMap(({ losses }) => groupFlaps(losses, contacts))
      .map((episodes) => ({
        nodes: episodes[0].nodes,
        startMs: episodes[0].startMs,
        endMs: latestEndMs(episodes),
        reports: episodes.length === 1 ? episodes[0].reports : episodes.flatMap(({ reports }) => reports),
        link,
        episodes,
      })),
  );
}

/**
 * Groups the failures of a link that follow each other closely. `losses` holds the failures of one link between one
 * pair of nodes, oldest first. Failures that were caused by a node leaving never share a group with other failures.
 */
function groupFlaps(losses: readonly LossPeriod[], contacts: ContactLossTimeline): readonly Group<LossPeriod>[] {
  const groups: [LossPeriod, ...LossPeriod[]][] = [];
  for (const loss of losses.filter(wasStartRecorded)) {
    const group = groups.at(-1);
    const isRepeat =
      group !== undefined &&
      continuesFlapping(group, loss) &&
      isCausedByNodeLeaving(loss, contacts) === isCausedByNodeLeaving(group[0], contacts);
    if (isRepeat) group.push(loss);
    else groups.push([loss]);
  }
  return groups;
}

/**
 * Whether the link failure `next` follows `episodes` closely enough to count as flapping. If the node that reports
 * `next` has reported none of the episodes, the limit is much shorter, and only allows for a late record of the same
 * failure. This keeps the steps of a rolling restart separate: node1 reports the link down when node2 restarts, and
 * soon afterwards node2 reports it down when node1 restarts.
 */
function continuesFlapping(episodes: Group<LossPeriod>, next: LossPeriod): boolean {
  const [report] = next.reports;
  const isFromSameEnd = report && episodes.some((each) => wasStartRecordedBy(each, report.by));
  const { endMs } = episodes.at(-1) ?? episodes[0];
  return next.startMs < endMs + (isFromSameEnd ? FAULT_REPEAT_WINDOW_MS : RECORDING_LAG_MS);
}

/**
 * Whether a link went down because one of its two nodes left the membership. That is assumed if the two nodes had
 * already lost contact, or lost it within token + consensus while the link was down.
 *
 * The exception is a clean stop well after the link went down. A node that stops cleanly is dropped at once, so it was
 * still running when the link failed.
 */
function isCausedByNodeLeaving({ nodes, startMs, endMs }: LossPeriod, contacts: ContactLossTimeline): boolean {
  const untilMs = Math.min(endMs, startMs + contacts.timersAt(startMs).detectionMs);
  return contactLossesOf(contacts, nodes, startMs, untilMs).some(
    (drop) => drop.startMs < startMs + RECORDING_LAG_MS || drop.token !== "kept",
  );
}
