export type Fields = Record<string, string | readonly string[]>;

const unescaped = (text: string): string =>
  text.replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)));
const attribute = (tag: string, name: string): string | undefined =>
  new RegExp(`\\s${name}="([^"]*)"`).exec(tag)?.[1];

/** Returns the text of a page, as a reader sees it. */
export const wordsOf = (page: string): string =>
  unescaped(page.replaceAll(/<[^>]*>/g, " ")).replaceAll(/\s+/g, " ");

/** Returns what a browser sends for the form of a page if the visitor changes nothing. */
export function fieldsOf(page: string, action: string): Record<string, string[]> {
  const form = page.split("<form").find((part) => attribute(part.split(">", 1)[0]!, "action") === action);
  if (form === undefined) throw new Error(`the page has no form for ${action}: ${wordsOf(page)}`);
  const fields: Record<string, string[]> = {};
  const controls = /<input([^>]*)>|<select([^>]*)>(.*?)<\/select|<textarea([^>]*)>(.*?)<\/textarea/gs;
  for (const [, input, select, options, area, text] of form.split("</form", 1)[0]!.matchAll(controls)) {
    const tag = input ?? select ?? area!;
    const name = attribute(tag, "name");
    const isUnticked = /type="(checkbox|radio)"/.test(tag) && !/\schecked\b/.test(tag);
    if (name === undefined || isUnticked || /\sdisabled\b/.test(tag)) continue;
    const listed = options?.match(/<option[^>]*>/g) ?? [];
    const chosen = listed.find((option) => /\sselected\b/.test(option)) ?? listed[0] ?? tag;
    (fields[name] ??= []).push(unescaped(text?.trim() ?? attribute(chosen, "value") ?? ""));
  }
  return fields;
}
