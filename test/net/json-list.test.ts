import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import fc from "fast-check";
import { splitJsonList } from "../../src/net/json-list.ts";

async function split(text: string, chunkBytes: number, maxItemLength = Infinity): Promise<readonly unknown[]> {
  const bytes = Buffer.from(text);
  const chunks = Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, index) =>
    bytes.subarray(index * chunkBytes, (index + 1) * chunkBytes),
  );
  const items: unknown[] = [];
  for await (const item of splitJsonList(Readable.from(chunks), { maxBytes: Infinity, maxItemLength })) {
    items.push(item === undefined ? undefined : JSON.parse(item));
  }
  return items;
}

test("the items are those that JSON.parse finds, wherever the chunks end", async () => {
  const awkward = fc.string({ unit: fc.constantFrom("\\", '"', "[", "]", "{", "}", ",", "ü", "😀") });
  const lists = fc.array(fc.oneof(fc.jsonValue(), fc.dictionary(awkward, awkward)));
  const property = fc.asyncProperty(lists, fc.integer({ min: 1, max: 50 }), fc.nat(2), async (list, size, indent) => {
    const text = `\n${JSON.stringify(list, null, indent)}\n`;
    assert.deepEqual(await split(text, size), JSON.parse(text));
  });
  await fc.assert(property, { seed: 1 });
});

test("an item that is too long costs only itself", async () => {
  for (const size of [1, 7, 100]) assert.deepEqual(await split("[1,[[[[[[2]]]]]],3]", size, 5), [1, undefined, 3]);
});

test("a list that breaks off is not taken for a whole one", async () => {
  for (const text of ["", "[", "[1,", '[1,"]']) await assert.rejects(split(text, 2), /ends before its list does/);
});
