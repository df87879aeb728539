// Compares passwords in a worker thread, because each takes 0.1 s or more and would delay corosync's events.
// In JavaScript, because tsx does not compile worker threads.
import { createRequire } from "node:module";
import { parentPort, workerData } from "node:worker_threads";

// This code runs from memory, so it finds the library by the URL of bcrypt.ts.
const { compareSync } = createRequire(workerData)("bcryptjs");

parentPort.on("message", ({ password, hash }) => {
  parentPort.postMessage(compareSync(password, hash));
});
