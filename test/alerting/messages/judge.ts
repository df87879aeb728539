// Reads the messages as a person would, and applies the rules that hold in every history.
import { isMistakenForReset } from "../../histories/exceptions.ts";
import { judge, TOLD_WITHIN_MS } from "../../histories/judge.ts";
import { during, factsOf, periods } from "../../histories/periods.ts";
import type { Recording, Word } from "../../histories/recording.ts";
import { PHONE, type Played, type Received } from "./simulation.ts";

const URGENT = 5;
const STUCK = "CorosyncMembershipStuck";
const QDEVICE = "CorosyncQdeviceNotVoting";
const lossOf = (nodeId: number) => `node${nodeId} CorosyncQuorumLost`;
const absenceOf = (nodeId: number) => `node${nodeId} CorosyncNodeLost`;

export function judgeMessages({
  recording,
  messages,
}: Played): readonly string[] {
  const nodeIds =
    recording.moments[0]?.nodes.map((_, index) => index + 1) ?? [];
  const isFalseReset = (word: Word) =>
    word.text.includes(" reset and ") &&
    nodeIds.some((sender) =>
      isMistakenForReset(recording, {
        ...word,
        id: "CorosyncNodeReset",
        sender,
      }),
    );
  const words = messages
    .flatMap((message) => wordsOf(message, nodeIds))
    .filter(
      (word, index, all) =>
        !isFalseReset(word) || all.slice(0, index).some(({ isOpen }) => isOpen),
    );
  const receivers = [{ name: PHONE, kind: "webhook", words } as const];
  return [
    ...judge({ ...recording, receivers })
      // Here any node may speak for any other, and not only the two with the lowest IDs have to.
      .filter(({ rule }) => rule !== "nobody is left untold")
      .map(({ rule, text }) => `${rule}: ${text}`),
    ...nodeIds.flatMap((nodeId) => untold(recording, words, nodeId)),
  ];
}

function wordsOf(
  message: Received,
  nodeIds: readonly number[],
): readonly Word[] {
  const { ms, sender, title, body, priority } = message;
  const isOpen =
    !/ back$| again$/.test(title) || title.includes("not come back");
  const isCritical = priority === URGENT;
  const word = { ms, sender, isOpen, isCritical, text: title, peers: [] };
  const isAboutAll = /all \d+ nodes|both nodes|no node has/.test(title);
  const lines = body.split("\n");
  const text = [
    title,
    ...lines.filter((line) =>
      isOpen
        ? line.startsWith("Affected")
        : !/^(Still missing|Not over)/.test(line),
    ),
  ].join("\n");
  const isAllOver = !isOpen && !/^(Still missing|Not over)/m.test(body);
  const ofNodes = nodeIds
    .filter(
      (nodeId) => isAboutAll || isAllOver || text.includes(`node${nodeId}`),
    )
    .flatMap((nodeId) =>
      [
        ...(isCritical || !isOpen ? [lossOf(nodeId)] : []),
        ...(isCritical ? [] : [absenceOf(nodeId)]),
      ].map((id) => ({ ...word, id, peers: [nodeId] })),
    );
  return [
    ...ofNodes,
    ...(isAllOver || text.includes("membership")
      ? [{ ...word, id: STUCK }]
      : []),
    ...(text.includes("quorum device") ? [{ ...word, id: QDEVICE }] : []),
  ];
}

function untold(
  recording: Recording,
  words: readonly Word[],
  nodeId: number,
): readonly string[] {
  const isOpenAt = (ms: number, id: string) =>
    words.findLast((word) => word.id === id && word.ms <= ms)?.isOpen === true;
  const worksAt = (ms: number) =>
    during(recording, ms, ms).some(({ nodes }) =>
      nodes.some(({ corosync }) => corosync === "works"),
    );
  const owed = periods(recording, (moment) => {
    const { corosync, exporter, isUnplugged } = factsOf(moment, nodeId);
    return (
      !["works", "stopped"].includes(corosync) &&
      exporter !== undefined &&
      !isUnplugged &&
      moment.failing.length === 0
    );
  });
  return owed
    .flatMap(({ fromMs, untilMs }) =>
      [
        fromMs + TOLD_WITHIN_MS,
        ...words.map(({ ms }) => ms),
        untilMs - 1,
      ].filter((ms) => ms >= fromMs + TOLD_WITHIN_MS && ms < untilMs),
    )
    .filter(
      (ms) =>
        !isOpenAt(ms, lossOf(nodeId)) &&
        !isOpenAt(ms, STUCK) &&
        !(isOpenAt(ms, absenceOf(nodeId)) && worksAt(ms)),
    )
    .slice(0, 1)
    .map(
      (ms) =>
        `nobody is left untold: nothing is open about node${nodeId} at ${ms / 1_000} s`,
    );
}
