// Reads the tags with which a test file tells the runner how to run it, such as the line `// @needs lab prometheus`.
// They are comments, because a file whose needs are missing may not even load. test/README.md describes them.
import { readFileSync } from "node:fs";
import * as v from "valibot";
import { allNeeds } from "../../lab/lacks.ts";

const tagsSchema = v.strictObject(
  {
    needs: v.optional(v.array(v.picklist(allNeeds)), []),
    group: v.optional(v.strictTuple([v.picklist(["alone", "builds", "loopback", "realTime"])])),
    instruments: v.optional(v.array(v.picklist(["sanitizers", "valgrind"])), []),
  },
  ({ received }) => `Expected @needs, @group or @instruments but received ${received}`,
);

export type Tags = v.InferOutput<typeof tagsSchema>;

/** Throws for an unknown tag or value, because a misspelt need would only show on a machine that lacks it. */
export function readTags(path: string): Tags {
  const wordsByTag: Record<string, string[]> = {};
  for (const [, tag = "", words = ""] of readFileSync(path, "utf8").matchAll(/^\/\/ @(\w+):? (.*)$/gm)) {
    (wordsByTag[tag] ??= []).push(...words.trim().split(/ +/));
  }
  const result = v.safeParse(tagsSchema, wordsByTag);
  if (!result.success) throw new Error(`${path} has an invalid tag. ${result.issues[0].message}`);
  return result.output;
}
