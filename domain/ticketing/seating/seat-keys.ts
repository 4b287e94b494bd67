export interface Word {
  readonly text: string;
  readonly isAfterDash: boolean;
}

/** Lists all keys that can name a seat. */
export function spellingsOf(section: string, row: string, label: string): ReadonlySet<string> {
  const names = [`${row} ${label}`, `${section} ${row} ${label}`];
  return new Set(names.flatMap((name) => [seatKey(name), seatKey(name).replaceAll("/", "")]));
}

/**
 * Normalises a name to a key. A-13, a 13 and A13 are the same seat; row 11, seat 2 and row 1, seat 12 differ.
 */
export function seatKey(name: string): string {
  return keyOf(wordsOf(name));
}

export function wordsOf(name: string): Word[] {
  const plain = name.toUpperCase().replaceAll(/[\u2010-\u2015\u2212]/g, "-");
  let end = 0;
  return Array.from(plain.matchAll(/[^\s-]+/g), ({ 0: text, index }) => {
    const isAfterDash = plain.slice(end, index).includes("-");
    end = index + text.length;
    return { text, isAfterDash };
  });
}

export function keyOf(words: readonly Word[]): string {
  return words
    .map(({ text }) => text)
    .join(" ")
    .replaceAll(/(?<=\d) (?=\d)/g, "/")
    .replaceAll(" ", "");
}
