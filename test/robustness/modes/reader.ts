// Obeys the numbered steps of a printed runbook, sentence by sentence. It knows what a condition means and what to put in
// for a placeholder, but not which commands there are, or their order.
import assert from "node:assert/strict";
import { parseQuorumtool, type QuorumStatus } from "../../../lab/corosync.ts";
import { until } from "../../../lab/until.ts";
import { withInlineCommands } from "../../helpers/texts.ts";

/** What a person at the consoles can see and do. Nodes are given by name. */
export interface Consoles {
  /** The nodes that are to run the services. */
  readonly running: readonly string[];
  /** The nodes that are dead or cut off. */
  readonly missing: readonly string[];
  readonly hasQuorumDevice: boolean;
  /** Resolves with the output, and rejects if the command fails. */
  readonly run: (node: string, command: string) => Promise<string>;
  readonly runOnQnetdHost: (command: string) => Promise<unknown>;
  readonly powerOff: (node: string) => Promise<unknown>;
  readonly ringAddressOf: (node: string) => string;
  /** Removes what keeps a node from joining, given the output of `doctor`. */
  readonly correct?: (diagnosis: string) => Promise<unknown>;
  /** Gives a node the corosync.conf of the others. A row without this fails if the steps ask for it. */
  readonly copyConf?: (node: string) => Promise<unknown>;
}

/** A message that reaches the reader halfway, who then drops the remaining steps and obeys it instead. */
export interface Interruption {
  /** Matches the step that causes the message. */
  readonly afterStep: RegExp;
  readonly message: () => Promise<string>;
  /** The texts of the links that the reader opens after the message. */
  readonly links: readonly string[];
}

/** The steps so far, as seen on one node. */
interface Reading extends Consoles {
  readonly node: string;
  /** The sentences that were obeyed, with the output of their commands. */
  readonly history: { readonly sentence: string; readonly output: string }[];
}

const MAX_RUNBOOK_CALLS = 3;
/** How long a reader waits for what happens "soon", or "may" happen. */
const PATIENCE_MS = 30_000;

const STEP = /^\d+\. .*(?:\n +(?:-|\d\.) .*)*/gm;
const COMMAND = /(?<=`)[a-z][\w-]+ [^`]+(?=`)/g;
/** Each of these lets the services of a missing node start elsewhere. */
const TAKEOVER = /cancel_wait_for_all|quorumtool -[ev]|start pacemaker|--confirm/;

/** A sentence that begins with any other condition does not apply. */
const conditions: readonly (readonly [RegExp, (reading: Reading) => boolean | Promise<boolean>])[] = [
  [/^With a quorum device/, ({ hasQuorumDevice }) => hasQuorumDevice],
  [/^If the sums differ/, ({ history }) => new Set(printedSums(history)).size > 1],
  [
    /^If the other nodes differ from each other/,
    ({ history, running, node }) =>
      new Set(printedSums(history).filter((_, index) => running[index] !== node)).size > 1,
  ],
  [/^If no node is missing/, ({ missing }) => missing.length === 0],
  [/^If there is still no quorum/, async (reading) => !(await quorumOf(reading)).quorate],
  [/^If it shows "Quorate: No" and "WaitForAll"/, (reading) => /Quorate: +No[^]*WaitForAll/.test(lastOutput(reading))],
  [
    /^If \w+ missing node is still `UNCLEAN`/,
    async ({ run, node }) => (await run(node, "crm_mon -1")).includes("UNCLEAN"),
  ],
  [/^If the (node stays alone|nodes stay apart)/, async (reading) => !(await hasJoined(reading))],
];

/**
 * Pastes the last line of `status --cluster`, and then opens the links with these texts, one after the other. Each
 * section that is opened on its own has its steps followed. Resolves with the names that were given to `runbook`.
 */
export async function followRunbooks(
  consoles: Consoles,
  node: string,
  links: readonly string[],
  interruption?: Interruption,
): Promise<string> {
  const said = await consoles.run(node, "votequorum-exporter status --cluster");
  const names = [/ runbook (\S+)\n$/.exec(said)?.[1] ?? assert.fail(`No runbook in: ${said}`)];
  for (const link of [...links, undefined]) {
    const text = await consoles.run(node, `votequorum-exporter runbook ${String(names.at(-1))}`);
    const steps = text.startsWith("## ") ? (withInlineCommands(text).match(STEP) ?? []) : [];
    const lastStep = steps.findIndex((step) => interruption?.afterStep.test(step));
    await followSteps({ ...consoles, node, history: [] }, lastStep < 0 ? steps : steps.slice(0, lastStep + 1));
    for (const step of steps.slice(0, -1))
      assert.doesNotMatch(step, /(?<!stop here.*)\]\(/, "a jump out of the middle");
    if (link === undefined) break;
    names.push(new RegExp(`\\[${link}\\]\\((.*?)\\)`).exec(text)?.[1] ?? assert.fail(`No link "${link}" in: ${text}`));
  }
  assert.ok(names.length <= MAX_RUNBOOK_CALLS, names.join());
  if (interruption !== undefined) {
    assert.match(await interruption.message(), /run "votequorum-exporter status --cluster"/i);
    names.push("a message", await followRunbooks(consoles, node, interruption.links));
  }
  return names.join(", then ");
}

async function followSteps(reading: Reading, steps: readonly string[]): Promise<void> {
  for (const step of steps) {
    const [head = "", ...items] = step.replace(/^\d+\. |\*\*/g, "").split(/\n +(?:-|\d\.) /);
    const nodes = /on (each running node|all nodes)/i.test(head) ? reading.running : [reading.node];
    await followText(reading, head, nodes);
    if (items.length === 0 || !(await applies(reading, head))) continue;
    // Bullets are alternatives, whereas numbered items are all followed.
    const areAlternatives = /\n +- /.test(step);
    for (const item of items) {
      if (!(await applies(reading, item))) continue;
      await followText(reading, item, nodes);
      if (areAlternatives) break;
    }
    const [, from, to] = /Repeat steps (\d) to (\d)/.exec(step) ?? [];
    const diagnosis = reading.history.find(({ sentence }) => sentence.includes("exporter doctor"));
    if (from === undefined || diagnosis === undefined) continue;
    const { correct = assert.fail(`The node does not join: ${diagnosis.output}`), ...corrected } = reading;
    await correct(diagnosis.output);
    await followSteps({ ...corrected, history: [] }, steps.slice(Number(from) - 1, Number(to)));
  }
}

async function followText(reading: Reading, text: string, nodes: readonly string[]): Promise<void> {
  for (const sentence of text.split(/(?<=\.) (?=[A-Z`])/)) {
    if (!(await applies(reading, sentence))) continue;
    if (/^Power off \w+ missing node/.test(sentence)) for (const node of reading.missing) await reading.powerOff(node);
    assert.doesNotMatch(sentence, /stop here/);
    if (/copy (their|the newest) file/i.test(sentence)) {
      const { copyConf = assert.fail("Files with the same settings have different sums") } = reading;
      await copyConf(reading.node);
    }
    if (reading.hasQuorumDevice && sentence.includes("may bring quorum back")) {
      await patiently(async () => (await quorumOf(reading)).quorate);
    }
    let output = "";
    for (const command of sentence.match(COMMAND) ?? []) {
      for (const node of nodes) output += await obey({ ...reading, node }, command, sentence, text);
    }
    reading.history.push({ sentence, output });
  }
}

async function applies(reading: Reading, sentence: string): Promise<boolean> {
  if (!/^(If|With|On Proxmox VE|For example)\b/.test(sentence)) return true;
  return (await conditions.find(([pattern]) => pattern.test(sentence))?.[1](reading)) ?? false;
}

async function obey(reading: Reading, command: string, sentence: string, step: string): Promise<string> {
  const { run, node } = reading;
  if (TAKEOVER.test(command)) await assertWasChecked(reading, command);
  if (sentence.includes("on its host")) return String(await reading.runOnQnetdHost(command));
  if (sentence.includes("must soon list")) await patiently(() => hasJoined(reading));
  if (sentence.includes('must name a "Current DC"')) {
    await until(sentence, async () => /Current DC: (?!NONE)/.test(await run(node, command)));
  }
  if (sentence.includes("must show each resource as started")) {
    await until(sentence, async () => {
      const shown = await run(node, command);
      assert.match(shown, /Started/);
      assert.doesNotMatch(shown, /Stopped|UNCLEAN|pending/);
      return true;
    });
  }
  let output = "";
  for (const filled of await fillIn(reading, command, step)) output += await run(node, filled);
  return output;
}

async function assertWasChecked(reading: Reading, command: string): Promise<void> {
  assert.ok(await hasJoined(reading), `"${command}" on a node that has not joined`);
  if (reading.missing.length === 0) return;
  // A confirmation asks no question, so its check has to be among the last few sentences.
  const before = command.includes("--confirm") ? reading.history.slice(-3) : reading.history;
  assert.ok(
    before.some(({ sentence }) => /(make sure|check again) that .* off/.test(sentence)),
    `"${command}" without the check that the missing nodes are off`,
  );
}

async function fillIn(reading: Reading, command: string, step: string): Promise<readonly string[]> {
  const { running, missing, ringAddressOf, node } = reading;
  if (command.includes("ADDRESS")) return running.map((name) => command.replace("ADDRESS", ringAddressOf(name)));
  if (/\bNODE\b/.test(command)) return missing.map((name) => command.replace("NODE", name));
  if (!command.includes("VOTES")) return [command];
  const { members, quorum, totalVotes } = await quorumOf(reading);
  const own = members.find(({ name }) => name === node) ?? assert.fail(`${node} is no member`);
  const votes = step.includes("plus those that are lacking") ? own.votes + quorum - totalVotes : totalVotes;
  return [command.replace("VOTES", String(votes)).replace("NODEID", String(own.nodeId))];
}

function printedSums(history: Reading["history"]): readonly string[] {
  const { output } = history.findLast(({ sentence }) => sentence.includes("the same sum")) ?? assert.fail("No sums");
  return output.trim().split("\n");
}

function lastOutput({ history }: Reading): string {
  return history.at(-1)?.output ?? "";
}

async function quorumOf({ run, node }: Reading): Promise<QuorumStatus> {
  return parseQuorumtool(await run(node, "corosync-quorumtool -s"));
}

async function hasJoined(reading: Reading): Promise<boolean> {
  return (await quorumOf(reading)).members.length === reading.running.length;
}

/** The text goes on either way, so it is no failure if the condition never holds. */
async function patiently(holds: () => Promise<boolean>): Promise<void> {
  await until("a reader's patience", holds, PATIENCE_MS).catch(() => undefined);
}
