// The journal as a table: its newest events on the status page, and older ones on pages of their own.
import { configEditText } from "../../state/cmap/config-edits.ts";
import { sidesText } from "../../state/health/split-brain.ts";
import { logFormatByKind } from "../../state/quorum/change-text.ts";
import type { DegradedLink } from "../../state/quorum/change.ts";
import { isKnownEvent, type KnownEvent, type RecordedEvent } from "../../state/quorum/recorded-event.ts";
import { type Html, html } from "./html.ts";
import { renderLayout } from "./layout.ts";
import type { ShownNode } from "./nodes.ts";
import { timeOfDayText, dayText, renderTime, utcDateTimeText } from "./time.ts";
import { withToneSymbol } from "./tone.ts";

type Nodes = readonly ShownNode[];

const RECENT_EVENTS = 12;
const EVENTS_PER_PAGE = 100;
/** Events of an unknown kind, which a newer exporter version wrote, can have any size and are cut to this length. */
const MAX_UNKNOWN_EVENT_LENGTH = 200;
const COMMON_FIELDS = ["id", "time", "kind"];

export function renderRecentEvents(events: readonly RecordedEvent[], nodes: Nodes): Html {
  return html`<h2>Events</h2>
    ${renderNewestEvents(RECENT_EVENTS, events, nodes)}`;
}

/** Renders one page of events. `events` must exclude the newer ones that previous pages have shown. */
export function renderEventsPage(events: readonly RecordedEvent[], nodes: Nodes): string {
  const title = `Events on ${nodes.find(({ isOwn }) => isOwn)?.name ?? "this node"}`;
  return renderLayout({
    title,
    root: "./",
    head: html`<script type="module" src="zone.js"></script>`,
    main: html`<section id="events">
      <h1>${title}</h1>
      ${renderNewestEvents(EVENTS_PER_PAGE, events, nodes)}
    </section>`,
  });
}

function renderNewestEvents(count: number, events: readonly RecordedEvent[], nodes: Nodes): Html {
  const shown = events.slice(-count).reverse();
  const oldest = shown.at(-1);
  if (oldest === undefined) return html`<p class="quiet">None recorded.</p>`;
  const days = shown.map(({ time }) => dayText(Date.parse(time)));
  const rows = shown.map((event, index) => {
    const ms = Date.parse(event.time);
    // Give every event a date heading, and hide the repeated ones. zone.js may show other ones, because midnight differs
    // in the browser's time zone.
    return html`<tr class="day" ${days[index] === days[index - 1] && "hidden"}>
        <th colspan="2">${days[index]}, UTC</th>
      </tr>
      <tr>
        <td>${renderTime(ms, timeOfDayText(ms))}</td>
        <td>${renderEvent(event, nodes)}</td>
      </tr>`;
  });
  return html`<table>
      <tbody>
        ${rows}
      </tbody>
    </table>
    ${events.length > count && html`<p class="more"><a href="events?before=${oldest.id}">Older events</a></p>`}`;
}

/** Describes an event in the words of the log. */
function renderEvent(event: RecordedEvent, nodes: Nodes): Html {
  if (!isKnownEvent(event)) return html`${unknownEventText(event)}`;
  const { level, message } = logFormatByKind[event.kind];
  const details = eventDetailsText(event, nodes);
  const text = details === "" ? message : `${message}: ${details}`;
  if (level === "error") return withToneSymbol("bad", text);
  return level === "warn" ? withToneSymbol("warning", text) : html`${text}`;
}

function unknownEventText(event: RecordedEvent): string {
  const fields = Object.entries(event)
    .filter(([name]) => !COMMON_FIELDS.includes(name))
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  const text = [event.kind, ...fields].join(" ");
  return text.length > MAX_UNKNOWN_EVENT_LENGTH ? `${text.slice(0, MAX_UNKNOWN_EVENT_LENGTH)}…` : text;
}

function eventDetailsText(change: KnownEvent, nodes: Nodes): string {
  const since = change.since && utcDateTimeText(Date.parse(change.since));
  switch (change.kind) {
    case "quorum-lost":
    case "quorum-gained":
    case "votes-restored":
    case "qdevice-vote-gained":
    case "qdevice-vote-lost":
      return since ? `some time after ${since}` : "";
    case "expected-votes-changed":
    case "total-votes-changed":
      return `from ${change.from} to ${change.to}`;
    case "node-joined":
    case "node-left":
      return peerName(change, nodes) + (since ? `, some time after ${since}` : "");
    case "split-brain-seen":
      return sidesText(change.sides, (nodeId) => peerName({ nodeId, nodeName: String(nodeId) }, nodes));
    case "node-added":
      return peerName(change, nodes);
    case "config-changed":
      return configEditText(change);
    case "link-up":
    case "link-down":
      return `${peerName(change, nodes)}, link ${change.link}`;
    case "corosync-lost":
      return `${change.call}, ${change.code}`;
    case "ring-renewed":
      return change.ringId;
    case "corosync-exited":
      if (change.hasCrashed === undefined) return "stopped or crashed";
      return change.hasCrashed ? "crashed or killed" : "stopped cleanly";
    case "corosync-paused":
      return `${change.seconds.toFixed(1)} s`;
    case "host-booted":
      return change.wasStopped ? "" : "no clean shutdown";
    case "observation-started":
      return change.quorate ? "quorate" : "no quorum";
    case "totem-configured":
      return `${change.transport}, token ${change.tokenTimeoutSeconds} s, consensus ${change.consensusTimeoutSeconds} s`;
    case "identity-changed": {
      const { previous, current } = change;
      return `from node ${previous.nodeId} of "${previous.clusterName}" to node ${current.nodeId} of "${current.clusterName}"`;
    }
    case "events-evicted":
      return change.scope === "links" ? "links, also during incidents" : "links and token, between incidents";
    case "token-late":
      return `${change.count}×, at worst ${change.gapSeconds.toFixed(1)} of ${change.tokenTimeoutSeconds.toFixed(1)} s`;
    case "token-back":
      return `after ${change.gapSeconds.toFixed(1)} s`;
    case "ring-degraded":
      return [...change.signs, ...change.links.map((each) => `link ${each.link} to ${peerName(each, nodes)}`)].join(
        ", ",
      );
    case "votes-forced":
    case "token-lost":
    case "corosync-back":
    case "exporter-started":
      return "";
  }
}

/** Returns the node name that the event recorded. If it recorded only the ID, the node's current name is used. */
function peerName({ nodeId, nodeName }: Pick<DegradedLink, "nodeId" | "nodeName">, nodes: Nodes): string {
  if (nodeName !== String(nodeId)) return nodeName;
  return nodes.find((node) => node.nodeId === nodeId)?.name ?? nodeName;
}
