// Generates `components.schemas` of docs/openapi.yaml. Its paths are written by hand.
import { readFileSync } from "node:fs";
import { toJsonSchemaDefs } from "@valibot/to-json-schema";
import * as v from "valibot";
import { parseDocument } from "yaml";
import { eventSchemas } from "../src/api/events.ts";
import { identitySchema } from "../src/api/identity.ts";
import { receiverReportsSchema } from "../src/api/messages.ts";
import { described } from "../src/api/schema.ts";
import { quorumSchema, statusSchema } from "../src/api/status.ts";
import { changeKinds } from "../src/state/quorum/change.ts";

export function openapiDocument(): string {
  const schemas = toJsonSchemaDefs(
    {
      Status: v.looseObject({
        ...statusSchema.entries,
        messages: v.optional(
          described("For the other exporters: what each `--notify.url` has been told.", receiverReportsSchema),
        ),
      }),
      Messages: v.object({ ...identitySchema.entries, messages: receiverReportsSchema }),
      Quorum: quorumSchema,
      Kind: v.picklist(changeKinds),
      Event: v.union(Object.values(eventSchemas)),
    },
    {
      target: "draft-2020-12",
      typeMode: "output",
      ignoreActions: ["check"],
      overrideRef: ({ referenceId }) => `#/components/schemas/${referenceId}`,
    },
  );
  const path = new URL("../docs/openapi.yaml", import.meta.url);
  const document = parseDocument(readFileSync(path, "utf8"));
  const node = document.createNode(schemas, { aliasDuplicateObjects: false });
  node.commentBefore = ' Written by "npm run generate" from src/api; do not edit.';
  document.setIn(["components", "schemas"], node);
  return document.toString({ lineWidth: 0 });
}
