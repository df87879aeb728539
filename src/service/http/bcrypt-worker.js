// Compares passwords in a worker thread, because each takes 0.1 s or more and would delay corosync's events.
// In JavaScript, because tsx does not compile worker threads.
import { parentPort } from "node:worker_threads";
import { compareSync } from "bcryptjs";

parentPort.on("message", ({ password, hash }) => {
  parentPort.postMessage(compareSync(password, hash));
});
