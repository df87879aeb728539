// Shows the times of a page in the browser's time zone, and offers UTC, which alerts and commands use. The exporter
// does not convert them, because Node.js would read its time zone data from a disk that may be stuck.
const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const TIME_IN_TEXT = /(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d) UTC(?![+-])/g;
const TIME_OF_DAY = /^\s*\d\d:\d\d:\d\d\s*$/;

const wantsUtc = new URLSearchParams(location.search).has("utc");

convertTimes(document);
addSwitch();

export function convertTimes(page) {
  const main = page.querySelector("main");
  if (wantsUtc) {
    for (const link of main.querySelectorAll('a[href^="?"], a[href^="events?"]'))
      link.setAttribute("href", link.getAttribute("href").replace("?", "?utc&"));
    return;
  }
  convertTexts(main);
  for (const time of main.querySelectorAll("time")) {
    if (TIME_OF_DAY.test(time.textContent)) time.textContent = local(Date.parse(time.dateTime)).clock;
  }
  convertDays(main);
  for (const axis of main.querySelectorAll(".axis")) convertAxis(axis);
}

function addSwitch() {
  const url = new URL(location.href);
  if (wantsUtc) url.searchParams.delete("utc");
  else url.searchParams.set("utc", "");
  const link = document.createElement("a");
  link.href = url.href;
  link.id = "zone";
  link.textContent = wantsUtc ? "Local time" : "UTC";
  document.querySelector("header nav").append(link);
}

function convertTexts(main) {
  const texts = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const text = texts.currentNode;
    text.data = text.data.replace(TIME_IN_TEXT, (written, utcDay, utcClock) => {
      const ms = Date.parse(`${utcDay}T${utcClock}Z`);
      if (Number.isNaN(ms)) return written;
      const { day, clock, zone } = local(ms);
      return `${day} ${clock} ${zone}`;
    });
  }
}

/** Converts the date headings of the event table to local time, and shows only the first heading of each day. */
function convertDays(main) {
  let previous;
  for (const row of main.querySelectorAll("tr.day")) {
    const { dateTime } = row.nextElementSibling.querySelector("time");
    const { day, zone } = local(Date.parse(dateTime));
    const heading = `${day}, ${zone}`;
    row.cells[0].textContent = heading;
    row.hidden = heading === previous;
    previous = heading;
  }
}

/** Moves the axis ticks to round local times. All ticks use the current UTC offset, which the axis label shows. */
function convertAxis(axis) {
  const [endMs, lengthMs, tickMs] = ["endMs", "lengthMs", "tickMs"].map((name) => Number(axis.dataset[name]));
  const { offsetMs, zone } = local(endMs);
  axis.previousElementSibling.textContent = zone;
  const localEndMs = endMs + offsetMs;
  for (const [index, text] of axis.querySelectorAll("text").entries()) {
    const agoMs = (localEndMs % tickMs) + index * tickMs;
    const tick = new Date(localEndMs - agoMs);
    const x = `${(100 - (100 * agoMs) / lengthMs).toFixed(1)}%`;
    text.textContent = tickMs < DAY_MS ? tick.toISOString().slice(11, 16) : tick.toUTCString().slice(0, 3);
    text.setAttribute("x", x);
    for (const end of ["x1", "x2"]) text.previousElementSibling.setAttribute(end, x);
  }
}

function local(ms) {
  const offsetMinutes = -new Date(ms).getTimezoneOffset();
  const offsetMs = offsetMinutes * MINUTE_MS;
  const [day, clock] = new Date(ms + offsetMs).toISOString().split(/[T.]/);
  return { day, clock, offsetMs, zone: zoneName(offsetMinutes) };
}

/** "UTC", "UTC-8" or "UTC+5:30" */
function zoneName(offsetMinutes) {
  if (offsetMinutes === 0) return "UTC";
  const hours = Math.floor(Math.abs(offsetMinutes) / 60);
  const minutes = Math.abs(offsetMinutes) % 60;
  return `UTC${offsetMinutes > 0 ? "+" : "-"}${hours}${minutes > 0 ? `:${minutes}` : ""}`;
}
