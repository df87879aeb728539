// Makes the pages of the lab available on localhost, where a browser or an SSH tunnel can reach them.
import { once } from "node:events";
import {
  createServer,
  type IncomingMessage,
  request,
  type ServerResponse,
} from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { errorText } from "../src/text.ts";

/** What to replace in HTML: URLs that only work inside the lab, and their forwarded URLs. */
export type Links = ReadonlyMap<string, string>;

/** Resolves with the URL on localhost. If the preferred port is taken, any other is used. */
export async function forward(
  target: string,
  preferredPort: number,
  links: Links = new Map(),
): Promise<string> {
  const server = createServer((incoming, response) => {
    relay(target, incoming, response, links).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else
        response
          .writeHead(502)
          .end(`This host of the demo is down: ${errorText(error)}\n`);
    });
  });
  const listen = (port: number) =>
    once(server.listen(port, "localhost"), "listening");
  await listen(preferredPort).catch(() => listen(0));
  // It serves for as long as the cluster keeps this process alive.
  server.unref();
  return `http://localhost:${(server.address() as AddressInfo).port}`;
}

async function relay(
  target: string,
  incoming: IncomingMessage,
  response: ServerResponse,
  links: Links,
): Promise<void> {
  const outgoing = request(target, {
    method: incoming.method,
    path: incoming.url,
    headers: { ...incoming.headers, "accept-encoding": "identity" },
    agent: false,
  });
  response.on("close", () => outgoing.destroy());
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    incoming.pipe(outgoing).on("response", resolve).on("error", reject);
  });
  const headers = { ...answer.headers };
  delete headers["content-length"];
  response.writeHead(Number(answer.statusCode), headers).flushHeaders();
  if (headers["content-type"]?.startsWith("text/html") !== true) {
    await pipeline(answer, response);
    return;
  }
  let html = await text(answer);
  for (const [inside, outside] of links)
    html = html.replaceAll(`href="${inside}`, `href="${outside}`);
  response.end(html);
}
