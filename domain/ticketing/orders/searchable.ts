/** Letters that Unicode does not decompose, as people type them without them. */
const PLAIN: Readonly<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  ø: "o",
  ł: "l",
  đ: "d",
  ð: "d",
  þ: "th",
  ı: "i",
  ς: "σ",
  "’": "'",
};

/** Normalises a text for a search, which ignores case, accents and kinds of blanks. */
export function searchable(text: string): string {
  if (/^[ -~]*$/.test(text)) return text.toLowerCase();
  const letters = text.normalize("NFKD").replaceAll(/\p{M}/gu, "").toLowerCase();
  return letters.replaceAll(/[ßæœøłđðþıς’]/g, (letter) => PLAIN[letter]).replaceAll(/\s/g, " ");
}

/** Returns the words of a search, each of which a text must contain. */
export const wordsOf = (search: string): string[] => searchable(search).split(/[ ,<>]/);

/** Normalises a text that is searched. Müller is also found as Mueller. */
export function spellingsOf(text: string): string {
  return searchable(
    /[äöü]/i.test(text) ? `${text} ${text.replaceAll(/[äöü]/gi, (umlaut) => `${umlaut}e`)}` : text,
  );
}

/** Returns a test for texts that contain each word of a search. */
export function matcherOf(search: string): (text: string) => boolean {
  const words = wordsOf(search);
  return (text) => {
    const found = spellingsOf(text);
    return words.every((word) => found.includes(word));
  };
}
