// The marks of events in the charts of one cluster. They hide what is below them, so most are off until somebody switches them on.
import type { AnnotationQuery } from "@grafana/schema";
import { colours } from "./fields.ts";
import { datasource } from "./panels.ts";
import { THIS_CLUSTER } from "./queries.ts";
import { highest, UP_TO_POINT } from "./steps.ts";

/** Grafana publishes no type for the annotations of this data source. */
interface PrometheusAnnotation extends AnnotationQuery {
  readonly expr: string;
  readonly useValueForTime: boolean;
  readonly titleFormat: string;
  readonly step: string;
}

const switchedOff = { datasource, enable: false, hide: false, useValueForTime: true, step: "15s" };

/**
 * The time of the event, and not of the scrape. Each node has its own series, because Grafana needs values that never fall,
 * and the maximum of a cluster falls when a node is fenced.
 */
function timesOf(event: string, text: string): string {
  const times = `max by (node_name) (votequorum_last_${event}_timestamp_seconds{${THIS_CLUSTER}} > 0) * 1000`;
  return `label_replace(${times}, "event", "${text}", "", "")`;
}

/** The ID of the panel "Quorum on each node". */
export const TIMELINE_ID = 5;

/**
 * A fenced node reports its loss only when it is back, so no step of the timeline need be red. These marks have no switch,
 * because there is no room for a third.
 */
const losses: PrometheusAnnotation = {
  ...switchedOff,
  name: "Quorum losses",
  enable: true,
  hide: true,
  filter: { ids: [TIMELINE_ID] },
  iconColor: colours.urgent,
  expr: `1000 * max by (node_name) ${highest("votequorum_last_quorum_loss_timestamp_seconds")} > 0`,
  titleFormat: "Quorum lost: {{node_name}}",
};

/** These events share a switch, because more than two switches take a second line on a laptop. */
const events: PrometheusAnnotation = {
  ...switchedOff,
  name: "Events",
  iconColor: colours.text,
  expr: [
    timesOf("quorum_loss", "Quorum lost"),
    timesOf("quorum_gain", "Quorum gained"),
    timesOf("reset", "Node reset"),
  ].join("\nor "),
  titleFormat: "{{event}}: {{node_name}}",
};

const VOTE_CHANGES = `votequorum_expected_votes_changes_total{${THIS_CLUSTER}}`;

/**
 * The exporter has no time for this event. The mark is at the end of the step in which a scrape showed it, so that forced
 * quorum is never drawn before the loss that led to it.
 */
const expectedVotes: PrometheusAnnotation = {
  ...switchedOff,
  name: "Expected votes",
  iconColor: colours.notable,
  expr: `group by (direction) (
  last_over_time(${VOTE_CHANGES}[$__interval])
  > last_over_time(${VOTE_CHANGES}${UP_TO_POINT} offset $__interval)
) * time() * 1000`,
  titleFormat: "Expected votes changed: {{direction}} (approximate time)",
};

export const marks: readonly AnnotationQuery[] = [losses, events, expectedVotes];
