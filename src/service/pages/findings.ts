// The status page's list of findings, worst first, each with a link to its runbook.
import { problemsNotInFindings } from "../../api/health.ts";
import { runbookFor } from "../../api/runbooks.ts";
import type { StatusDocument } from "../../api/status.ts";
import { hasCode, severityOf } from "../../state/health/table.ts";
import type { Finding, Severity } from "../../state/health/finding.ts";
import { type Html, html } from "./html.ts";
import { withToneSymbol } from "./tone.ts";
import { runbookPath } from "./verdict.ts";

const severityLabels: Readonly<Record<Severity, Html>> = {
  critical: withToneSymbol("bad", "Critical"),
  warning: withToneSymbol("warning", "Warning"),
  info: html`<span class="quiet">Note</span>`,
};

/** @param shown messages that stand elsewhere on the page */
export function renderFindings(status: StatusDocument, shown: readonly string[] = []): Html {
  const findings = status.findings.filter(({ message }) => !shown.includes(message));
  const items = [...findings.map(renderFinding), ...problemsNotInFindings(status).map(renderProblem)];
  if (items.length === 0) return html``;
  return html`<h2>Findings</h2>
    <ul class="rows">
      ${items}
    </ul>`;
}

function renderFinding(finding: Finding): Html {
  const { code, message, nextSteps } = finding;
  // The runbook of a receiver depends on its kind, so the list of receivers has that link.
  const runbook = hasCode(finding, "receiver-failing") ? undefined : runbookFor([], [code]);
  return html`<li>
    ${severityLabels[severityOf(finding)]}
    <p>
      ${message}
      <span class="quiet">${nextSteps.join(" ")}</span>
      ${runbook && html`<a href="${runbookPath(runbook)}">Runbook</a>`}
    </p>
  </li>`;
}

function renderProblem(problem: string): Html {
  return html`<li>
    ${withToneSymbol("warning", "Exporter")}
    <p>${problem} <a href="docs/troubleshooting">Troubleshooting</a></p>
  </li>`;
}
