/** Markup, which templates do not escape. */
export class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** `false` and `null` render nothing: `${isOpen && html`…`}` */
type TemplateValue = Html | string | number | false | null | undefined | readonly Html[];

/** Escapes the values, because names and errors can contain anything. */
export function html(parts: TemplateStringsArray, ...values: TemplateValue[]): Html {
  // Unlike join(), concatenation does not copy the markup again at each level of nesting.
  let text = "";
  for (const [index, part] of parts.entries()) {
    text += part + toMarkup(values[index]);
  }
  return new Html(text);
}

function toMarkup(value: TemplateValue): string {
  if (value === false || value === null || value === undefined) return "";
  if (value instanceof Html) return value.text;
  if (typeof value === "object") return value.map(({ text }) => text).join("");
  return String(value).replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}
