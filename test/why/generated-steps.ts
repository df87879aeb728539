// Random faults for the simulated cluster, mixed with what the runbooks tell an administrator to do.
import fc from "fast-check";
import { adminActions, faultActions, type Step } from "./simulated-cluster.ts";

const pauses = fc.constantFrom(5, 20, 45, 60, 90, 600);

export const histories = fc.constantFrom(2, 3, 3, 4, 5, 8).chain((size) => {
  const all = Array.from({ length: size }, (_, index) => index + 1);
  const nodeIds = fc.oneof(
    fc.constant(all),
    fc.subarray(all, { minLength: 1 }),
    fc.subarray(all, { minLength: 1, maxLength: 1 }),
  );
  const step = fc.tuple(pauses, fc.constantFrom(...faultActions, ...adminActions, "cut", "start", "force"), nodeIds);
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
  ];
  const part = fc.oneof({ weight: 4, arbitrary: step.map((each): readonly Step[] => [each]) }, fc.oneof(...procedures));
  const repairs = fc.constantFrom<readonly Step[]>(
    [],
    [
      [30, "start", all],
      [30, "heal", all],
    ],
  );
  return fc
    .tuple(fc.array(part, { minLength: 1, maxLength: 6 }), repairs)
    .map(([parts, end]) => ({ size, steps: [...parts.flat(), ...end] }));
});
