import anyAscii from "any-ascii";

/** Characters outside the set that every SEPA bank must accept. None within it needs escaping in XML. */
const FOREIGN = /[^A-Za-z\d /?:().,'+-]/g;
/** Letters that do not give a name's Latin spelling: Arabic and Hebrew leave out vowels, and Han has several readings. */
const UNSPELLABLE =
  /(?![\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Armenian}\p{sc=Georgian}\p{sc=Common}])\p{L}|\uFFFD/u;
const SIGNS: Readonly<Record<string, string>> = { "&": "+", '"': "'", "`": "'", _: "-", ";": "," };

/** Transliterates a text into SEPA's character set. A text within the set stays as it is, whatever the library's tables say. */
export function sepaText(text: string, lengthMax: number): string {
  const letters = text
    .replaceAll(/[\s\p{Extended_Pictographic}\p{Regional_Indicator}]/gu, " ")
    .replaceAll("´", "'")
    .normalize("NFKC")
    // The library goes letter by letter, and would write Papadopoylos.
    .replaceAll(/(?<=[οΟ])[υύΥΎ]/g, (letter) => (letter === letter.toLowerCase() ? "u" : "U"));
  const allowed = anyAscii(letters).replaceAll(FOREIGN, (sign) => SIGNS[sign] ?? " ");
  return allowed.replaceAll(/ +/g, " ").trim().slice(0, lengthMax).trimEnd();
}

/** Transliterates a name or a part of an address; undefined if a person has to spell it. */
export function sepaName(text: string, lengthMax: number): string | undefined {
  const name = sepaText(text, lengthMax);
  return /[a-z]/i.test(name) && !UNSPELLABLE.test(text) ? name : undefined;
}
