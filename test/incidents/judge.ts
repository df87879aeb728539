// Compares the notifications of an incident with the expected ones.
import type { Notification } from "../../lab/monitoring.ts";
import type { Count, Incident } from "./incidents.ts";

export interface Recording {
  readonly notifications: readonly Notification[];
  readonly startMs: number;
  /** When each step `lost` saw the loss of quorum. */
  readonly lossesMs: readonly number[];
}

export interface Outcome {
  /** Differences from the expected result. */
  readonly wrong: readonly string[];
  /** "pages 1 (expected 1), tickets 0 (expected 0)" */
  readonly summary: string;
  /** All notifications with time and text. */
  readonly notifications: readonly string[];
}

interface Check {
  readonly isRight: boolean;
  readonly text: string;
}

export function judge(incident: Incident, recording: Recording): Outcome {
  const { notifications, startMs } = recording;
  const sentTo = (receiver: string, status: Notification["status"]) =>
    notifications.filter(
      (one) => one.receiver === receiver && one.status === status,
    );
  const pages = sentTo("pager", "firing");
  const tickets = sentTo("tickets", "firing");
  const pagedNodes = pages[0]?.alerts.map(
    ({ labels }) => labels["node_name"] ?? "",
  );
  const ticketAlerts = tickets[0]?.alerts.map(({ labels }) =>
    [labels["alertname"], labels["node_name"]].join(" ").trim(),
  );
  const checks = [
    checkCount("pages", pages.length, incident.pages),
    checkCount(
      "resolved",
      sentTo("pager", "resolved").length,
      incident.resolved,
    ),
    checkCount("tickets", tickets.length, incident.tickets),
    ...checkDelays(pages, incident.within ?? [], recording),
    ...checkNames("the page names", pagedNodes, incident.names),
    ...checkNames("the ticket is", ticketAlerts, incident.firstTicket),
  ];
  return {
    wrong: checks.filter(({ isRight }) => !isRight).map(({ text }) => text),
    summary: checks.map(({ text }) => text).join(", "),
    notifications: notifications.map((one) => describe(one, startMs)),
  };
}

function checkCount(
  what: string,
  count: number,
  expected: Count | undefined,
): Check {
  if (expected === undefined)
    return { isRight: true, text: `${what} ${count}` };
  const { min, max } =
    typeof expected === "number" ? { min: expected, max: expected } : expected;
  const range = min === max ? `${min}` : `${min} to ${max}`;
  return {
    isRight: count >= min && count <= max,
    text: `${what} ${count} (expected ${range})`,
  };
}

function checkDelays(
  pages: readonly Notification[],
  limits: readonly number[],
  { startMs, lossesMs }: Recording,
): readonly Check[] {
  return pages.flatMap(({ receivedMs }, index) => {
    const limit = limits[index];
    if (limit === undefined) return [];
    const sinceMs =
      lossesMs.filter((lossMs) => lossMs <= receivedMs).at(-1) ?? startMs;
    const seconds = (receivedMs - sinceMs) / 1000;
    return {
      isRight: seconds <= limit,
      text: `after ${seconds.toFixed(1)} s (at most ${limit})`,
    };
  });
}

function checkNames(
  what: string,
  names: readonly string[] | undefined,
  expected: readonly string[] | undefined,
): readonly Check[] {
  if (names === undefined || expected === undefined) return [];
  const list = [...new Set(names)].sort().join(" and ");
  return [
    { isRight: list === expected.join(" and "), text: `${what} ${list}` },
  ];
}

function describe(notification: Notification, startMs: number): string {
  const { receiver, status, alerts, receivedMs } = notification;
  const seconds = ((receivedMs - startMs) / 1000).toFixed(0);
  const lines = alerts.map(({ status: state, labels, annotations }) => {
    const what = `${labels["alertname"] ?? ""} ${state}`;
    return `      ${what}: ${annotations["description"] ?? ""}`;
  });
  return [`    ${seconds} s: ${receiver}, ${status}`, ...lines].join("\n");
}
