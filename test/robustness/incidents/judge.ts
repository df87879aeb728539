// Compares the notifications of an incident with the expected ones.
import type { Notification } from "../../../lab/monitoring.ts";
import type { Count, Incident } from "./incidents.ts";
import type { Setup } from "./setups.ts";
import type { Times } from "./steps.ts";
import { lineOf, type WebhookIncident } from "./webhook-incidents.ts";

export interface Recording extends Times {
  readonly notifications: readonly Notification[];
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
  const { notifications } = recording;
  const sentTo = (receiver: string, status: Notification["status"]) =>
    notifications.filter((one) => one.receiver === receiver && one.status === status);
  const pages = sentTo("pager", "firing");
  const tickets = sentTo("tickets", "firing");
  const pagedNodes = pages[0]?.alerts.map(({ labels }) => labels["node_name"] ?? "");
  const ticketAlerts = tickets[0]?.alerts.map(({ labels }) =>
    [labels["alertname"], labels["node_name"]].join(" ").trim(),
  );
  const checks = [
    checkCount("pages", pages.length, incident.pages),
    checkCount("resolved", sentTo("pager", "resolved").length, incident.resolved),
    checkCount("tickets", tickets.length, incident.tickets),
    ...checkDelays(pages, incident.within ?? [], recording),
    ...checkNames("the page names", pagedNodes, incident.names),
    ...checkNames("the ticket is", ticketAlerts, incident.firstTicket),
    ...checkNames(
      "resolved tickets are",
      labelsIn(sentTo("tickets", "resolved"), "alertname"),
      incident.resolvedTickets,
    ),
    ...checkFinding(tickets, incident.finding),
  ];
  return outcomeOf(checks, recording);
}

/** Nodes page within a minute in every setup. Longer limits are for the rules. */
const NODE_PAGE_SECONDS = 60;

/** Allows for what the manual says about the setup. */
export function judgeInSetup(
  incident: Incident,
  { lagSeconds = 0, hasNamesake = false, hasMinimalRules = false }: Setup,
  recording: Recording,
): Outcome {
  if (hasMinimalRules) return judge({ ...incident, ...incident.minimal }, recording);
  const within = (incident.within ?? []).map((seconds) =>
    seconds > NODE_PAGE_SECONDS ? seconds + lagSeconds : seconds,
  );
  const isAboutName = ({ alerts }: Notification) =>
    hasNamesake && alerts[0]?.labels["alertname"] === "CorosyncConfigMismatch";
  const notifications = recording.notifications.filter((one) => !isAboutName(one));
  return judge({ ...incident, within }, { ...recording, notifications });
}

export function judgeMessages({ expected }: WebhookIncident, recording: Recording): Outcome {
  const received = recording.notifications.map(lineOf);
  const differences = [...new Set([...expected, ...received])]
    .map((line) => {
      const countIn = (lines: readonly string[]) => lines.filter((each) => each === line).length;
      return checkCount(`"${line}"`, countIn(received), countIn(expected));
    })
    .filter(({ isRight }) => !isRight);
  const total = checkCount("messages", received.length, expected.length);
  return outcomeOf([total, ...differences], recording);
}

/** Combines the outcome of the default setup, in which Prometheus scrapes the nodes, with those of the further setups. */
export function combine(
  plain: Outcome,
  setups: readonly { readonly name: string; readonly outcome: Outcome }[],
): Outcome {
  return {
    wrong: [...plain.wrong, ...setups.flatMap(({ name, outcome }) => outcome.wrong.map((text) => `${name}: ${text}`))],
    summary: plain.summary,
    notifications: [
      ...plain.notifications,
      ...setups.flatMap(({ name, outcome }) => [`  ${name}: ${outcome.summary}`, ...outcome.notifications]),
    ],
  };
}

function outcomeOf(checks: readonly Check[], { notifications, startMs }: Recording): Outcome {
  return {
    wrong: checks.filter(({ isRight }) => !isRight).map(({ text }) => text),
    summary: checks.map(({ text }) => text).join(", "),
    notifications: notifications.map((one) => describe(one, startMs)),
  };
}

function checkCount(what: string, count: number, expected: Count | undefined): Check {
  if (expected === undefined) return { isRight: true, text: `${what} ${count}` };
  const { min, max } = typeof expected === "number" ? { min: expected, max: expected } : expected;
  const range = min === max ? `${min}` : `${min} to ${max}`;
  return { isRight: count >= min && count <= max, text: `${what} ${count} (expected ${range})` };
}

function checkDelays(
  pages: readonly Notification[],
  limits: readonly number[],
  { startMs, lossesMs }: Recording,
): readonly Check[] {
  return pages.flatMap(({ receivedMs }, index) => {
    const limit = limits[index];
    if (limit === undefined) return [];
    const sinceMs = lossesMs.filter((lossMs) => lossMs <= receivedMs).at(-1) ?? startMs;
    const seconds = (receivedMs - sinceMs) / 1000;
    return { isRight: seconds <= limit, text: `after ${seconds.toFixed(1)} s (at most ${limit})` };
  });
}

function checkNames(
  what: string,
  names: readonly string[] | undefined,
  expected: readonly string[] | undefined,
): readonly Check[] {
  if (names === undefined || expected === undefined) return [];
  const list = [...new Set(names)].sort().join(" and ");
  return [{ isRight: list === expected.join(" and "), text: `${what} ${list}` }];
}

function checkFinding(tickets: readonly Notification[], expected: string | undefined): readonly Check[] {
  if (expected === undefined) return [];
  const codes = [...new Set(labelsIn(tickets, "code"))];
  return [{ isRight: codes.includes(expected), text: `findings ${codes.join(" and ")} (expected ${expected})` }];
}

function labelsIn(notifications: readonly Notification[], label: string): readonly string[] {
  return notifications.flatMap(({ alerts }) => alerts.flatMap(({ labels }) => labels[label] ?? []));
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
