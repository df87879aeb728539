// Plays the exporters of many nodes for page.ts. Each answers as the measured exporter does, and asks
// each question back, so that the load in both directions is that of a cluster with the measured version on all nodes.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { createServer, get } from "node:https";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { createSecureContext } from "node:tls";
import type { KeyPair } from "../../lab/certificates.ts";

/** The file that the first argument names has this as JSON. */
export interface MockPeers extends KeyPair {
  readonly ca: string;
  /** Of the measured exporter. */
  readonly url: string;
  /** USER:PASSWORD */
  readonly auth: string;
}

const QUESTIONS = ["/api/v1/status", "/api/v1/status?view=messages"];

const { cert, key, ca, url, auth } = JSON.parse(readFileSync(process.argv[2] ?? "", "utf8")) as MockPeers;
const options = { agent: false, auth, secureContext: createSecureContext({ ca }) };

async function ask(path: string): Promise<string> {
  const request = get(url + path, options);
  const [response] = (await once(request, "response")) as [IncomingMessage];
  return text(response);
}

/** An exporter connects to all addresses of a node, and closes the connections that it did not need. */
function connectWithoutAsking(): void {
  const { hostname, port } = new URL(url);
  const socket = connect(Number(port), hostname, () => socket.resetAndDestroy()).on("error", () => undefined);
}

const answers = new Map<string, object>();
for (const path of QUESTIONS) answers.set(path, JSON.parse(await ask(path)) as object);

createServer({ cert, key }, ({ url: path = "", socket }, response) => {
  // The last byte of a node's addresses is its ID.
  const nodeId = Number(socket.localAddress?.split(".").at(-1));
  const nodeName = `node${nodeId}`;
  response.end(JSON.stringify({ ...answers.get(path), nodeId, nodeName }));
  ask(path).catch(() => undefined);
})
  .on("tlsClientError", connectWithoutAsking)
  .listen(10064);
