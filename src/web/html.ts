/** Markup, which templates do not escape. */
export class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** `false` and `null` render nothing: `${isOpen && html`…`}` */
type Value =
  Html | string | number | false | null | undefined | readonly Html[];

/** Escapes the values, because names and errors can contain anything. */
export function html(parts: TemplateStringsArray, ...values: Value[]): Html {
  const [first = "", ...others] = parts;
  const rest = others.map((part, index) => toMarkup(values[index]) + part);
  return new Html(first + rest.join(""));
}

function toMarkup(value: Value): string {
  if (value === false || value === null || value === undefined) return "";
  if (value instanceof Html) return value.text;
  if (typeof value === "object") return value.map(({ text }) => text).join("");
  return String(value).replace(
    /[&<>"']/g,
    (character) => `&#${character.charCodeAt(0)};`,
  );
}
