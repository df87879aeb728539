// The response to POST /-/reload and GET /-/config on the control socket. It can name files, unlike the status.
import * as v from "valibot";
import type { Parsed } from "./schema.ts";

/** Versions before 0.5.0 answer a reload with `error` alone. */
export const configReportSchema = v.object({
  /** Why the service cannot load its files as they are now. */
  error: v.optional(v.string()),
  /** Whether the files are valid, but differ from those in force. */
  needsReload: v.optional(v.boolean(), false),
  /** One line for each receiver in force. */
  receivers: v.optional(v.array(v.string())),
  warnings: v.optional(v.array(v.string()), []),
  /** The longest `timeout` of a receiver in force. */
  timeoutMs: v.optional(v.number(), 0),
});

export type ConfigReport = Parsed<typeof configReportSchema>;

/** Ends the problem of an invalid configuration in the status, which must not quote the files. */
export const SEE_DOCTOR_ADVICE = 'Run "votequorum-exporter doctor" as root on that node to see the mistake.';
