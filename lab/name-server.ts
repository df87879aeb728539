// A name server for the nodes, which can die as a guest of the cluster would.
import { createSocket } from "node:dgram";
import { once } from "node:events";
import type { Cluster } from "./cluster.ts";

interface NameServer extends Disposable {
  /** The IPv4 address of each name. No other name exists. */
  readonly records: Map<string, string>;
  /** While it is silent, it drops all queries. */
  readonly setSilent: (isSilent: boolean) => void;
}

const HEADER_BYTES = 12;
const TYPE_A = 1;
const NO_SUCH_NAME = 3;

/** Becomes the only name server of all nodes. */
export async function startNameServer({ nodes, hostAddress }: Cluster): Promise<NameServer> {
  const records = new Map<string, string>();
  let isSilent = false;
  const socket = createSocket({ type: "udp4", reuseAddr: true });
  socket.on("message", (query, { port, address }) => {
    if (!isSilent) socket.send(responseTo(query, records), port, address);
  });
  await once(socket.bind(53, hostAddress), "listening");
  for (const node of nodes) {
    // Either can be a symbolic link to a file that the node shares with this host.
    await node.run("rm -f /etc/resolv.conf /etc/nsswitch.conf");
    await node.writeFile("/etc/resolv.conf", `nameserver ${hostAddress}\n`);
    await node.writeFile("/etc/nsswitch.conf", "hosts: files dns\n");
  }
  return {
    records,
    setSilent(wanted) {
      isSilent = wanted;
    },
    [Symbol.dispose]: () => void socket.close(),
  };
}

/** RFC 1035 describes the format in section 4.1. */
function responseTo(query: Buffer, records: ReadonlyMap<string, string>): Buffer {
  const labels: string[] = [];
  let offset = HEADER_BYTES;
  while (query.readUInt8(offset) > 0) {
    const end = offset + 1 + query.readUInt8(offset);
    labels.push(query.toString("latin1", offset + 1, end));
    offset = end;
  }
  const address = records.get(labels.join(".").toLowerCase());
  const isForIPv4 = query.readUInt16BE(offset + 1) === TYPE_A;
  const answers = address !== undefined && isForIPv4 ? [recordOf(address)] : [];
  const id = query.subarray(0, 2);
  const flags = [0x81, 0x80 | (address === undefined ? NO_SUCH_NAME : 0)];
  const counts = [0, 1, 0, answers.length, 0, 0, 0, 0];
  const question = query.subarray(HEADER_BYTES, offset + 5);
  return Buffer.from([...id, ...flags, ...counts, ...question, ...answers.flat()]);
}

function recordOf(address: string): readonly number[] {
  const nameOfQuestion = [0xc0, HEADER_BYTES];
  const typeAndClass = [0, TYPE_A, 0, 1];
  const ttl = [0, 0, 0, 0];
  const data = address.split(".").map(Number);
  return [...nameOfQuestion, ...typeAndClass, ...ttl, 0, data.length, ...data];
}
