// Every row in every mode to which it applies.
import { actionRows } from "./actions.ts";
import { modes } from "./modes.ts";
import { recoveryRows } from "./recovery.ts";
import { startStage } from "./stage.ts";
import { upkeepAdviceRows } from "./upkeep-advice.ts";
import { voteAdviceRows } from "./vote-advice.ts";

export interface Cell {
  /** For example "force-quorum/lms". */
  readonly name: string;
  /** Plays it on a new cluster. Resolves with what was seen. */
  readonly play: () => Promise<string>;
}

const rows = [...actionRows, ...voteAdviceRows, ...upkeepAdviceRows, ...recoveryRows];

export const cells: readonly Cell[] = rows.flatMap(({ name, appliesTo, settings, play }) =>
  modes
    .filter((mode) => appliesTo?.(mode) ?? true)
    .map((mode) => ({
      name: `${name}/${mode.name}`,
      async play() {
        await using stage = await startStage(mode, settings?.(mode));
        return await play(stage);
      },
    })),
);
