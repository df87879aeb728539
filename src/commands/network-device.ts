// What iproute2 says about a network interface.
import * as v from "valibot";

/** An item of `ip -json -details address`. */
export const deviceSchema = v.object({
  ifname: v.string(),
  /** The device under a VLAN, or the other end of a veth pair. */
  link: v.nullish(v.string()),
  /** The bridge or bond to which this device belongs. */
  master: v.optional(v.string()),
  addr_info: v.optional(v.array(v.object({ local: v.optional(v.string()) })), []),
  linkinfo: v.optional(
    v.object({
      info_kind: v.optional(v.string()),
      info_data: v.optional(v.object({ mode: v.optional(v.unknown()), ad_lacp_rate: v.optional(v.unknown()) })),
    }),
  ),
});

export type Device = v.InferOutput<typeof deviceSchema>;
