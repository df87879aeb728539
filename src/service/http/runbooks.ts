// GET /runbooks/NAME and /docs/NAME: the manual, for hosts without the internet. scripts/docs.ts renders it. Also styles
// and script of all pages.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Express } from "express";

/** The build writes this file. The path works from both src/ and dist/. */
const DOCS_JSON_PATH = "../../../dist/docs.json";
/** `require` caches the pages, so that all servers of this process share one copy. */
const requireJson = createRequire(import.meta.url);

/** Redirects for manual pages that older exporters link to: each maps to the page that has its content. */
const pageRedirects: Readonly<Record<string, string>> = {
  "early-warnings": "alerts",
  grafana: "prometheus",
  lab: "testing",
  "notification-services": "notifications",
  "status-page": "troubleshooting",
  "system-log": "why",
  upgrading: "install",
  webhooks: "notifications",
  "why-internals": "architecture",
};

export function addDocsAndAssetRoutes(app: Express): void {
  // Keep these files in memory, because a request must not wait for a stuck disk.
  for (const name of ["page.css", "page.js", "zone.js", "docs.css"]) {
    const text = readFileSync(new URL(`../pages/${name}`, import.meta.url), "utf8");
    app.get(`/${name}`, (_request, response) => {
      response.type(name).send(text);
    });
  }
  const pages = requireJson(DOCS_JSON_PATH) as Readonly<Record<string, string>>;
  // Redirect to the path with a trailing slash, which the page's relative links need.
  app.get(["/docs", "/runbooks"], (request, response) => {
    response.redirect(`${request.path.slice(1)}/`);
  });
  // Pages are also served under their paths in the repository, so that a `runbook_url` works with only its host replaced.
  app.get(/^\/docs\/(\w+\/)?([\w-]+)\.md$/, (request, response) => {
    const { 0: folder, 1: name = "" } = request.params;
    const page = name === "README" ? "" : name;
    const route = `${folder === "runbooks/" ? folder : "docs/"}${page}`;
    response.redirect(folder === undefined ? `./${page}` : `../../${route}`);
  });
  for (const [name, successor] of Object.entries(pageRedirects)) {
    app.get(`/docs/${name}`, (_request, response) => {
      response.redirect(`./${successor}`);
    });
  }
  for (const [path, page] of Object.entries(pages)) {
    app.get(path, (_request, response) => {
      response.send(page);
    });
  }
}
