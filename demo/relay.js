// relay.js HOST PORT TO_HOST TO_PORT: passes TCP connections on, and prints a line when it listens.
import { connect, createServer } from "node:net";
import { argv, stdout } from "node:process";
import { pipeline } from "node:stream";

const [host, port, toHost, toPort] = argv.slice(2);
createServer((socket) => {
  pipeline(socket, connect(Number(toPort), toHost), socket, () => undefined);
}).listen(Number(port), host, () => stdout.write("listening\n"));
