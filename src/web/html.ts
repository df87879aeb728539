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
  return new Html(
    parts.map((part, index) => part + toMarkup(values[index])).join(""),
  );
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
