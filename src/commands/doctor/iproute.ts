// Runs the programs of iproute2, and parses the lists that they print as JSON.
import * as v from "valibot";
import type { HostAccess } from "./host.ts";

/** An empty list is an answer, so a failure must not look like one. */
export type Listing<Entry> =
  | { readonly entries: readonly Entry[]; readonly error?: undefined }
  | { readonly entries?: undefined; readonly error: string };

export async function listEntries<Entry>(
  host: HostAccess,
  program: "ip" | "bridge",
  args: readonly string[],
  schema: v.GenericSchema<unknown, Entry>,
): Promise<Listing<Entry>> {
  const result = await host.run(program, ["-json", ...args]);
  if (result.state === "not-run") return { error: result.error };
  if (result.state !== "succeeded") return { error: `${program} failed (${result.error.split("\n")[0] ?? ""})` };
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), v.array(schema)), result.output);
  return parsed.success ? { entries: parsed.output } : { error: `${program} does not print the expected JSON` };
}
