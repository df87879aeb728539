// The response to GET /-/silences on the control socket: one report per Alertmanager.
import * as v from "valibot";
import { countSchema, type Parsed, timestampSchema } from "./schema.ts";

const silenceSchema = v.object({
  id: v.string(),
  /** In Alertmanager's syntax: `cluster_name="shop", source!="node"`. */
  matchers: v.string(),
  comment: v.string(),
  endsAt: timestampSchema,
  /** Why one of its regular expressions could not be evaluated. The silence may then cover no alert of this node. */
  doubt: v.optional(v.string()),
});

export const silenceReportSchema = v.object({
  url: v.string(),
  /** The active silences that concern this node, up to a limit. Those that cover one of its alerts come first. */
  silences: v.array(silenceSchema),
  /** How many were found, including those that `silences` leaves out. */
  count: countSchema,
  /** Why the silences could not be read, or not all of them. */
  error: v.optional(v.string()),
});

export type Silence = Parsed<typeof silenceSchema>;
export type SilenceReport = Parsed<typeof silenceReportSchema>;
