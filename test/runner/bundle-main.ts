// bundle-main.ts TEST…: writes a bundle NAME.test.js beside each test. mutate.ts runs this in Stryker's sandbox, because
// each change starts the tests anew.
import { bundleTests } from "./bundle.ts";

await bundleTests(process.argv.slice(2), ".");
