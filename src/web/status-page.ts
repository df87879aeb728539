// GET /: the status page. page.js fetches it every 2 seconds and replaces the sections that changed. Without JavaScript
// the browser reloads it.
import { changeLines, type RecordedChange } from "../quorum/change.ts";
import { type Html, html } from "./html.ts";
import type {
  AlertmanagerStatus,
  StatusDocument,
  StatusLink,
  StatusNode,
  StatusQuorum,
} from "../api/status.ts";

const SHOWN_CHANGES = 12;

export function renderPage(
  status: StatusDocument,
  changes: readonly RecordedChange[],
  telemetryPath: string,
): string {
  const { quorum } = status;
  const { kind, symbol } = verdict(quorum);
  // "No quorum, 2 of 5 votes, 3 needed" becomes a headline and a line of details.
  const summary = status.summary.replace(/^./, (first) => first.toUpperCase());
  const [, headline = "", detail = ""] =
    /^(Quorate, but .*?|.*?)(?:[,:] (.*))?$/s.exec(summary) ?? [];
  const node = status.nodeName ?? "this node";
  const nameless = status.config ? "without a name" : "not known";
  return html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width" />
        <title>${symbol} ${headline} – ${node}</title>
        <link rel="stylesheet" href="page.css" />
        <script src="page.js" defer></script>
        <noscript><meta http-equiv="refresh" content="5" /></noscript>
      </head>
      <body>
        <main>
          <p id="stale" role="alert" hidden></p>
          <p id="who">
            Cluster <b>${status.clusterName ?? nameless}</b> as
            <b>${node}</b> sees it, ${time(status.time)}
          </p>
          <section id="verdict" class="${kind}" aria-live="polite">
            <h1><span aria-hidden="true">${symbol}</span> ${headline}</h1>
            <p>${detail}</p>
          </section>
          <section id="causes">${quorum && causes(quorum)}</section>
          <section id="nodes">${quorum && nodes(quorum, status)}</section>
          <section id="details">${details(status)}</section>
          <section id="events">${recentChanges(changes)}</section>
          <section id="alertmanagers">
            ${alertmanagers(status.alertmanagers)}
          </section>
          <section id="problems">${problems(status.problems)}</section>
        </main>
        <footer>
          <a href="${telemetryPath.slice(1)}">Metrics</a>
          <a href="api/v1/status">Status</a>
          <a href="api/v1/events">Events</a>
          <span>votequorum-exporter ${status.version}</span>
        </footer>
      </body>
    </html>`.text;
}

/** A symbol as well as a colour, for readers who cannot tell colours apart. */
function verdict(quorum: StatusQuorum | null) {
  if (quorum === null) return { kind: "unknown", symbol: "?" };
  if (!quorum.quorate || quorum.blockedSince !== null) {
    return { kind: "bad", symbol: "✕" };
  }
  return quorum.nodeFailuresTolerated === 0
    ? { kind: "warning", symbol: "!" }
    : { kind: "good", symbol: "✓" };
}

function causes({ missing, causes }: StatusQuorum): Html {
  return html`${
    missing.length > 0 && html`<h2>Missing: ${missing.join(", ")}</h2>`
  }
  ${causes.map((cause) => html`<p>${cause}</p>`)}`;
}

function nodes(
  quorum: StatusQuorum,
  { links, nodeName, config }: StatusDocument,
): Html {
  // Two nodes can have the same name.
  const ownId = config?.quorum["runtime.votequorum.this_node_id"];
  const isOwn = (node: StatusNode) =>
    ownId === undefined ? node.name === nodeName : node.nodeId === ownId;
  const linkNumbers = [...new Set(links.map(({ link }) => link))].sort();
  return html`<table>
    <thead>
      <tr>
        <th>Node</th>
        <th>State</th>
        <th>Votes</th>
        ${linkNumbers.map((number) => html`<th>Link ${number}</th>`)}
      </tr>
    </thead>
    <tbody>
      ${quorum.nodes.map((node) => {
        const own = links.filter(({ nodeId }) => nodeId === node.nodeId);
        return html`<tr>
          <th>${node.name}</th>
          <td>${stateText(node, isOwn(node))}</td>
          <td>${node.votes}</td>
          ${linkNumbers.map(
            (number) =>
              html`<td>
                ${linkText(own.find(({ link }) => link === number))}
              </td>`,
          )}
        </tr>`;
      })}
    </tbody>
  </table>`;
}

function stateText({ state }: StatusNode, isOwn: boolean): Html {
  if (state !== "member") return bad(state === "dead" ? "missing" : state);
  return html`✓ ${isOwn ? "this node" : "member"}`;
}

function linkText(link: StatusLink | undefined): Html {
  if (link === undefined) return html``;
  if (!link.connected) return bad("down");
  if (link.latencySeconds === null) return html`up`;
  return html`${(link.latencySeconds * 1000).toFixed(1)} ms`;
}

/** In red and with a symbol. */
function bad(text: string): Html {
  return html`<b class="bad">✕ ${text}</b>`;
}

function details({ quorum, counters }: StatusDocument): Html {
  const qdevice = quorum?.qdevice;
  const lastLoss = counters?.lastQuorumLoss;
  const values = {
    "Quorum device": qdevice?.voting
      ? html`✓ votes (${qdevice.votes})`
      : qdevice && bad("does not vote"),
    "Partition led by": quorum?.ringRepresentative,
    "Quorum lost": lastLoss
      ? html`${time(lastLoss)}, ${counters.quorumLost} in all`
      : counters && "never",
  };
  return html`<dl>
    ${Object.entries(values).map(([name, value]) =>
      value
        ? html`<dt>${name}</dt>
            <dd>${value}</dd>`
        : html``,
    )}
  </dl>`;
}

function recentChanges(changes: readonly RecordedChange[]): Html {
  const newest = changes.slice(-SHOWN_CHANGES).reverse();
  return table(
    "Events",
    newest.map((change) => [time(change.time), changeText(change)]),
  );
}

/** Nothing if there are no rows. */
function table(
  title: string,
  rows: readonly (readonly [Html | string, Html])[],
): Html {
  if (rows.length === 0) return html``;
  return html`<h2>${title}</h2>
    <table>
      <tbody>
        ${rows.map(
          ([first, second]) =>
            html`<tr>
              <td>${first}</td>
              <td>${second}</td>
            </tr>`,
        )}
      </tbody>
    </table>`;
}

/** In the words of the log. */
function changeText(change: RecordedChange): Html {
  const { level, message } = changeLines[change.kind];
  const details = [
    "nodeName" in change && change.nodeName,
    "link" in change && `link ${change.link}`,
    "from" in change && `${change.from}, now ${change.to}`,
    "call" in change && `${change.call}, ${change.code}`,
    "seconds" in change && `${change.seconds.toFixed(1)} s`,
    "wasStopped" in change && !change.wasStopped && "without a shutdown",
  ].filter(Boolean);
  const text = [message, details.join(", ")].filter(Boolean).join(": ");
  return level === "error" ? bad(text) : html`${text}`;
}

function alertmanagers(all: readonly AlertmanagerStatus[]): Html {
  if (all.length === 0) {
    return html`<p>No Alertmanager is configured (--alertmanager.url).</p>`;
  }
  return table(
    "Alertmanagers",
    all.map(({ url, error, pending, clockSkewSeconds: skew }) => [
      url,
      html`${error === null ? "✓" : bad(error)}
      ${pending > 0 && html`${pending} waiting`}
      ${skew !== null && html`its clock differs by ${Math.round(skew)} s`}`,
    ]),
  );
}

function problems(all: readonly string[]): Html {
  if (all.length === 0) return html``;
  return html`<h2>Problems of the exporter</h2>
    <ul>
      ${all.map((problem) => html`<li>${problem}</li>`)}
    </ul>`;
}

/** In the time zone of this host, like its logs. */
const timeFormat = new Intl.DateTimeFormat("en", {
  month: "short",
  day: "numeric",
  hour: "2-digit",
  minute: "2-digit",
  second: "2-digit",
  hourCycle: "h23",
});

function time(rfc3339: string): Html {
  const text = timeFormat.format(new Date(rfc3339));
  return html`<time datetime="${rfc3339}">${text}</time>`;
}
