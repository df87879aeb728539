// The commands under "Retire a node or a cluster" in docs/operate/cluster-setup.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./pages.ts";

type NodeStep = "endAlerts" | "checkEnded";
type ClusterStep = "silenceCluster" | "endClusterAlerts" | "checkNoPageLeft";
type NameStep = "silenceName" | "expireSilences";

export function retirementCommands(): Readonly<Record<NodeStep | ClusterStep | NameStep, string>> {
  const page = readFileSync(join(ROOT, "docs/operate/cluster-setup.md"), "utf8");
  const [section = ""] = /^## Retire a node.*?^## /ms.exec(page) ?? [];
  const blocks = [...section.matchAll(/```sh\n(.*?)```/gs)].map(([, block]) => block);
  const next = () => blocks.shift() ?? assert.fail("the section has too few commands");
  return {
    endAlerts: next(),
    checkEnded: next(),
    silenceCluster: next(),
    endClusterAlerts: next(),
    checkNoPageLeft: next(),
    silenceName: next(),
    expireSilences: next(),
  };
}
