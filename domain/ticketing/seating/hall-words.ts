const categoryWord = /(?<!\p{L})(?:kategorie|catégorie|categoría)(?= \d)/giu;
const placesWord = /(?<=\d ?)(?:(?:steh)?pl(?:ätze|atz)|plazas?)(?!\p{L})/giu;
const oddWord = /(?<!\p{L})(?:ungerade|impaire?s?|impar(?:es)?)(?!\p{L})/giu;
const evenWord = /(?<!\p{L})(?:gerade|paire?s?|par(?:es)?)(?!\p{L})/giu;
/** Word before the name of a row, which is no part of the name: `Row A`. */
const rowWord = /(?<=^|, ?)(?:rows?|reihen?|rangées?|filas?) (?=\S)/giu;
const rangeOfNumbers = /(?<=\d) ?(?:to|bis|à|a|\.{2,3}|…) ?(?=\d)/gi;
const rangeMark = /^(?:to|bis|à|a|[-\u2010-\u2015\u2212.…])$/i;
const rangeOfRows = / (?<=\b(?:[a-z]|\d+) )(?:to|bis|à) (?=(?:[a-z]|\d+) ?(?:,|$))/gi;
/** `Filas A a C`, `A al C`, `A..C`. */
const otherRangeOfRows =
  /(?<=(?:^|[ ,])(?:[a-z]|\d{1,4}))(?: (?:al?|a la|hasta|through) | ?(?:\.{2,3}|…) ?)(?=(?:[a-z]|\d+) ?(?:,|$))/gi;
/** Row that was copied from a spreadsheet, with a seat in each cell. */
const cells = /^([^\t:]+)\t+(?=\d)/;

const anyCategory =
  /(?<!\p{L})(?:(?:price ?|preis)?(?:category|kategorie|cat[ée]gorie|categor[ií]a)|(?:[ck]at|pk|pg|price|preis|(?:price |preis)(?:band|group|level|zone|class|gruppe|klasse|stufe))[ .:#]{0,3}\d)/iu;

/** True if the name of a section or row speaks of a price category, such as `Boxes cat. 2` or `Boxes, category two`. */
export const mentionsCategory = (name: string): boolean => anyCategory.test(name);

const totalWord =
  /(?<!\p{L})(?:(?:sub|sous)?tota(?:l|ls|le|les|al|ux)|sum|suma|somme|(?:zwischen|gesamt)?summen?|(?:ins)?gesamt|zusammen)(?!\p{L})/iu;
const headingWord =
  /^(?:rows?|reihen?|rang(?:ée)?s?|filas?|seats?|sitze?|platz|plätze|places?|sièges?|asientos?|count|anzahl|capacity|average)$/iu;

export const isTotal = (name: string): boolean => totalWord.test(name);

/** True if a row's name marks a total, a header or a comment, whose numbers are no seats, or still has its quotes. */
export const isSpreadsheetLabel = (name: string): boolean =>
  isTotal(name) || headingWord.test(name) || /^(?:["=∑]|# )/.test(name);

/**
 * Writes a line of a hall text with the words and marks that the reader knows: `Logen (Kategorie 2)` becomes
 * `Logen, category 2`, and `A to C: 1 to 12; 14` becomes `A-C: 1-12, 14`. The time is proportional to the line's length.
 */
export function withKnownWords(line: string): string {
  const plain = line.replace(cells, "$1: ").replaceAll(/\s+/g, " ").replaceAll(categoryWord, "category");
  const colon = plain.indexOf(":");
  if (colon < 0) return withKnownTerms(plain);
  const seats = plain
    .slice(colon)
    .replaceAll(";", ",")
    .replaceAll(rangeOfNumbers, "-")
    .replaceAll(oddWord, "odd")
    .replaceAll(evenWord, "even");
  return plain.slice(0, colon).replaceAll(rowWord, "").replaceAll(rangeOfRows, "-") + seats;
}

/** Writes the ranges that `withKnownWords` leaves in the names of rows with a dash. */
export const withRowRanges = (names: string): string => names.replaceAll(otherRangeOfRows, "-");

/** True if a row's name is two names, such as `A y B`. */
export const isPairOfRows = (name: string): boolean =>
  /^(?:\p{L}|\d+)(?: (?:and|und|et|y) | ?[&;] ?)(?:\p{L}|\d+)$/iu.test(name);

/** True if a section's name may be a row that lacks its colon, such as `A;1;2;3`. */
export const listsSeats = (name: string): boolean => /\d(?:[ ;,]+|[-\u2010-\u2015])\d/.test(name);

/** True if a row has a seat whose label is no number, such as `12A`, `13C` or `12 bis`. Marks, as in `7c`, are in lower case. */
export function hasLetteredSeat(line: string): boolean {
  const seats = line.slice(line.search(line.includes(":") ? /:/ : /\t/) + 1);
  const hasLetters = seats
    .matchAll(/(?<=\d)(\p{L}+)(\d?)/gu)
    .some(([, letters, digit]) => !(digit === "" ? /^[wcrhx]+$/ : rangeMark).test(letters));
  return hasLetters || /\d ?(?:bis|ter)(?!\s*\d)(?!\p{L})/iu.test(seats) || hasDoubtfulRange(seats);
}

/**
 * True if a row has a word for "to" that may be part of a seat's name, as in `12A 14`, `11 A12` or the French `11 12 bis 13`.
 * The time is proportional to the line's length.
 */
function hasDoubtfulRange(seats: string): boolean {
  // Numbers, words and other signs, each with the blanks before it.
  const parts = seats.split(/(\d+|\p{L}+|\S)/u);
  const isNumber = (at: number): boolean => /^\d/.test(parts[at] ?? "");
  const gapAt = (at: number): string =>
    parts[at].includes("\t") ? "cell" : parts[at] === "" ? "none" : "blank";
  const isSingleSeat = (at: number, step: number): boolean =>
    isNumber(at) && !rangeMark.test(parts[at + step] ?? "");
  return parts.some((word, at) => {
    if (!/^(?:to|bis|à|a)$/i.test(word) || !isNumber(at - 2) || !isNumber(at + 2)) return false;
    const gap = gapAt(at - 1);
    if (gap !== gapAt(at + 1) || (word.toLowerCase() === "a" && gap !== "blank")) return true;
    // Who lists the seats one by one writes no range for the next two or three.
    const isShort = Math.abs(Number(parts[at + 2]) - Number(parts[at - 2])) <= 2;
    return /^(?:a|bis)$/i.test(word) && isShort && (isSingleSeat(at - 4, -2) || isSingleSeat(at + 4, 2));
  });
}

/** Marks the empty cells between two seats as an aisle. Those before a row's first seat only indent it. */
export function withAisles(line: string): string {
  const seatsAt = line.search(line.includes(":") ? /:/ : /\t/) + 1;
  if (seatsAt === 0) return line;
  const seats = line.slice(seatsAt).replaceAll(/[\s;,]+/g, (gap: string, at: number, all: string) => {
    const isBetweenSeats = at > 0 && all[at - 1] !== "|" && /\d/.test(all[at + gap.length] ?? "");
    return isBetweenSeats && ["\t", ";", ","].some((separator) => gap.split(separator).length > 2)
      ? " | "
      : gap;
  });
  return line.slice(0, seatsAt) + seats;
}

/** Puts a category and a number of places between commas. */
function withKnownTerms(section: string): string {
  return section
    .replaceAll(placesWord, "places")
    .replaceAll(/ ?\(([^()]*)\)/g, (all, inside: string) =>
      /category \d|\d places?/i.test(inside) ? `, ${inside}` : all,
    )
    .replaceAll(/(?<=[^ ,]) (?=category \d+ ?(?:,|$))/gi, ", ");
}
