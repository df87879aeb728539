// While nothing happens, only a few timestamps and durations in the state change. A patch holds just those, in the shape
// of the state.
import { isDeepStrictEqual } from "node:util";

type JsonObject = Readonly<Record<string, unknown>>;

/** Both states are plain JSON. Returns undefined if a patch cannot express the difference, as when a key is added or removed. */
export function createPatch(before: unknown, after: unknown): unknown {
  const patch = changedValues(before, after);
  return isObject(patch) && isDeepStrictEqual(applyPatch(before, patch), after) ? patch : undefined;
}

export function applyPatch(state: unknown, patch: unknown): unknown {
  if (!isObject(state) || !isObject(patch)) return patch;
  return Object.fromEntries(
    Object.entries(state).map(([key, value]) => [
      key,
      Object.hasOwn(patch, key) ? applyPatch(value, patch[key]) : value,
    ]),
  );
}

function changedValues(before: unknown, after: unknown): unknown {
  if (!isObject(before) || !isObject(after)) return after;
  return Object.fromEntries(
    Object.entries(after)
      .filter(([key, value]) => !isDeepStrictEqual(before[key], value))
      .map(([key, value]) => [key, changedValues(before[key], value)]),
  );
}

function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
