// The status page in a real browser.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { after, afterEach, before, test } from "node:test";
import { type Browser, type BrowserContext, type BrowserContextOptions, chromium, type Page } from "playwright-core";
import type { StatusDocument } from "../../../src/api/status.ts";
import { serve } from "../../helpers/serve.ts";
import { noCorosync, partition, quorate } from "../../helpers/statuses.ts";
import { crowded, event, observing, returns, scene, vanishes } from "./scenes.ts";

let browser: Browser;
before(async () => {
  const executablePath = process.env["CHROMIUM"] ?? "/usr/bin/chromium";
  browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
});
afterEach(() => Promise.all(browser.contexts().map((each) => each.close())));
after(() => browser.close());

/** Errors in the console, such as violations of the Content-Security-Policy. */
const complaints: string[] = [];

const PHONE = { viewport: { width: 360, height: 700 } };

function widthOf(page: Page): Promise<number> {
  return page.evaluate("document.documentElement.scrollWidth");
}

async function open(port: number, options: BrowserContextOptions = {}, context?: BrowserContext): Promise<Page> {
  const page = await (context ?? (await browser.newContext(options))).newPage();
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("console", (message) => {
    if (message.type() === "error") complaints.push(message.text());
  });
  page.on("request", (request) => {
    const url = request.url();
    if (!url.startsWith(`http://127.0.0.1:${port}/`)) complaints.push(url);
  });
  await page.goto(`http://127.0.0.1:${port}/`);
  return page;
}

test("the page updates itself and keeps focus and scroll position", async (t) => {
  let status: StatusDocument = quorate;
  const { port } = await serve(t, {}, { status: () => status });
  const page = await open(port, { viewport: { width: 360, height: 300 } });
  await page.getByRole("heading", { name: "quorate" }).waitFor();
  await page.getByRole("link", { name: "Metrics" }).focus();
  assert.notEqual(await page.evaluate("scrollY"), 0);

  status = partition;
  await page.getByRole("heading", { name: "no quorum" }).waitFor();
  await page.getByText("Missing: pve3, pve4, pve5").waitFor();
  assert.match(await page.title(), /No quorum – pve1$/);
  assert.equal(await page.locator(":focus").textContent(), "Metrics");
  assert.notEqual(await page.evaluate("scrollY"), 0);
});

test("the page shows when the exporter does not answer, and when it answers again", async (t) => {
  const { port, server } = await serve(t);
  const page = await open(port);
  await server.close();
  await page.getByRole("alert").waitFor();
  assert.match(await page.getByRole("alert").innerText(), /^No answer since/);
  assert.match(await page.title(), /^\? No answer/);

  const listen = [{ kind: "tcp", host: "127.0.0.1", port }] as const;
  await serve(t, { listen }, { status: () => partition });
  await page.getByRole("heading", { name: "no quorum" }).waitFor();
  await page.getByRole("alert").waitFor({ state: "hidden" });
});

test("seven tabs all keep updating, although a browser allows only six connections per host", async (t) => {
  let status: StatusDocument = quorate;
  const { port } = await serve(t, {}, { status: () => status });
  const context = await browser.newContext();
  const pages: Page[] = [];
  while (pages.length < 7) pages.push(await open(port, {}, context));
  status = partition;
  for (const page of pages) {
    await page.getByRole("heading", { name: "no quorum" }).waitFor();
  }
});

test("the page works without JavaScript and is reloaded by the browser", async (t) => {
  let status: StatusDocument = partition;
  const { port } = await serve(t, {}, { status: () => status });
  const page = await open(port, { javaScriptEnabled: false });
  await page.getByText("Missing: pve3, pve4, pve5").waitFor();
  status = noCorosync;
  await page.getByRole("heading", { name: "corosync refuses the exporter" }).waitFor();
  await page.getByText("corosync refuses user ID").waitFor();
});

test("an update keeps the chosen range, an opened incident and selected text", async (t) => {
  const events = [observing(9000), ...vanishes(8000, 2), ...returns(7900, 2), ...vanishes(600, 3), ...returns(500, 3)];
  const shown = scene({ events });
  let status = shown.status();
  const { port } = await serve(t, {}, { ...shown, status: () => status });
  const page = await open(port);
  await page.getByRole("img", { name: "node2: nothing to report" }).waitFor();
  await page.getByRole("link", { name: "Day" }).click();
  const outage = page.getByRole("img", { name: /^node2: .*Missing 1×/ });
  await outage.waitFor();
  const older = page.locator("details").last();
  await older.locator("summary").click();
  await older.locator("dd").first().selectText();

  status = { ...status, time: observing(-600).time };
  await page.getByText("20 min ago").waitFor();
  assert.ok(await older.locator("dd").first().isVisible());
  assert.match(await page.evaluate("String(getSelection())"), /node2/);
  assert.ok(await outage.isVisible());
});

test("a quorum loss of one second is visible at the right position in the one-week timeline", async (t) => {
  const day = 86_400;
  const events = [observing(8 * day), event(day, { kind: "quorum-lost" }), event(day - 1, { kind: "quorum-gained" })];
  const { port } = await serve(t, {}, scene({ events }));
  const page = await open(port);
  await page.getByRole("link", { name: "Week" }).click();
  const quorum = page.getByRole("img", { name: "Quorum: No quorum 1×" });
  const bar = await quorum.boundingBox();
  const loss = await quorum.locator(".bad").boundingBox();
  assert.ok(bar && loss && loss.width >= 1);
  const daysIn = (7 * (loss.x + loss.width / 2 - bar.x)) / bar.width;
  assert.equal(daysIn.toFixed(1), "6.0");
});

test("times are in the browser's zone, also after an update, and UTC is one click away", async (t) => {
  // It is 02:12:05 UTC on 3 February, and Newfoundland is three and a half hours behind.
  const shown = scene({ events: [observing(4 * 3600), event(60, { kind: "quorum-lost" })] });
  let status = shown.status();
  const { port } = await serve(t, {}, { ...shown, status: () => status });
  const page = await open(port, { timezoneId: "America/St_Johns" });
  await page.locator("#who").getByText("2026-02-02 22:42:05 UTC-3:30").waitFor();
  // 12 min 5 s before the end of an hour.
  const tick = page.locator(".axis").getByText("22:30");
  assert.equal(await tick.getAttribute("x"), "79.9%");
  status = { ...status, time: observing(-1).time };
  await page.locator("#who").getByText("2026-02-02 22:42:06 UTC-3:30").waitFor();
  const days = () => page.locator("#events th:visible").allInnerTexts();
  assert.deepEqual(await days(), ["2026-02-02, UTC-3:30"]);
  const loss = page.locator("#events").getByText("22:41:05");
  assert.equal(await loss.getAttribute("title"), "2026-02-03 02:11:05 UTC");

  await page.getByRole("link", { name: "UTC" }).click();
  await page.getByRole("link", { name: "Local time" }).waitFor();
  await page.getByRole("link", { name: "Day" }).click();
  await page.waitForURL(/range=1d/);
  assert.deepEqual(await days(), ["2026-02-03, UTC", "2026-02-02, UTC"]);

  await page.goto(`http://127.0.0.1:${port}/events`);
  assert.deepEqual(await days(), ["2026-02-02, UTC-3:30"]);
});

test("HTML in node and cluster names is shown as text, also in the timeline, and the page still fits a phone", async (t) => {
  const name = `"></title></svg><img src=x onerror="document.title='broken'">`;
  const nameOf = (nodeId: number) => `${name}${nodeId}`;
  const events = [observing(900), ...vanishes(60, 2, nameOf(2))];
  const { port } = await serve(t, {}, scene({ nameOf, events, missing: [2], status: { clusterName: name } }));
  const page = await open(port, PHONE);
  await page.getByText(name, { exact: true }).waitFor();
  await page.getByRole("img", { name: nameOf(2) }).waitFor();
  for (const id of ["verdict", "timeline", "incidents", "nodes", "events"]) {
    assert.ok((await page.innerText(`#${id}`)).includes(nameOf(2)), id);
  }
  assert.ok((await page.title()).endsWith(nameOf(1)));
  assert.equal(await widthOf(page), PHONE.viewport.width);
  assert.equal(await page.locator("img").count(), 0);
});

test("32 nodes, older events and all runbooks fit a phone, without hiding a part of a command or table", async (t) => {
  const { port } = await serve(t, {}, crowded());
  const page = await open(port, PHONE);
  const runbooks = readdirSync("docs/runbooks").map((name) => `runbooks/${name.replace(/(README)?\.md$/, "")}`);
  const clipped = `[...document.querySelectorAll("table, pre:has(.language-sh)")]
    .filter((each) => each.scrollWidth > each.clientWidth).length`;
  for (const path of ["?range=1w", "events", ...runbooks]) {
    const response = await page.goto(`http://127.0.0.1:${port}/${path}`);
    assert.equal(response?.status(), 200, path);
    assert.equal(await widthOf(page), PHONE.viewport.width, path);
    assert.equal(await page.evaluate(clipped), 0, path);
  }
});

test("no page violated the Content-Security-Policy or loaded anything from outside", () => {
  assert.deepEqual(
    complaints.filter((text) => !/ERR_(CONNECTION|EMPTY)|favicon/.test(text)),
    [],
  );
});
