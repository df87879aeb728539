// Tells a replaced machine from the one that has taken its ID. The rest of the judge knows nodes by their IDs alone.
import { factsOf, momentAt } from "../../robustness/histories/periods.ts";
import type { Recording } from "../../robustness/histories/recording.ts";
import type { Received } from "./simulation.ts";

/** The number in the name of either machine is the ID. */
export function withoutNewNames(message: Received): Received {
  const strip = (text: string) => text.replaceAll(/(?<=node\d+)b\b/g, "");
  return { ...message, title: strip(message.title), body: strip(message.body) };
}

/** Once a machine is replaced, a message may only say of it that it was removed. */
export function wrongNames(recording: Recording, { title, body, ms, sender }: Received): readonly string[] {
  const moment = momentAt(recording, ms);
  return [title, ...body.split(/\.\s/)].flatMap((text) =>
    [...text.matchAll(/node(\d+)(b?)/g)]
      .filter(([, id, suffix]) => {
        const { isReplaced } = factsOf(moment, Number(id));
        return suffix === "" ? isReplaced && !/ removed$| left the configuration/.test(text) : !isReplaced;
      })
      .map(([name]) => `a message is true: not ${name} in "${text}" from node${sender} at ${ms / 1_000} s`),
  );
}
