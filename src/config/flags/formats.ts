// Parses the values of flags. Listen addresses and the URLs of receivers have their own files.
import { addressOfUrl, type PeerAddress } from "../client/client-file.ts";
import { authHeaderFromUrl } from "../client/http-client.ts";
import { parseDuration } from "../duration.ts";
import { normalizeUrl } from "../receivers/receivers-file.ts";
import type { ValueFormat } from "./command-line.ts";

export const textFormat: ValueFormat<string> = { accepted: "text", parse: (text) => text };

export function oneOf<const Word extends string>(words: readonly Word[]): ValueFormat<Word> {
  return { accepted: words.join(", "), parse: (text) => words.find((word) => word === text.toLowerCase()) };
}

/** The parsed value is in milliseconds. */
export const durationFormat: ValueFormat<number> = { accepted: "a duration like 90m, 24h or 7d", parse: parseDuration };

/** The parsed value is in milliseconds. */
export const intervalFormat: ValueFormat<number> = {
  accepted: "a duration from 100ms to 1m, such as 1s",
  parse(text) {
    const ms = parseDuration(text) ?? 0;
    return ms >= 100 && ms <= 60_000 ? ms : undefined;
  },
};

export const telemetryPathFormat: ValueFormat<string> = {
  accepted: "a path such as /metrics, not below /-/ or /api/",
  parse(text) {
    const isFree = !/^\/(?:-|api)(?:\/|$)/.test(text);
    return isFree && /^\/[\w./~-]*$/.test(text) ? text : undefined;
  },
};

/** The value ends with a slash. */
export const externalUrlFormat: ValueFormat<string> = {
  accepted: "a URL such as https://node1.example.com:10064, without login, query or fragment",
  parse: (text) => normalizeUrl(text)?.concat("/"),
};

interface ExporterUrl {
  readonly address: Required<PeerAddress>;
  /** The value of the Authorization header. */
  readonly login: string | undefined;
}

export const exporterUrlFormat: ValueFormat<ExporterUrl> = {
  accepted: "http://HOST:PORT or https://USER:PASSWORD@HOST:PORT",
  isSecret: true,
  parse(text) {
    const address = addressOfUrl(text);
    return address && { address, login: authHeaderFromUrl(new URL(text)) };
  },
};
