// Building blocks of the schemas. Objects are loose, so that the fields of a newer version pass through.
import * as v from "valibot";

/** The type of a parsed value: read-only, and with the declared fields only. */
export type Parsed<Schema extends v.GenericSchema> = DeclaredFieldsOnly<v.InferOutput<Schema>>;

type DeclaredFieldsOnly<Value> = Value extends readonly (infer Item)[]
  ? readonly DeclaredFieldsOnly<Item>[]
  : Value extends object
    ? { readonly [Key in keyof Value as unknown extends Value[Key] ? never : Key]: DeclaredFieldsOnly<Value[Key]> }
    : Value;

/** A count or an ID. */
export const countSchema = v.pipe(v.number(), v.integer(), v.minValue(0));

/** A measurement. The upper limit keeps times that are calculated from it within the range of `Date`. */
export const measurementSchema = v.pipe(v.number(), v.minValue(0), v.maxValue(1e10));

/** A time in RFC 3339. The extra check is needed because valibot accepts time zones that `Date` cannot read. */
export const timestampSchema = v.pipe(
  v.string(),
  v.isoTimestamp(),
  v.check((text) => !Number.isNaN(Date.parse(text))),
);

/** Adds the text for docs/openapi.yaml. */
export function described<Input, Output>(
  description: string,
  schema: v.GenericSchema<Input, Output>,
): v.GenericSchema<Input, Output> {
  return v.pipe(schema, v.description(description));
}

export type ParseResult<Value> =
  | { readonly isValid: true; readonly value: Value }
  /** `problem` names the field but never its value: "quorum.nodes is missing". */
  | { readonly isValid: false; readonly problem: string };

export function parseWithSchema<Value>(schema: v.GenericSchema<unknown, Value>, input: unknown): ParseResult<Value> {
  const result = v.safeParse(schema, input, { abortEarly: true });
  if (result.success) return { isValid: true, value: result.output };
  const [issue] = result.issues;
  const field = v.getDotPath(issue)?.slice(0, 100) ?? "the content";
  const fault = issue.input === undefined ? "missing" : "invalid";
  return { isValid: false, problem: `${field} is ${fault}` };
}
