// Written by "npm run generate" from "homepage" in package.json; do not edit.
export const RUNBOOKS_URL = "https://github.com/votequorum-exporter/votequorum-exporter/blob/main/docs/runbooks";
