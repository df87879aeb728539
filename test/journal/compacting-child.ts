// Compacts a journal, and kills itself just before the given operation on a file.
import { open } from "node:fs/promises";
import { readJournalFile, replaceJournal } from "../../src/journal/file.ts";

type Operations = Record<"appendFile" | "sync", (...args: unknown[]) => unknown>;

const [path = "", fatalStep = ""] = process.argv.slice(2);
const { events } = await readJournalFile(path, () => true);
const fileHandle = Object.getPrototypeOf(await open(path)) as Operations;
let step = 0;
for (const name of ["appendFile", "sync"] as const) {
  const operation = fileHandle[name];
  fileHandle[name] = function (...args) {
    step += 1;
    if (step === Number(fatalStep)) process.kill(process.pid, "SIGKILL");
    return operation.apply(this, args);
  };
}
await replaceJournal(path, { events, saved: "new" }, () => true);
