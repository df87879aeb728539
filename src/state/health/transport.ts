/** What to check, besides the usual, when packets of this transport do not arrive. */
export function transportAdvice(
  transport: string | undefined,
): readonly string[] {
  return transport === "udp"
    ? [
        "The transport udp needs multicast: check that the switches forward it, and that IGMP snooping has a querier.",
      ]
    : [];
}
