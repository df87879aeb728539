// Finds the silences of one Alertmanager that concern this node, for `doctor` and `test-alert`. Alertmanager can tell
// only which silences cover an open alert, so this file reads them all, and matches them as Alertmanager does.
import { setImmediate } from "node:timers/promises";
import * as v from "valibot";
import { type Parsed, parseWithSchema, timestampSchema } from "../../api/schema.ts";
import type { Silence, SilenceReport } from "../../api/silences.ts";
import { estimateExpandedLength, loadRegexLibrary } from "../../config/receivers/relabel-config.ts";
import { isSuccess } from "../../net/client.ts";
import { withDeadline } from "../../net/deadline.ts";
import { type JsonListLimits, splitJsonList } from "../../net/json-list.ts";
import { errorText } from "../../text.ts";
import type { Labels } from "../rules/alert.ts";
import { statusText } from "./answer.ts";
import type { ReceiverEndpoint } from "./endpoint.ts";

const MAX_LISTED_SILENCES = 20;
const MAX_TEXT_LENGTH = 200;
/** This is enough for about 70,000 silences. Alertmanager lists the expired ones too, by default for 5 days. */
const RESPONSE_LIMITS: JsonListLimits = { maxBytes: 32 * 2 ** 20, maxItemLength: 32_000 };
/** re2js compiles on the event loop, so this limits the length of an expression with its repetitions expanded. */
const MAX_EXPANDED_REGEX_LENGTH = 5_000;

const matcherSchema = v.object({
  name: v.string(),
  value: v.string(),
  isRegex: v.boolean(),
  isEqual: v.optional(v.boolean(), true),
});
const storedSilenceSchema = v.object({
  id: v.string(),
  matchers: v.array(matcherSchema),
  comment: v.string(),
  endsAt: timestampSchema,
  status: v.object({ state: v.string() }),
});
const silenceTextSchema = v.pipe(v.string(), v.parseJson(), storedSilenceSchema);

type Matcher = Parsed<typeof matcherSchema>;
type StoredSilence = Parsed<typeof storedSilenceSchema>;

/** Why a silence is reported, in the order in which the report lists them. */
const reasons = ["covers", "may-cover", "names-cluster"] as const;

interface Verdict {
  readonly reason: (typeof reasons)[number];
  readonly doubt?: string;
}
type FoundSilence = StoredSilence & Verdict;

/**
 * Finds the active silences that cover one of the alerts, or name its cluster. It takes at most the receiver's timeout,
 * and never rejects.
 * @param alerts the labels of each, after relabelling
 */
export async function findSilences(endpoint: ReceiverEndpoint, alerts: readonly Labels[]): Promise<SilenceReport> {
  const { name, url, client } = await endpoint.reload();
  let listed: readonly FoundSilence[] = [];
  let count = 0;
  let error: string | undefined;

  async function readList(body: AsyncIterable<Buffer>, signal: AbortSignal): Promise<void> {
    for await (const text of splitJsonList(body, RESPONSE_LIMITS)) {
      // Much of the list can arrive at once, and a page must not wait for it.
      await setImmediate(undefined, { signal });
      if (text === undefined) {
        error = `a silence has more than ${RESPONSE_LIMITS.maxItemLength} characters`;
        continue;
      }
      const parsed = parseWithSchema(silenceTextSchema, text);
      if (!parsed.isValid) throw new Error(`invalid response (${parsed.problem})`);
      const verdict = await judgeSilence(parsed.value, alerts, signal);
      if (verdict === undefined) continue;
      count += 1;
      listed = [...listed, { ...parsed.value, ...verdict }].sort(byImportance).slice(0, MAX_LISTED_SILENCES);
    }
  }

  await withDeadline(client.timeoutMs, undefined, async (signal) => {
    const consumeBody = (body: AsyncIterable<Buffer>) => readList(body, signal);
    const response = await endpoint.query({ method: "GET", url: `${url}/api/v2/silences`, signal, consumeBody });
    // The usual advice about the URL and the login would mislead, because a proxy may refuse only this path.
    if (!isSuccess(response)) throw new Error(statusText(response));
  }).catch((failure: unknown) => {
    error = errorText(failure);
  });
  return { url: name, silences: listed.map(describeSilence), count, ...(error !== undefined && { error }) };
}

/** A silence covers an alert if all its matchers hold. Resolves with undefined if it does not concern these alerts. */
async function judgeSilence(
  { status, matchers }: StoredSilence,
  alerts: readonly Labels[],
  signal: AbortSignal,
): Promise<Verdict | undefined> {
  if (status.state !== "active") return undefined;
  let covered = alerts;
  let doubt: string | undefined;
  // Expressions come last, because a plain matcher often makes it needless to compile them.
  for (const matcher of [...matchers].sort((a, b) => Number(a.isRegex) - Number(b.isRegex))) {
    const { name, value, isRegex, isEqual } = matcher;
    if (isRegex) await setImmediate(undefined, { signal });
    try {
      const matches = isRegex ? await compileRegex(value) : (text: string) => text === value;
      covered = covered.filter((labels) => matches(labelValue(labels, name)) === isEqual);
    } catch (error) {
      doubt = errorText(error);
    }
    if (covered.length === 0) return namesCluster(matchers, alerts) ? { reason: "names-cluster" } : undefined;
  }
  return doubt === undefined ? { reason: "covers" } : { reason: "may-cover", doubt };
}

/** As in Alertmanager, an expression has to match the whole text. Unlike in Prometheus, "." matches no line break. */
async function compileRegex(expression: string): Promise<(text: string) => boolean> {
  if (estimateExpandedLength(expression) > MAX_EXPANDED_REGEX_LENGTH) throw new Error("it is too large");
  const { RE2JS } = await loadRegexLibrary();
  const regex = RE2JS.compile(expression);
  return (text) => regex.matches(text);
}

/** For Alertmanager, a missing label is empty. */
function labelValue(labels: Labels, name: string): string {
  return Object.hasOwn(labels, name) ? (labels[name] ?? "") : "";
}

/** Such a silence can hide what Prometheus' rules say about the cluster, whose labels a node does not know. */
function namesCluster(matchers: readonly Matcher[], alerts: readonly Labels[]): boolean {
  return matchers.some(
    ({ name, value, isRegex, isEqual }) =>
      name === "cluster_name" && isEqual && !isRegex && alerts.some((labels) => labels[name] === value),
  );
}

/** Of two silences with the same reason, the one with fewer matchers usually hides more. */
function byImportance(a: FoundSilence, b: FoundSilence): number {
  return reasons.indexOf(a.reason) - reasons.indexOf(b.reason) || a.matchers.length - b.matchers.length;
}

function describeSilence({ id, matchers, comment, endsAt, doubt }: FoundSilence): Silence {
  return {
    id: shortened(id),
    matchers: shortened(matchers.map(matcherText).join(", ")),
    comment: shortened(comment),
    endsAt,
    ...(doubt !== undefined && { doubt: shortened(doubt) }),
  };
}

function matcherText({ name, value, isRegex, isEqual }: Matcher): string {
  const [equal, unequal] = isRegex ? ["=~", "!~"] : ["=", "!="];
  return `${name}${isEqual ? equal : unequal}${JSON.stringify(value)}`;
}

function shortened(text: string): string {
  return text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text;
}
