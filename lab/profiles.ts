// Clusters with the timers of production. Their nodes notice a failure only after token + consensus.
import type { ClusterOptions } from "./cluster.ts";

type ProfileName = "A" | "B" | "C" | "D" | "E";

export interface Profile extends ClusterOptions {
  readonly description: string;
}

const PRODUCTION = { timers: "default", resolveNames: true } as const;

export const PROFILES: Readonly<Record<ProfileName, Profile>> = {
  A: {
    ...PRODUCTION,
    description: "2 nodes, two_node, udpu, token 30 s (SAP in a cloud)",
    nodes: 2,
    quorum: { two_node: 1 },
    totem: {
      transport: "udpu",
      token: 30_000,
      consensus: 36_000,
      token_retransmits_before_loss_const: 10,
      join: 60,
      max_messages: 20,
    },
  },
  B: { ...PRODUCTION, description: "3 nodes, token 30 s", nodes: 3, totem: { token: 30_000 } },
  C: { ...PRODUCTION, description: "12 nodes, two links, default token (Proxmox VE)", nodes: 12, twoRings: true },
  D: { ...PRODUCTION, description: "2 nodes, two_node, default token (RHEL)", nodes: 2, quorum: { two_node: 1 } },
  E: {
    ...PRODUCTION,
    description: "2 nodes and a quorum device on the ring network, token 10 s",
    nodes: 2,
    qdevice: "ffsplit",
    qnetdNetwork: "ring0",
    totem: { token: 10_000 },
  },
};
