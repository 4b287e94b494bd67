const SENTENCE_END = /(?<=[.?]\)?)(?=\s+[\p{Lu}`(@])|(?<!\s)(?=\s+@)/u;
/** "Since version 4, …" and "… from version 9 on" introduce what holds today. */
const SINCE =
  /^(\s*)([Ss]ince|[Ff]rom)\s+version\s+(\d+)(?:\s+on)?,\s+(\S)|[,;]?(?<!\s)\s+(?:since|from)\s+version\s+(\d+)(?:\s+on)?(?=[.;:,]| \(|$)/;
/** An extension counts its own versions. */
const VERSION = /\bversions?\s+(\d+)\b(?!\s+of\s+the\s+extension)/gi;

/**
 * Removes what a text says about versions that are gone: a clause after a semicolon, or else the sentence.
 *
 * @param goneNames constants and other names that no longer exist
 */
export function withoutOldRemarks(text: string, oldest: number, goneNames?: ReadonlySet<string>): string {
  const isOld = (part: string): boolean =>
    /\b(earlier|older)\s+versions?\b|\blegacy\//i.test(part) ||
    part.matchAll(VERSION).some(([, version]) => +version > 0 && +version <= oldest) ||
    part.matchAll(/`(\w+)`/g).some(([, name]) => goneNames?.has(name));
  if (!isOld(text)) return text;
  return text
    .split(SENTENCE_END)
    .map((sentence) => withoutSince(sentence, oldest))
    .map((sentence) => (isOld(sentence) ? firstClauses(sentence, isOld) : sentence))
    .join("")
    .trim();
}

/** Does the same for the description of a message or field, which cannot do without one. */
export const withoutOldDescription = (text: string, oldest: number): string =>
  withoutOldRemarks(text, oldest) || text;

export function withoutSince(sentence: string, oldest: number): string {
  return sentence.replace(
    SINCE,
    (phrase, space = "", word = "", first?: string, letter: string = "", later?: string) => {
      if (Number(first ?? later) > oldest) return phrase;
      return `${space}${/^[SF]/.test(word as string) ? letter.toUpperCase() : letter}`;
    },
  );
}

function firstClauses(sentence: string, isOld: (text: string) => boolean): string {
  const clauses = sentence.split(/;(?=\s)/);
  const kept = clauses.slice(0, clauses.findIndex(isOld));
  return kept.length === 0 ? "" : kept.join(";") + (/\.\)?$/.test(sentence) ? "." : "");
}
