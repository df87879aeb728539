// Shows a page of the manual from its top. In a terminal, the first step of a long runbook would otherwise scroll away.
import { spawn } from "node:child_process";
import type { Environment } from "../../config/flags/command-line.ts";
import type { CommandDeps } from "../../runtime/command.ts";
import { wrapMarkdown } from "./wrap-markdown.ts";

/**
 * -X leaves the steps on the screen when the reader quits to type one of them. `more` reads its keys from standard error,
 * so that must not be redirected.
 */
const DEFAULT_PAGER = "command -v less >/dev/null && exec less -X; command -v more >/dev/null && exec more";

/** Under sudo, the pager runs as root, and should offer no shell. */
const WITHOUT_SHELL = { LESSSECURE: "1", MORESECURE: "1" };

export async function showMarkdown(markdown: string, { env, print, terminal }: CommandDeps): Promise<void> {
  const screen = terminal?.();
  if (screen === undefined) {
    print(markdown);
    return;
  }
  const lines = wrapMarkdown(markdown, screen.columns);
  const pager = (env["PAGER"] ?? DEFAULT_PAGER).trim();
  const canPage = screen.hasKeyboard && pager !== "" && (env["TERM"] ?? "dumb") !== "dumb";
  const isShown = canPage && lines.length >= screen.rows && (await runPager(pager, `${lines.join("\n")}\n`, env));
  if (!isShown) lines.forEach(print);
}

/** Resolves with false if the pager is missing or has failed. */
async function runPager(pager: string, text: string, env: Environment): Promise<boolean> {
  const ignore = () => undefined;
  // Ctrl-C is meant for the pager. If this process ended first, the pager and the shell would both read the keyboard.
  process.on("SIGINT", ignore);
  const child = spawn(pager, { shell: true, env: { ...WITHOUT_SHELL, ...env }, stdio: ["pipe", "inherit", "inherit"] });
  // The reader may quit before the pager has taken all of the text.
  child.stdin.on("error", ignore).end(text);
  const isShown = await new Promise<boolean>((resolve) => {
    child.on("error", () => resolve(false));
    child.on("exit", (code, signal) => resolve(code === 0 || signal === "SIGINT"));
  });
  process.off("SIGINT", ignore);
  return isShown;
}
