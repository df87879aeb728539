// The rows are written with fixed node numbers. This gives each number to the node that a seed chooses.
import assert from "node:assert/strict";
import type { MessageIncident } from "../../alerting/messages/rows.ts";
import { shuffledNodeIds } from "../node-order.ts";
import { DEFAULT_NODES, type Incident } from "./incidents.ts";

/** Returns the ID of the node that stands for a number in a row. */
export type Renumber = (written: number) => number;

export function renumberingOf(row: string, nodes: number, seed: number): Renumber {
  const nodeIds = shuffledNodeIds(nodes, seed, row);
  return (written) => nodeIds[written - 1] ?? assert.fail(`${row} has no node ${written}`);
}

export function renumberIncident(incident: Incident, seed: number): Incident {
  const { name, cluster, setup = [], steps, names, firstTicket, minimal } = incident;
  const idOf = renumberingOf(name, cluster?.nodes ?? DEFAULT_NODES, seed);
  const renamed = (texts: readonly string[]) => texts.map((text) => renumberText(text, idOf)).sort();
  return {
    ...incident,
    setup: setup.map((step) => renumberStep(step, idOf)),
    steps: steps.map((step) => renumberStep(step, idOf)),
    ...(names && { names: renamed(names) }),
    ...(firstTicket && { firstTicket: renamed(firstTicket) }),
    ...(minimal?.firstTicket && { minimal: { ...minimal, firstTicket: renamed(minimal.firstTicket) } }),
  };
}

export function renumberMessageIncident(incident: MessageIncident, seed: number): MessageIncident {
  if (isAboutLowestId(incident)) return incident;
  const { name, what, nodes, steps, story, lastBody } = incident;
  const idOf = renumberingOf(name, nodes, seed);
  const renamed = ({ source, flags }: RegExp) => new RegExp(renumberText(source, idOf), flags);
  return {
    ...incident,
    what: renumberText(what, idOf),
    steps: steps.map((step) => renumberStep(step, idOf)),
    story: renamed(story),
    ...(lastBody && { lastBody: renamed(lastBody) }),
  };
}

/** Two variants are about the exporter that sends first. After a cut between two nodes, qnetd votes for the lower ID. */
function isAboutLowestId({ variant, mode, steps }: MessageIncident): boolean {
  const isTie = mode === "qdevice" && steps.some((step) => step.startsWith("cut "));
  return variant === "first-dead" || variant === "mixed" || isTie;
}

export function renumberStep(step: string, idOf: Renumber): string {
  const [command = "", ...args] = renumberText(step, idOf).split(" ");
  const isNode = (word: string, index: number) => /^\d+$/.test(word) && takesNodeAt(command, index);
  return [command, ...args.map((word, index) => (isNode(word, index) ? idOf(Number(word)) : word))].join(" ");
}

function takesNodeAt(command: string, index: number): boolean {
  if (command === "on" || command === "fence") return index === 0;
  if (command === "expected" || command === "mtu") return index > 0;
  return command !== "wait";
}

/** Replaces the number in the name of a node, in its ring addresses, and in its line of corosync.conf. */
function renumberText(text: string, idOf: Renumber): string {
  return text.replace(/(?<=node|nodeid: |10\.0\.\d\.)\d+/g, (written) => String(idOf(Number(written))));
}
