import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { folderOf } from "../../helpers/folder.ts";
import { serve } from "../../helpers/serve.ts";

for (const rules of ["minimal", "full"]) {
  test(`after the manual's command, each link to a runbook in the ${rules} rules and the dashboards opens on an exporter`, async (t) => {
    const { port } = await serve(t);
    const checkout = folderOf(t);
    for (const name of ["alerts", "dashboards"]) cpSync(name, join(checkout, name), { recursive: true });
    const copies = join(checkout, "build/monitoring");
    const manual = readFileSync("docs/alerting/prometheus.md", "utf8");
    const [, command = ""] = /## Point the links.*?```sh\n(.*?)```/s.exec(manual) ?? [];
    const chosen = rules === "full" ? command.replace(/^cp alerts\/minimal.*/m, "") : command;
    // The second run shows that the host can be changed again.
    for (const host of ["monitor1:10064", `127.0.0.1:${port}`]) {
      execFileSync("sh", ["-ec", chosen.replace("monitor1:10064", host)], {
        cwd: checkout,
      });
    }

    for (const name of [
      "votequorum.rules.yml",
      "qnetd.rules.yml",
      "votequorum-cluster.json",
      "votequorum-fleet.json",
    ]) {
      const links = readFileSync(join(copies, name), "utf8").match(/https?:\/\/[^\s"]+/g) ?? assert.fail(name);
      for (const link of links) {
        assert.equal(new URL(link).host, `127.0.0.1:${port}`);
        // Grafana fills in the name of the alert that was clicked.
        const url = link.replace("${__value.text}", "CorosyncSplitBrain");
        const response = await fetch(url);
        assert.equal(response.status, 200, url);
        assert.ok((await response.text()).includes(`>${basename(url, ".md").replace("README", "Runbooks")}</h1>`), url);
      }
    }
  });
}
