// The random faults of the chains and of the soak. Each of the two has its own kinds, and combines them in its own way.
import fc from "fast-check";

export interface RandomFault<Kind extends string> {
  readonly kind: Kind;
  readonly nodeId: number;
  readonly delayMs: number;
  readonly durationMs: number;
}

interface Choices<Kind extends string> {
  readonly kinds: readonly Kind[];
  readonly nodes: number;
  readonly delayMs: fc.Arbitrary<number>;
  readonly durationMs: fc.Arbitrary<number>;
}

export function randomFault<Kind extends string>({
  kinds,
  nodes,
  delayMs,
  durationMs,
}: Choices<Kind>): fc.Arbitrary<RandomFault<Kind>> {
  return fc.record({
    kind: fc.constantFrom(...kinds),
    nodeId: fc.integer({ min: 1, max: nodes }),
    delayMs,
    durationMs,
  });
}

/** The same seed gives the same values. */
export function draw<Value>(arbitrary: fc.Arbitrary<Value>, seed: number, count: number): readonly Value[] {
  // eslint-disable-next-line @typescript-eslint/no-deprecated -- sample() ignores the plugin that replaces this option
  return fc.sample(arbitrary, { seed, numRuns: count, unbiased: true });
}
