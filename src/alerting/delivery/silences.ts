// Asks one Alertmanager which silences concern this node, for `doctor` and `test-alert`. Alertmanager does the matching.
import * as v from "valibot";
import { type Parsed, parseWithSchema, timestampSchema } from "../../api/schema.ts";
import type { Silence, SilenceReport } from "../../api/silences.ts";
import { isSuccess } from "../../net/client.ts";
import { withDeadline } from "../../net/deadline.ts";
import { errorText } from "../../text.ts";
import type { Labels } from "../rules/alert.ts";
import { filterQuery } from "./alertmanager-api.ts";
import { statusText } from "./answer.ts";
import type { ReceiverEndpoint } from "./endpoint.ts";

const MAX_LISTED_SILENCES = 3;
const MAX_TEXT_LENGTH = 200;
/** This is enough for about 3,000 silences. Alertmanager lists the expired ones too, by default for 5 days. */
const MAX_RESPONSE_BYTES = 2 ** 20;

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
const alertsSchema = v.array(v.object({ status: v.object({ silencedBy: v.nullish(v.array(v.string()), []) }) }));

type StoredSilence = Parsed<typeof storedSilenceSchema>;
type Getter = <Value>(path: string, schema: v.GenericSchema<unknown, Value>) => Promise<Value>;

/**
 * Finds the silences that name the node's cluster, and those that cover its test alert while that is open. All requests
 * together take at most the receiver's timeout. Never rejects.
 * @param labels of the test alert, after relabelling
 */
export async function findSilences(endpoint: ReceiverEndpoint, labels: Labels): Promise<SilenceReport> {
  const { name: url, client } = endpoint.target();
  try {
    return { url, ...(await withDeadline(client.timeoutMs, undefined, (stop) => ask(getter(endpoint, stop), labels))) };
  } catch (error) {
    return { url, silences: [], count: 0, error: errorText(error) };
  }
}

async function ask(get: Getter, labels: Labels): Promise<Pick<SilenceReport, "silences" | "count">> {
  const { cluster_name } = labels;
  const ofCluster =
    cluster_name === undefined
      ? []
      : await get(`silences?${filterQuery({ cluster_name })}`, v.array(storedSilenceSchema));
  // A silence with fewer matchers usually hides more.
  const active = ofCluster
    .filter(({ status }) => status.state === "active")
    .sort((a, b) => a.matchers.length - b.matchers.length);
  const alerts = await get(`alerts?${filterQuery(labels)}`, alertsSchema);
  const ids = new Set([...alerts.flatMap(({ status }) => status.silencedBy), ...active.map(({ id }) => id)]);
  const listed = await Promise.all(
    [...ids]
      .slice(0, MAX_LISTED_SILENCES)
      .map(
        async (id) =>
          active.find((each) => each.id === id) ?? get(`silence/${encodeURIComponent(id)}`, storedSilenceSchema),
      ),
  );
  return { silences: listed.map(describeSilence), count: ids.size };
}

function getter(endpoint: ReceiverEndpoint, signal: AbortSignal): Getter {
  return async (path, schema) => {
    const { url } = await endpoint.reload();
    const { text } = await endpoint.request(
      { method: "GET", url: `${url}/api/v2/${path}`, maxBytes: MAX_RESPONSE_BYTES, signal },
      // The usual advice about the URL and the login would mislead, because a proxy may refuse only this path.
      (response) => (isSuccess(response) ? undefined : statusText(response)),
    );
    const parsed = parseWithSchema(v.pipe(v.string(), v.parseJson(), schema), text);
    if (!parsed.isValid) throw new Error(`invalid response (${parsed.problem})`);
    return parsed.value;
  };
}

function describeSilence({ id, matchers, comment, endsAt }: StoredSilence): Silence {
  return { id, matchers: shortened(matchers.map(matcherText).join(", ")), comment: shortened(comment), endsAt };
}

function matcherText({ name, value, isRegex, isEqual }: Parsed<typeof matcherSchema>): string {
  const [equal, unequal] = isRegex ? ["=~", "!~"] : ["=", "!="];
  return `${name}${isEqual ? equal : unequal}${JSON.stringify(value)}`;
}

function shortened(text: string): string {
  return text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text;
}
