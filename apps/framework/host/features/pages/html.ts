/** Markup that is complete: it is inserted as it is. */
export class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** Value between markup. Text is escaped; `undefined`, `false` and an empty list are nothing. */
export type Content = Html | string | number | undefined | false | readonly Content[];

/** Makes markup from a template. Every text in it stays text: `html`<p>${name}</p>``. */
export function html(parts: TemplateStringsArray, ...values: readonly Content[]): Html {
  return new Html(parts.reduce((text, part, at) => text + textOf(values[at - 1]) + part));
}

function textOf(value: Content): string {
  if (value === undefined || value === false) return "";
  if (value instanceof Html) return value.text;
  // `join` would copy a large part, such as a seat plan, at each level of lists.
  if (typeof value === "object") return value.reduce((text: string, each) => text + textOf(each), "");
  return String(value).replaceAll(/[&<>"']/g, (mark) => `&#${mark.charCodeAt(0)};`);
}
