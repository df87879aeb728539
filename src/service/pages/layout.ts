// The frame of all pages. Links are relative, so that they work behind a reverse proxy.
import { type Html, html } from "./html.ts";

export interface Layout {
  readonly title: string;
  /** The relative path from this page to the status page. */
  readonly root: "./" | "../";
  readonly head?: Html;
  readonly main: Html;
  readonly footer?: Html;
}

export function renderLayout({ title, root, head, main, footer }: Layout): string {
  return html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width" />
        <title>${title}</title>
        <link rel="stylesheet" href="${root}page.css" />
        ${head}
      </head>
      <body>
        <header>
          <nav>
            <a href="${root}">Status</a>
            <a href="${root}runbooks/">Runbooks</a>
            <a href="${root}docs/">Manual</a>
          </nav>
        </header>
        <main>${main}</main>
        <footer>${footer}</footer>
      </body>
    </html>`.text;
}
