// Prints notifications as a phone would show them. To the exporters it is a Gotify server.
import { once } from "node:events";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import * as v from "valibot";
import { box } from "./box.ts";
import { portOf } from "./ports.ts";
import { say } from "./prompt.ts";

const Message = v.object({ title: v.string(), message: v.string(), priority: v.number() });

/** Resolves with the flag that makes an exporter notify it. */
export async function startPhone(host: string): Promise<string> {
  const server = createServer((request, response) => {
    json(request)
      .then((body) => {
        say(screen(v.parse(Message, body)));
        response.end("{}");
      })
      .catch(() => response.writeHead(400).end());
  });
  await once(server.listen(0, host).unref(), "listening");
  return `--notify.url=gotify+http://${host}:${portOf(server)}/?token=demo`;
}

function screen({ title, message, priority }: v.InferOutput<typeof Message>): string {
  return box("Phone", urgency(priority), [title, message]);
}

/** The ranges of Gotify's app. */
function urgency(priority: number): string {
  if (priority >= 8) return "urgent";
  return priority >= 4 ? "normal" : "quiet";
}
