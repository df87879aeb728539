// A webhook and heartbeat receiver that records its requests.
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { Notification } from "../../lab/monitoring.ts";

export interface Received {
  readonly receivedMs: number;
  readonly method: string | undefined;
  readonly path: string | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

export interface Recorder extends Disposable {
  /** Without a trailing slash. */
  readonly url: string;
  readonly requests: readonly Received[];
  readonly messages: () => readonly Notification[];
  /** Refuses connections until `start`. */
  readonly stop: () => void;
  readonly start: () => Promise<void>;
}

export async function startRecorder(
  host = "127.0.0.1",
  answer: RequestListener = (_request, response) => response.end(),
  wantedPort = 0,
): Promise<Recorder> {
  const requests: Received[] = [];
  const server = createServer((request, response) => {
    const { method, url: path, headers } = request;
    text(request).then(
      (body) => {
        requests.push({ receivedMs: Date.now(), method, path, headers, body });
        answer(request, response);
      },
      // The sender was killed.
      () => undefined,
    );
  });
  await once(server.listen(wantedPort, host), "listening");
  const { port } = server.address() as AddressInfo;
  const stop = () => server.close().closeAllConnections();
  return {
    url: `http://${host}:${port}`,
    requests,
    messages: () =>
      requests
        .filter(({ method }) => method === "POST")
        .map(({ body, receivedMs }) => ({ ...(JSON.parse(body) as Notification), receivedMs })),
    stop,
    async start() {
      await once(server.listen(port, host), "listening");
    },
    [Symbol.dispose]: stop,
  };
}
