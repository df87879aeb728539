// Measures the effect of hostile clients on a running exporter. Only for loopback.
//   node --import tsx test/bench/http.ts [http://127.0.0.1:10064 [SCRAPES]]
import { fork } from "node:child_process";
import { once } from "node:events";
import { Agent, get, type IncomingMessage } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";

const [address = "http://127.0.0.1:10064", scrapes = "1000000", role] = process.argv.slice(2);
const { port, hostname } = new URL(address);
if (hostname !== "127.0.0.1") throw new Error("This is for 127.0.0.1 only");

if (role === "silent") {
  for (let count = 0; count < 700; count += 1) stayConnected();
} else {
  await measureBursts();
  await measureSilentClients();
  await measureMemory(Number(scrapes));
}

/** Sends nothing, and reconnects when the connection is closed. */
function stayConnected(): void {
  const socket = connect(Number(port), hostname);
  socket.on("error", () => undefined);
  socket.on("close", stayConnected);
}

async function measureBursts(): Promise<void> {
  for (const connections of [12, 300]) {
    const times: number[] = [];
    while (times.length < 10) times.push(await burst(connections));
    const worst = Math.round(Math.max(...times));
    report(`/-/healthy beside ${connections} connections with 60 KiB of requests each`, `${worst} ms at worst of 10`);
  }
}

/** The duration of /-/healthy after all connections have sent their requests. */
async function burst(connections: number): Promise<number> {
  const request = `GET / HTTP/1.1\r\nHost: ${hostname}\r\n\r\n`;
  const requests = request.repeat((60 * 1024) / request.length);
  const sockets = await Promise.all(
    Array.from({ length: connections }, async () => {
      const socket = connect(Number(port), hostname);
      socket.on("error", () => undefined).resume();
      await once(socket, "connect");
      return socket;
    }),
  );
  const start = performance.now();
  for (const socket of sockets) socket.write(requests);
  await scrape("/-/healthy");
  const time = performance.now() - start;
  for (const socket of sockets) socket.destroy();
  return time;
}

async function measureSilentClients(): Promise<void> {
  const clients = fork(process.argv[1] ?? "", [address, "0", "silent"]);
  await delay(3_000);
  let answered = 0;
  for (let count = 0; count < 20; count += 1) {
    answered += await scrape("/metrics").then(
      () => 1,
      () => 0,
    );
    await delay(250);
  }
  clients.kill();
  report("Scrapes beside 700 silent clients", `${answered} of 20 answered`);
}

async function measureMemory(total: number): Promise<void> {
  const agent = new Agent({ keepAlive: true });
  let done = 0;
  for (const end of [total / 10, total]) {
    const scrapeOn = async () => {
      while (done < end) {
        done += 1;
        await scrape("/metrics", agent);
      }
    };
    await Promise.all([scrapeOn(), scrapeOn(), scrapeOn(), scrapeOn()]);
    const metrics = await scrape("/metrics", agent);
    const valueOf = (name: string) => Number(new RegExp(`^${name}.* (.*)$`, "m").exec(metrics)?.[1]);
    const megabytes = valueOf("process_resident_memory_bytes") / 1e6;
    const files = valueOf("process_open_fds");
    report(`After ${end} scrapes`, `${megabytes.toFixed(1)} MB, ${files} files`);
  }
  agent.destroy();
}

/** Rejects unless the status is 200 within 10 s, the timeout of Prometheus. */
async function scrape(path: string, agent?: Agent): Promise<string> {
  const signal = AbortSignal.timeout(10_000);
  const request = get(`${address}${path}`, { agent: agent ?? false, signal });
  const [response] = (await once(request, "response")) as [IncomingMessage];
  const body = await text(response);
  if (response.statusCode === 200) return body;
  throw new Error(`HTTP status ${response.statusCode}`);
}

function report(what: string, figure: string): void {
  process.stdout.write(`${what}: ${figure}\n`);
}
