// The status page in a real browser.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  type Page,
} from "playwright-core";
import type { StatusDocument } from "../../src/api/status.ts";
import { serve } from "../http/serve.ts";
import { noCorosync, partition, quorate } from "../api/statuses.ts";

let browser: Browser;
before(async () => {
  const executablePath = process.env["CHROMIUM"] ?? "/usr/bin/chromium";
  browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
});
after(() => browser.close());

/** Errors in the console, such as violations of the Content-Security-Policy. */
const complaints: string[] = [];

async function open(
  port: number,
  options: BrowserContextOptions = {},
  context?: BrowserContext,
): Promise<Page> {
  const page = await (context ?? (await browser.newContext(options))).newPage();
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("console", (message) => {
    if (message.type() === "error") complaints.push(message.text());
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

  const listen = [{ kind: "tcp", host: "127.0.0.1", port }] as const;
  await serve(t, { listen }, { status: () => partition });
  await page.getByRole("heading", { name: "no quorum" }).waitFor();
  await page.getByRole("alert").waitFor({ state: "hidden" });
});

test("more open pages than connections of a browser are all updated", async (t) => {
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
  await page.getByRole("heading", { name: "corosync refuses" }).waitFor();
});

test("the page fits a phone, and names are escaped", async (t) => {
  const name = `<img src=x onerror="document.title='broken'">`;
  const status = { ...partition, clusterName: name };
  const { port } = await serve(t, {}, { status: () => status });
  const page = await open(port, { viewport: { width: 360, height: 700 } });
  await page.getByText(name).waitFor();
  const width = await page.evaluate("document.documentElement.scrollWidth");
  assert.equal(width, 360);
  assert.equal(await page.locator("img").count(), 0);
});

test("no page violated the Content-Security-Policy", () => {
  assert.deepEqual(
    complaints.filter((text) => !/ERR_(CONNECTION|EMPTY)|favicon/.test(text)),
    [],
  );
});
