// Preloaded into the exporter. On SIGUSR2 it prints the URL of each script that V8 has.
process.on("SIGUSR2", async () => {
  const { Session } = await import("node:inspector");
  const session = new Session();
  session.connect();
  session.on("Debugger.scriptParsed", ({ params }) => console.error(`script ${params.url}`));
  session.post("Debugger.enable");
  session.disconnect();
  console.error("end of scripts");
});
