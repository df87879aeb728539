// Fetches the page every 2 seconds and updates only what changed, so that focus, selected text and open incidents stay.
import { convertTimes } from "./zone.js";

const REFRESH_MS = 2000;
const TIMEOUT_MS = 3000;
let timer = setTimeout(refresh, REFRESH_MS);
let isFetching = false;

// Refresh when the tab becomes visible, because browsers throttle the timers of hidden tabs.
document.addEventListener("visibilitychange", refresh);

async function refresh() {
  if (isFetching) return;
  isFetching = true;
  clearTimeout(timer);
  try {
    const response = await fetch(location.origin + location.pathname + location.search, {
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    if (!response.ok) throw new Error(response.statusText);
    show(new DOMParser().parseFromString(await response.text(), "text/html"));
  } catch {
    showOutdated();
  }
  isFetching = false;
  timer = setTimeout(refresh, REFRESH_MS);
}

function show(page) {
  // The footer has the exporter's version. If it changed, reload to get the matching styles and script.
  if (!document.querySelector("footer").isEqualNode(page.querySelector("footer"))) location.reload();
  convertTimes(page);
  document.title = page.title;
  update(document.querySelector("main"), page.querySelector("main"));
}

function showOutdated() {
  const banner = document.querySelector("#stale");
  if (!banner.hidden) return;
  const since = document.querySelector("#who time").textContent;
  banner.textContent = `No answer since ${since}. Everything below is outdated: try the page of another node.`;
  banner.hidden = false;
  document.title = `? No answer – ${location.hostname}`;
}

function update(shown, next) {
  if (shown.isEqualNode(next)) return;
  const isSameElement = shown instanceof Element && shown.nodeName === next.nodeName && shown.id === next.id;
  if (!isSameElement) {
    shown.replaceWith(next);
    return;
  }
  // Keep each <details> element open or closed as the user left it.
  if (shown instanceof HTMLDetailsElement) next.open = shown.open;
  for (const name of shown.getAttributeNames()) {
    if (!next.hasAttribute(name)) shown.removeAttribute(name);
  }
  for (const { name, value } of next.attributes) shown.setAttribute(name, value);

  const children = [...next.childNodes];
  while (shown.childNodes.length > children.length) shown.lastChild.remove();
  for (const [index, child] of children.entries()) {
    if (index < shown.childNodes.length) update(shown.childNodes[index], child);
    else shown.append(child);
  }
}
