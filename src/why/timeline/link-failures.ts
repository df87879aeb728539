// Joins the losses of a link that flaps into one failure.
import type { Group } from "../../groups.ts";
import { latestEndMs } from "../periods.ts";
import { FAULT_REPEAT_WINDOW_MS, RECORDING_LAG_MS } from "../tolerances.ts";
import { contactLossesOf } from "./lookups.ts";
import { wasStartRecorded, wasStartRecordedBy, type LossPeriod, type LossHistory } from "./losses.ts";
import type { LinkFailure, Timeline } from "./timeline.ts";

type ContactLossTimeline = Pick<Timeline, "contactLosses" | "timersAt">;

/** @param histories by link number */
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
 * Groups the failures of a link that follow each other closely. A link that goes down with its node is not grouped with
 * one that fails by itself.
 * @param losses of one pair of nodes, oldest first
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
 * Whether a link failure follows the previous ones closely enough to count as flapping. If the other node reports it, it
 * must be close enough to be a late record of the same failure, because in a rolling restart both nodes report separate
 * failures one after the other.
 */
function continuesFlapping(episodes: Group<LossPeriod>, next: LossPeriod): boolean {
  const [report] = next.reports;
  const isFromSameEnd = report && episodes.some((each) => wasStartRecordedBy(each, report.by));
  const { endMs } = episodes.at(-1) ?? episodes[0];
  return next.startMs < endMs + (isFromSameEnd ? FAULT_REPEAT_WINDOW_MS : RECORDING_LAG_MS);
}

/**
 * Whether a link went down because its node left. A node that stops cleanly is dropped at once, so a link that went down
 * before such a drop has failed by itself.
 */
function isCausedByNodeLeaving({ nodes, startMs, endMs }: LossPeriod, contacts: ContactLossTimeline): boolean {
  const untilMs = Math.min(endMs, startMs + contacts.timersAt(startMs).detectionMs);
  return contactLossesOf(contacts, nodes, startMs, untilMs).some(
    (drop) => drop.startMs < startMs + RECORDING_LAG_MS || drop.token !== "kept",
  );
}
