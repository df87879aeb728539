// Describes the packet loss, latency, MTU and retransmits in the minute before a network fault, and what they point to.
import { type DegradationSign, degradationSigns } from "../../state/ring/degradation.ts";
import type { DegradedLink } from "../../state/quorum/change.ts";
import { durationText, listText } from "../../text.ts";
import type { NetworkDegradation } from "../timeline/timeline.ts";
import { maxOf } from "../periods.ts";
import type { NodeNameLookup } from "../records.ts";

interface DegradationText {
  readonly message: string;
  readonly nextStep: string;
}

/** Returns undefined if the network showed no signs of degradation. */
export function explainDegradation(
  degradations: readonly NetworkDegradation[],
  nameOf: NodeNameLookup,
): DegradationText | undefined {
  const facts = degradationSigns.flatMap((sign) => {
    const showing = degradations.filter(({ signs }) => signs.includes(sign));
    const text = showing.length > 0 ? degradationSignText(sign, showing, nameOf) : undefined;
    return text === undefined ? [] : { sign, text };
  });
  if (facts.length === 0) return undefined;
  const before = `In the minute before, ${listText(facts.map(({ text }) => text))}`;
  if (facts.some(({ sign }) => sign === "mtu")) {
    return {
      message: `${before}, which points to a wrong MTU rather than a cut cable.`,
      nextStep: "the MTU of every interface and switch port of the ring",
    };
  }
  if (degradations.some(({ isMulticast }) => isMulticast)) {
    return {
      message: `${before}, which points to multicast that is not forwarded, or to congestion, rather than a cut cable.`,
      nextStep: "multicast on the switches (IGMP snooping needs a querier), then other traffic on the ring network",
    };
  }
  return {
    message: `${before}, which points to congestion or a bad link rather than a cut cable.`,
    nextStep: "backup, migration or storage traffic on the ring network, and the error counters of its ports",
  };
}

function degradationSignText(
  sign: DegradationSign,
  degradations: readonly NetworkDegradation[],
  nameOf: NodeNameLookup,
): string | undefined {
  /** The measured links, by rising value. */
  const ranked = (valueOf: (link: DegradedLink) => number | null) =>
    degradations
      .flatMap(({ by, links }) =>
        links.map((link) => ({
          name: `link ${link.link} from ${nameOf(by)} to ${nameOf(link.nodeId)}`,
          value: valueOf(link) ?? 0,
        })),
      )
      .filter(({ value }) => value > 0)
      .sort((a, b) => a.value - b.value);
  switch (sign) {
    case "loss": {
      const worst = ranked(({ lossRatio }) => lossRatio).at(-1);
      return worst && `${worst.name} lost ${Math.round(worst.value * 100)}% of its pings`;
    }
    case "latency": {
      const worst = ranked((link) => link.recentLatencySeconds).at(-1);
      return worst && `${worst.name} had a latency of ${durationText(worst.value * 1000)}`;
    }
    case "mtu": {
      const [worst] = ranked(({ mtuBytes }) => mtuBytes);
      return worst && `${worst.name} carried only ${worst.value} bytes per packet`;
    }
    case "retransmits":
      return `${maxOf(degradations, ({ abnormalRetransmits }) => abnormalRetransmits)} messages were retransmitted`;
  }
}
