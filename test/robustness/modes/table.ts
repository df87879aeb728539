// Every row in every mode to which it applies.
import { shuffledNodeIds } from "../node-order.ts";
import { actionRows } from "./actions.ts";
import { modes } from "./modes.ts";
import { recoveryRows } from "./recovery.ts";
import { startStage } from "./stage.ts";
import { upkeepAdviceRows } from "./upkeep-advice.ts";
import { voteAdviceRows } from "./vote-advice.ts";

export interface Cell {
  /** For example "force-quorum/lms". */
  readonly name: string;
  /** Plays it on a new cluster, with the nodes that the seed chooses. Resolves with what was seen. */
  readonly play: (seed: number) => Promise<string>;
}

const rows = [...actionRows, ...voteAdviceRows, ...upkeepAdviceRows, ...recoveryRows];

export const cells: readonly Cell[] = rows.flatMap(({ name, appliesTo, settings, play }) =>
  modes
    .filter((mode) => appliesTo?.(mode) ?? true)
    .map((mode) => ({
      name: `${name}/${mode.name}`,
      async play(seed: number) {
        const shuffleIds = (count: number) => shuffledNodeIds(count, seed, `${name}/${mode.name}`);
        await using stage = await startStage(mode, shuffleIds, settings?.(mode));
        return await play(stage);
      },
    })),
);
