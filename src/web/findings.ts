// What this node has noticed, worst first, each with its runbook.
import type { StatusDocument } from "../api/status.ts";
import type { FindingCode } from "../health/explain.ts";
import { type Finding, severities, type Severity } from "../health/finding.ts";
import { type Html, html } from "./html.ts";
import { marked } from "./tone.ts";

/** null if the finding says all that there is to say, or the headline links to the runbook. */
export const runbookOfFinding: Readonly<Record<string, string | null>> = {
  "no-consensus": "CorosyncMembershipStuck",
  "membership-stuck": null,
  "quorum-pending": null,
  "node-unlisted": "CorosyncConfigMismatch",
  "reload-refused": "CorosyncReloadFailed",
  "bound-to-loopback": null,
  "never-joined": "CorosyncNodeLost",
  "expected-votes-overridden": null,
  "two-node-misused": "CorosyncSplitBrain",
  "quorum-raised": "CorosyncConfigMismatch",
  "corosync-paused": "CorosyncNotScheduled",
  "waiting-for-all": "CorosyncClusterDown",
  "qdevice-not-running": "CorosyncQdeviceNotVoting",
  "qdevice-not-voting": "CorosyncQdeviceNotVoting",
  "qdevice-needed": null,
  "node-missing": null,
  "token-lost": "CorosyncTokenLate",
  "token-overdue": "CorosyncTokenLate",
  "member-unreachable": "CorosyncLinkDown",
  "token-late": "CorosyncTokenLate",
  "link-loss": "CorosyncLinkDegraded",
  "link-slow": "CorosyncLinkDegraded",
  retransmits: "CorosyncRetransmitting",
  "mtu-differs": "CorosyncLinkDegraded",
  "ring-faulty": "CorosyncRingFaulty",
} satisfies Record<FindingCode, string | null>;

const labels: Readonly<Record<Severity, Html>> = {
  critical: marked("bad", "Critical"),
  warning: marked("warning", "Warning"),
  info: html`<span class="quiet">Note</span>`,
};

export function renderFindings({
  findings = [],
  problems,
}: StatusDocument): Html {
  const worstFirst = severities.flatMap((severity) =>
    findings.filter((finding) => finding.severity === severity),
  );
  const items = [
    ...worstFirst.map(renderFinding),
    ...problems.map(renderProblem),
  ];
  if (items.length === 0) return html``;
  return html`<h2>Findings</h2>
    <ul class="rows">
      ${items}
    </ul>`;
}

function renderFinding({ code, severity, message, nextSteps }: Finding): Html {
  const runbook = runbookOfFinding[code];
  return html`<li>
    ${labels[severity]}
    <p>
      ${message}
      <span class="quiet">${nextSteps.join(" ")}</span>
      ${runbook && html`<a href="runbooks/${runbook}">Runbook</a>`}
    </p>
  </li>`;
}

function renderProblem(problem: string): Html {
  return html`<li>
    ${marked("warning", "Exporter")}
    <p>${problem} <a href="docs/troubleshooting">Troubleshooting</a></p>
  </li>`;
}
