// Choices in corosync.conf that work now, but can stop the cluster or mislead somebody later.
import type { StatusConfig, StatusDocument, StatusQuorum } from "../../api/status.ts";
import { flagsExcludingQdevice } from "../../state/quorum/flags.ts";
import { type CheckResult, warning } from "./check.ts";

/** The default cluster names of Debian's package and of crmsh. */
const DEFAULT_CLUSTER_NAMES = ["debian", "hacluster"];

export function checkClusterDesign({ clusterName, config, quorum }: StatusDocument): readonly CheckResult[] {
  if (config === null || quorum === null) return [];
  return [
    checkDuplicateNodeName(config),
    checkDefaultClusterName(clusterName),
    checkSingleLink(config),
    checkEvenSplit(quorum),
    checkAuthentication(config, quorum),
  ].filter((check) => check !== undefined);
}

function checkDuplicateNodeName({ nodes }: StatusConfig): CheckResult | undefined {
  const names = nodes.map(({ name }) => name);
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate === undefined) return undefined;
  return warning(
    "duplicate-name",
    `Two nodes are called ${duplicate}, so alerts and metrics mix them up. Remove one from the cluster, and add it again under another name: Pacemaker and Proxmox VE know nodes by name.`,
  );
}

function checkDefaultClusterName(name: string | null): CheckResult | undefined {
  if (name === null || !DEFAULT_CLUSTER_NAMES.includes(name)) return undefined;
  return warning(
    "default-cluster-name",
    `"${name}" is a default cluster name, and Prometheus cannot tell clusters with the same name apart. If another cluster has it too, relabel one in Prometheus, as in docs/runbooks/CorosyncConfigMismatch.md. Renaming the cluster would invalidate the certificates for a quorum device, and break GFS2.`,
  );
}

function checkSingleLink(config: StatusConfig): CheckResult | undefined {
  const nodes = config.discoveredNodes ?? config.nodes;
  if (nodes.length < 2 || nodes.some(({ addresses }) => addresses.length !== 1)) return undefined;
  return warning(
    "single-link",
    "There is only one link between the nodes, so its network is a single point of failure. Consider a second link on a separate network.",
  );
}

function checkEvenSplit({
  nodes,
  flags,
  qdevice,
  quorumVotes,
  unknownVotes = 0,
}: StatusQuorum): CheckResult | undefined {
  const votes = nodes.reduce((sum, node) => sum + (node.votes ?? 1), unknownVotes);
  const hasTieBreaker = qdevice !== null || flags.includes("two_node") || flags.includes("auto_tie_breaker");
  if (hasTieBreaker || votes % 2 === 1 || quorumVotes <= votes / 2) return undefined;
  const remedy = flagsExcludingQdevice.some((flag) => flags.includes(flag))
    ? "Set auto_tie_breaker."
    : "Add a quorum device, or set auto_tie_breaker, but never both: corosync does not start with both.";
  return warning(
    "even-split",
    `If the ${votes} votes split evenly, neither side has quorum. ${remedy} A reload does not activate auto_tie_breaker: it takes a restart of the whole cluster.`,
  );
}

function checkAuthentication({ totem }: StatusConfig, { nodes }: StatusQuorum): CheckResult | undefined {
  if (totem?.authenticated !== false || nodes.length < 2) return undefined;
  return warning(
    "no-authentication",
    "corosync's traffic is neither authenticated nor encrypted, so any host on the ring's network can read and forge it. To change that, set crypto_hash and crypto_cipher with the same authkey on all nodes, and restart the whole cluster. corosync 3 needs the transport knet for it.",
  );
}
