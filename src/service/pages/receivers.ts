// The status page's list of receivers, with the delivery state of each.
import type { ReceiverStatus, StatusDocument } from "../../api/status.ts";
import { type Html, html } from "./html.ts";
import { withToneSymbol } from "./tone.ts";

export function renderReceivers({ receivers, alertmanagers }: StatusDocument): Html {
  if (receivers.length === 0) {
    return html`<h2>Notifications</h2>
      <p>
        This node notifies nobody by itself. Set up
        <a href="docs/notifications">notifications</a>, a <a href="docs/notifications#webhooks">webhook</a> or an
        <a href="docs/alertmanager">Alertmanager</a>.
      </p>`;
  }
  const items = receivers.map((receiver) => {
    const alertmanager = alertmanagers.find(({ url }) => url === receiver.name);
    const skew = alertmanager?.clockSkewSeconds ?? null;
    return html`<li>
      <p><span class="kind">${receiver.kind}</span> ${receiver.name}</p>
      <p>${renderHealth(receiver)}</p>
      ${skew !== null && withToneSymbol("warning", `Its clock differs by ${Math.round(skew)} s`)}
    </li>`;
  });
  return html`<h2>Notifications</h2>
    <ul class="rows">
      ${items}
    </ul>`;
}

function renderHealth({ kind, error, warning, pending, sent }: ReceiverStatus): Html {
  if (error !== null) {
    const runbook = kind === "alertmanager" ? "VotequorumAlertsNotDelivered" : "VotequorumWebhookFailing";
    return html`${withToneSymbol("bad", error)} ${pending > 0 && `(${pending} waiting)`}
      <a href="runbooks/${runbook}">Runbook</a>`;
  }
  if (pending > 0) return withToneSymbol("warning", `${pending} waiting`);
  if (warning !== undefined) return withToneSymbol("warning", warning);
  // Until something has been delivered, there is no proof that the receiver works.
  if (sent === 0) return html`<span class="quiet">Nothing sent yet. Check it with <code>test-alert</code>.</span>`;
  return withToneSymbol("good", `${sent} sent`);
}
