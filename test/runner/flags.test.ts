import assert from "node:assert/strict";
import { test } from "node:test";

test("under every Node.js, tsx is loaded only for a test that is not bundled", () => {
  const isBundle = process.argv[1]?.endsWith(".js") === true;
  const hasTsx = process.execArgv.some((flag) => flag.includes("tsx"));
  assert.equal(hasTsx, !isBundle);
});
