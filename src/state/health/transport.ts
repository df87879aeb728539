/** Returns extra troubleshooting steps for packet loss that apply only to this totem transport. */
export function transportAdvice(transport: string | undefined): readonly string[] {
  return transport === "udp"
    ? ["The transport udp needs multicast: check that the switches forward it, and that IGMP snooping has a querier."]
    : [];
}
