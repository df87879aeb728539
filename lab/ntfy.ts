// A real ntfy server on the management network.
import type { Cluster } from "./cluster.ts";
import { createService, type Service } from "./service.ts";

interface StoredMessage {
  /** Unix time in seconds. */
  readonly time: number;
  readonly title: string;
  readonly message: string;
  /** From 1 to 5. */
  readonly priority: number;
}

interface Ntfy {
  readonly service: Service;
  /** Of its topic. */
  readonly url: string;
  /** Resolves when a subscriber gets a message of the highest priority. */
  readonly nextUrgent: () => Promise<void>;
  /** Oldest first. They survive a restart. */
  readonly messages: () => Promise<readonly StoredMessage[]>;
}

/** Debian 12 has no package of it. NTFY can name the program, such as conda-forge's build. */
export async function startNtfy({ hub, hubAddress }: Cluster): Promise<Ntfy> {
  const address = `${hubAddress}:2586`;
  const url = `http://${address}/lab`;
  const service = createService(
    hub,
    [
      process.env["NTFY"] ?? "ntfy",
      "serve",
      `--listen-http=${address}`,
      "--cache-file=/run/ntfy.db",
      "--visitor-request-limit-burst=100000",
    ],
    async () => (await fetch(`http://${address}/v1/health`)).ok,
  );
  await service.start();
  return {
    service,
    url,
    async nextUrgent() {
      const { body } = await fetch(`${url}/raw?priority=5`);
      // Empty lines keep the connection alive.
      for await (const text of body?.pipeThrough(new TextDecoderStream()) ?? []) if (text.trim() !== "") return;
      throw new Error("ntfy has ended the subscription");
    },
    async messages() {
      const text = await (await fetch(`${url}/json?poll=1`)).text();
      const lines = text.split("\n").filter(Boolean);
      return lines.map((line) => JSON.parse(line) as StoredMessage);
    },
  };
}
