// Makes the pages of the lab available on localhost, where a browser or an SSH tunnel can reach them.
import { createServer, type IncomingMessage, request, type ServerResponse } from "node:http";
import { connect, type Server } from "node:net";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { errorText } from "../src/text.ts";
import { splice } from "./ports.ts";

type EditHtml = (html: string) => string;

/** Passes what `server` accepts on to the URL `target`. TLS passes through as it is, so its pages are not edited. */
export function forward(server: Server, target: string, edit: EditHtml): void {
  const { protocol, hostname, port } = new URL(target);
  if (protocol === "https:") {
    server.on("connection", (socket) => splice(socket, connect(Number(port), hostname)));
    return;
  }
  const proxy = createServer((incoming, response) => {
    relay(target, incoming, response, edit).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else response.writeHead(502).end(`This host of the demo is down: ${errorText(error)}\n`);
    });
  });
  server.on("connection", (socket) => proxy.emit("connection", socket));
}

async function relay(
  target: string,
  incoming: IncomingMessage,
  response: ServerResponse,
  edit: EditHtml,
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
  response.end(edit(await text(answer)));
}
