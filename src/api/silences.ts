// The response to GET /-/silences on the control socket: one report per Alertmanager.
import * as v from "valibot";
import { countSchema, type Parsed, timestampSchema } from "./schema.ts";

const silenceSchema = v.object({
  id: v.string(),
  /** In Alertmanager's syntax: `cluster_name="shop", source!="node"`. */
  matchers: v.string(),
  comment: v.string(),
  endsAt: timestampSchema,
});

export const silenceReportSchema = v.object({
  url: v.string(),
  /** The first few of the active silences. */
  silences: v.array(silenceSchema),
  /** How many were found, including those that `silences` leaves out. */
  count: countSchema,
  /** Why the silences could not be read. */
  error: v.optional(v.string()),
});

export type Silence = Parsed<typeof silenceSchema>;
export type SilenceReport = Parsed<typeof silenceReportSchema>;
