// Tells which optional code this process has loaded.
import { Session } from "node:inspector";

const OPTIONAL_FOLDERS = ["alerting/delivery", "net", "peers", "service/pages", "why"];

/** Those of `OPTIONAL_FOLDERS` of which V8 has any script. */
export function loadedFolders(): readonly string[] {
  const urls: string[] = [];
  const session = new Session();
  session.connect();
  session.on("Debugger.scriptParsed", ({ params }) => urls.push(params.url));
  session.post("Debugger.enable");
  session.disconnect();
  return OPTIONAL_FOLDERS.filter((folder) =>
    urls.some((url) => url.includes(`/src/${folder}/`) && !url.includes("node_modules")),
  );
}
