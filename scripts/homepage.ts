// The project's address stands only in package.json. `npm run generate` carries it to all links to the runbooks.
import { readFileSync } from "node:fs";
import * as v from "valibot";

const packageSchema = v.object({ homepage: v.pipe(v.string(), v.url()) });
const { homepage } = v.parse(
  packageSchema,
  JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")),
);

export const RUNBOOKS_URL = `${homepage.replace(/\/$/, "")}/blob/main/docs/runbooks`;

/** Points each `runbook_url` in a YAML text to the runbooks of the project, and keeps only the name of its file. */
export function withRunbookUrls(yaml: string): string {
  return yaml.replace(/(?<=^ +runbook_url: )(?:\S*\/)?(?=\w+\.md$)/gm, () => `${RUNBOOKS_URL}/`);
}
