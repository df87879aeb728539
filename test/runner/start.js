// Starts main.ts without the flag `--import tsx`. From Node.js 24 on, run() passes the flags of our command line on to
// every test file, and tsx would compile each bundle again and hide its source map.
import "tsx";

await import("./main.ts");
