// Fetches the page every 2 seconds and replaces the sections that changed.
const RENEW_MS = 2000;
const stale = document.querySelector("#stale");
const footer = document.querySelector("footer");
let answered = new Date();
let timer = setTimeout(renew, RENEW_MS);

async function renew() {
  clearTimeout(timer);
  const asked = new Date();
  try {
    const response = await fetch("", { signal: AbortSignal.timeout(3000) });
    if (!response.ok) throw new Error(response.statusText);
    const text = await response.text();
    show(new DOMParser().parseFromString(text, "text/html"));
    answered = asked;
    stale.hidden = true;
  } catch {
    stale.textContent = `No answer since ${answered.toLocaleTimeString()}. Everything below is outdated.`;
    stale.hidden = false;
  }
  clearTimeout(timer);
  timer = setTimeout(renew, RENEW_MS);
}

function show(page) {
  // Another version of the exporter, with its own style and script.
  if (!footer.isEqualNode(page.querySelector("footer"))) location.reload();
  document.title = page.title;
  for (const section of page.querySelectorAll("main > [id]:not(#stale)")) {
    const shown = document.getElementById(section.id);
    if (shown.isEqualNode(section)) continue;
    shown.className = section.className;
    shown.replaceChildren(...section.childNodes);
  }
}

// Browsers throttle the timers of hidden pages.
document.addEventListener("visibilitychange", renew);
