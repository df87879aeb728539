// Random faults for the simulated cluster, mixed with what the runbooks tell an administrator to do.
import fc from "fast-check";
import { adminActions, exporterActions, faultActions, type Step } from "./simulated-cluster.ts";

const pauses = fc.constantFrom(5, 20, 45, 60, 90, 600);

const clusters = [{ size: 2, isTwoNode: true }, ...[2, 3, 3, 4, 5, 8].map((size) => ({ size, isTwoNode: false }))];

export const histories = fc.constantFrom(...clusters).chain(({ size, isTwoNode }) => {
  const all = Array.from({ length: size }, (_, index) => index + 1);
  const nodeIds = fc.oneof(
    fc.constant(all),
    fc.subarray(all, { minLength: 1 }),
    fc.subarray(all, { minLength: 1, maxLength: 1 }),
  );
  const actions = fc.oneof(
    { weight: 6, arbitrary: fc.constantFrom(...faultActions, ...adminActions, "cut", "start", "force") },
    fc.constantFrom(...exporterActions),
  );
  const step = fc.tuple(pauses, actions, nodeIds);
  const allButLast = all.slice(0, -1);
  const procedures: readonly fc.Arbitrary<readonly Step[]>[] = [
    // Everything is stopped, and started at intervals.
    fc
      .tuple(pauses, fc.constantFrom("stop", "shut down"), nodeIds, pauses, nodeIds, pauses)
      .map(([first, stop, early, pause, started, wait]) => [
        [first, stop, early],
        [pause, stop, all],
        [pause, "start", started],
        [wait, "start", all],
      ]),
    // Quorum is forced on a survivor, and again after a step that takes the votes back.
    fc.tuple(pauses, fc.constantFrom("reload", "restart", "reboot"), pauses).map(([pause, undo, wait]) => [
      [pause, "reset", all.slice(1)],
      [wait, "force", [1]],
      [pause, undo, [1]],
      [wait, "force", [1]],
    ]),
    // A node is rebooted while it is still out.
    fc.tuple(pauses, pauses).map(([pause, wait]) => [
      [pause, "cut", [size]],
      [wait, "reboot", [size]],
      [pause, "reboot", [size]],
    ]),
    pauses.map((pause) => [
      [600, "add", all],
      [pause, "remove", all],
    ]),
    // The switch dies, and some ports come back later than the others.
    fc.tuple(pauses, nodeIds, pauses).map(([pause, early, wait]) => [
      [pause, "cut", all],
      [pause, "heal", early],
      [wait, "heal", all],
    ]),
    // All nodes lose power, and one does not come back.
    fc.tuple(pauses, nodeIds, pauses).map(([pause, early, wait]) => [
      [pause, "reset", all],
      [wait, "start", early.filter((id) => id !== size)],
      [wait, "start", allButLast],
    ]),
    // The nodes are rebooted in turn, and some exporters start late.
    fc.tuple(nodeIds, pauses).map(([late, wait]) => [
      ...all.toReversed().flatMap((id): readonly Step[] => [
        [45, "shut down", [id]],
        [20, late.includes(id) ? "boot without exporter" : "start", [id]],
      ]),
      [wait, "start exporter", all],
    ]),
  ];
  const part = fc.oneof({ weight: 4, arbitrary: step.map((each): readonly Step[] => [each]) }, fc.oneof(...procedures));
  const repairsOf = (repaired: readonly number[]): readonly Step[] => [
    [30, "start", repaired],
    [30, "heal", repaired],
    [30, "start exporter", repaired],
  ];
  const ends = fc.constantFrom<readonly Step[]>(
    [],
    repairsOf(all),
    repairsOf(allButLast),
    [...repairsOf(allButLast), [600, "remove", all]],
    [...repairsOf(allButLast), [600, "delete journal", [size]], ...repairsOf(all)],
  );
  return fc
    .tuple(fc.array(part, { minLength: 1, maxLength: 6 }), ends)
    .map(([parts, end]) => ({ size, isTwoNode, steps: [...parts.flat(), ...end] }));
});
