// Splits a JSON list into its items while it arrives. JSON.parse cannot take the whole of a long list, because it blocks
// the event loop, and nested brackets take a hundred times their size in memory.
import { StringDecoder } from "node:string_decoder";

export interface JsonListLimits {
  readonly maxBytes: number;
  readonly maxItemLength: number;
}

/** Yields the text of each item, which the caller has to parse, or undefined for an item that is too long. */
export async function* splitJsonList(
  body: AsyncIterable<Buffer>,
  { maxBytes, maxItemLength }: JsonListLimits,
): AsyncGenerator<string | undefined> {
  const decoder = new StringDecoder();
  let place: "structure" | "string" | "escape" = "structure";
  let bytes = 0;
  let depth = 0;
  let item = "";
  for await (const chunk of body) {
    bytes += chunk.length;
    if (bytes > maxBytes) throw new Error(`the response is larger than ${maxBytes / 2 ** 20} MiB`);
    const text = decoder.write(chunk);
    let start = 0;
    for (let index = 0; index < text.length; index += 1) {
      const character = text[index];
      if (place === "escape") place = "string";
      else if (place === "string") {
        if (character === "\\") place = "escape";
        if (character === '"') place = "structure";
      } else if (depth === 0) {
        if (character === "[") depth = 1;
        else if (character?.trim() !== "") throw new Error("invalid response (it is not a JSON list)");
        start = index + 1;
      } else if (depth === 1 && (character === "," || character === "]")) {
        item += text.slice(start, index);
        if (item.length > maxItemLength) yield undefined;
        else if (item.trim() !== "") yield item;
        if (character === "]") return;
        item = "";
        start = index + 1;
      } else if (character === '"') place = "string";
      else if (character === "[" || character === "{") depth += 1;
      else if (character === "]" || character === "}") depth -= 1;
    }
    if (item.length <= maxItemLength) item += text.slice(start);
  }
  throw new Error("invalid response (it ends before its list does)");
}
