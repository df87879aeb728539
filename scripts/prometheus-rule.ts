// The shipped rules as a resource of the Prometheus Operator.
import { readFileSync } from "node:fs";
import * as v from "valibot";
import { parse, stringify } from "yaml";

const ruleFileSchema = v.object({ groups: v.array(v.unknown()) });

/** @param sources such as "qnetd" for alerts/qnetd.rules.yml */
export function prometheusRule(name: string, sources: readonly string[]): string {
  const files = sources.map((source) => `${source}.rules.yml`);
  const groups = files.flatMap((file) => v.parse(ruleFileSchema, parse(readFileSync(`alerts/${file}`, "utf8"))).groups);
  const resource = {
    apiVersion: "monitoring.coreos.com/v1",
    kind: "PrometheusRule",
    // By default, kube-prometheus-stack loads the rules that are labelled with the name of its Helm release.
    metadata: { name, labels: { release: "kube-prometheus-stack" } },
    spec: { groups },
  };
  return `# Written by "npm run generate" from ${files.join(" and ")}; do not edit.
${stringify(resource, { lineWidth: 0 })}`;
}
