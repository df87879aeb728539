// What is kept of a chain that was played. On disk it is one line of JSON per fact, so that it can be read and searched.
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import type { StatusDocument } from "../../../src/api/status.ts";
import type { Action } from "./chain.ts";

export interface Recording {
  readonly truth: Truth;
  readonly answers: readonly ExporterAnswer[];
}

/** Nothing in here comes from an exporter. All times count from `startMs`, by the clock of the player. */
export interface Truth extends Header {
  readonly injections: readonly Injection[];
  readonly views: readonly View[];
}

interface Header {
  readonly cluster: string;
  readonly nodes: number;
  readonly detectionMs: number;
  readonly startMs: number;
  readonly askedMs: number;
}

export interface Injection {
  readonly action: Action;
  readonly nodeId: number;
  readonly fromMs: number;
  /** When it had taken effect. corosync can take long to stop. */
  readonly doneMs: number;
  /** When its repair began, or another fault replaced it. Absent if it lasts. */
  readonly untilMs?: number;
  readonly aheadMs?: number;
}

/** What corosync told an independent listener. Without `quorate`, corosync does not run. */
export interface View {
  readonly nodeId: number;
  readonly atMs: number;
  readonly quorate?: boolean;
  readonly members?: readonly number[];
}

export interface ExporterAnswer {
  readonly nodeId: number;
  readonly clockAheadMs: number;
  readonly status: StatusDocument;
  /** Oldest first. */
  readonly events: readonly object[];
}

interface Line {
  readonly header?: Header;
  readonly injection?: Injection;
  readonly view?: View;
  readonly answer?: Omit<ExporterAnswer, "events">;
  readonly by?: number;
  readonly event?: object;
}

export function writeRecording(path: string, { truth, answers }: Recording): void {
  const { injections, views, ...header } = truth;
  const lines: readonly Line[] = [
    { header },
    ...injections.map((injection) => ({ injection })),
    ...views.map((view) => ({ view })),
    ...answers.flatMap(({ events, ...answer }) => [
      { answer },
      ...events.map((event) => ({ by: answer.nodeId, event })),
    ]),
  ];
  writeFileSync(`${path}.tmp`, lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
  renameSync(`${path}.tmp`, path);
}

export function readRecording(path: string | URL): Recording {
  const lines = readFileSync(path, "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as Line);
  const header = lines[0]?.header;
  if (!header) throw new Error(`${String(path)} is not a recorded chain`);
  return {
    truth: {
      ...header,
      injections: lines.flatMap(({ injection }) => injection ?? []),
      views: lines.flatMap(({ view }) => view ?? []),
    },
    answers: lines
      .flatMap(({ answer }) => answer ?? [])
      .map((answer) => ({
        ...answer,
        events: lines.filter(({ by }) => by === answer.nodeId).flatMap(({ event }) => event ?? []),
      })),
  };
}

export function injectionText({ action, nodeId, fromMs, untilMs, aheadMs }: Injection): string {
  const where = action === "stop qnetd" ? "" : ` node${nodeId}`;
  const clock = aheadMs === undefined ? "" : `, clock off by ${secondsText(aheadMs)}`;
  return `${spanText(fromMs, untilMs ?? Infinity)}:${where} ${action}${clock}`;
}

export function spanText(fromMs: number, untilMs: number): string {
  if (untilMs === Infinity) return `from ${secondsText(fromMs)}`;
  return `${Math.round(fromMs / 1000)} to ${secondsText(untilMs)}`;
}

export function secondsText(ms: number): string {
  return `${Math.round(ms / 1000)} s`;
}
