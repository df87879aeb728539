// What may keep an exporter from paging. These findings also hold while corosync does not answer.
import { dateText, durationText } from "../../text.ts";
import type { Finding } from "./finding.ts";
import { type FindingCode, toFindings } from "./table.ts";

type Findings = readonly Finding<FindingCode>[];

/**
 * Warn about a certificate this long before it expires. The alert VotequorumCertificateExpiring uses the same threshold,
 * and also the one below.
 */
const CERT_EXPIRY_WARNING_MS = 14 * 86_400_000;
/**
 * Tools renew a certificate when a third of its lifetime is left. Warning at a quarter keeps short-lived certificates
 * from raising false alarms.
 */
const CERT_WARNING_LIFETIME_SHARE = 1 / 4;

export interface Certificate {
  /** For example "server certificate", or "client certificate for https://am1:9093". */
  readonly name: string;
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
}

export interface FailedPart {
  readonly name: string;
  readonly isNeededToPage: boolean;
}

interface ReceiverLastResult {
  readonly kind: string;
  readonly name: string;
  readonly error: string | null;
}

/** @param problems whole sentences, each with its advice */
export function configFindings(problems: readonly string[]): Findings {
  return toFindings(problems.map((message) => ({ code: "config-invalid", message, nextSteps: [] })));
}

export function missingAddressFindings(problems: readonly string[]): Findings {
  return toFindings(
    problems.map((problem) => ({
      code: "listen-address-missing",
      message: `${problem}.`,
      nextSteps: ["Bring that address up, or correct --web.listen-address. The exporter keeps trying."],
    })),
  );
}

/** The error itself is left to the log, because the status may be readable without a login. */
export function failedPartFindings({ name, isNeededToPage }: FailedPart): Findings {
  return toFindings([
    {
      code: isNeededToPage ? "alerting-failed" : "part-failed",
      message: `The exporter had an internal error in its part "${name}". The other parts go on${isNeededToPage ? ", but this node may page nobody" : ""}.`,
      nextSteps: ["Report the error in the exporter's log as a bug, and restart the exporter if it lasts."],
    },
  ]);
}

/** @param formerName the name of the cluster that this node was in, or "" if that had none */
export function defaultClusterFindings(formerName: string): Findings {
  const former = formerName === "" ? "without a name" : `named "${formerName}"`;
  return toFindings([
    {
      code: "default-cluster",
      ...(formerName !== "" && { subject: formerName }),
      message: `This node was in another cluster, ${former}, but corosync last started with Debian's default corosync.conf, as a cluster of its own. So this node raises no alerts and sends no heartbeat, and its quorum says nothing about the real cluster.`,
      nextSteps: ['If that cluster has other nodes, run "votequorum-exporter status --cluster" on one of them.'],
    },
  ]);
}

export function receiverFindings(receivers: readonly ReceiverLastResult[]): Findings {
  return toFindings(
    receivers
      .flatMap(({ kind, name, error }) => (error === null ? [] : { kind, name, error }))
      .map(({ kind, name, error }) => ({
        code: "receiver-failing",
        message: `The last attempt to reach ${name} (${kind}) failed: ${error}.`,
        nextSteps: ['After the repair, run "votequorum-exporter test-alert" on that node.'],
      })),
  );
}

export function isDueForRenewal({ notBeforeMs, notAfterMs }: Certificate, realtimeMs: number): boolean {
  const lifetimeMs = notAfterMs - notBeforeMs;
  return notAfterMs - realtimeMs < Math.min(CERT_EXPIRY_WARNING_MS, lifetimeMs * CERT_WARNING_LIFETIME_SHARE);
}

export function certificateFindings(certificates: readonly Certificate[], realtimeMs: number): Findings {
  return toFindings(
    certificates
      .filter((certificate) => isDueForRenewal(certificate, realtimeMs))
      .map(({ name, notAfterMs }) => ({
        code: "certificate-expiring",
        message: `The ${name} ${notAfterMs < realtimeMs ? "expired" : "expires"} at ${dateText(notAfterMs)} UTC.`,
        nextSteps: ["Renew it, because no connection that depends on it works after that."],
      })),
  );
}

export function silentExporterFindings(nodeName: string, forMs: number, reason: string): Findings {
  return toFindings([
    {
      code: "exporter-silent",
      subject: nodeName,
      message: `${nodeName} is a member, but its exporter has not reported for ${durationText(forMs)}: ${reason}. If that node loses quorum, it may page nobody.`,
      nextSteps: [`Run "votequorum-exporter doctor" on ${nodeName}.`],
    },
  ]);
}
