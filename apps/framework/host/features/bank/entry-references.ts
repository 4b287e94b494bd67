import type { EntryReferences, StatementLine } from "./bank-entry.ts";

type Written = string | undefined;

/** Words for "none", and those by which field 61 of MT940 points to field 86. */
const PLACEHOLDER =
  /^(NON? ?REF|NOT ?PROVIDED|NOT ?AVAILABLE|NICHT ANGEGEBEN|UNKNOWN|NONE|NULL|N\/?A|[EKMP]REF\+?|MARF|[-0 ./]*)$/i;

/** Keeps the references that identify something. */
export function referencesOf(written: {
  readonly entry?: Written;
  readonly transaction?: Written;
  readonly endToEnd?: Written;
  readonly others?: readonly Written[];
  readonly paymentFile?: readonly Written[];
}): EntryReferences {
  const references: { -readonly [Name in keyof EntryReferences]: EntryReferences[Name] } = {};
  for (const name of ["entry", "transaction", "endToEnd"] as const) {
    const reference = written[name]?.trim();
    if (isReal(reference)) references[name] = reference;
  }
  for (const name of ["others", "paymentFile"] as const) {
    const all = written[name]?.map((each) => each?.trim()).filter(isReal);
    if (all?.length) references[name] = [...new Set(all)];
  }
  return references;
}

const isReal = (reference: Written): reference is string =>
  reference !== undefined && !PLACEHOLDER.test(reference);

/** Drops entry references that only count the rows of one statement: the next one gives the same numbers to other entries. */
export function withoutRowNumbers(lines: readonly StatementLine[]): readonly StatementLine[] {
  const numbers = lines.map(({ references }) => Number(references.entry ?? 0));
  // Rows without money, such as balances, may have taken some of the numbers.
  const areRowNumbers = numbers.some(Boolean) && numbers.every((each) => each <= 2 * lines.length);
  if (!areRowNumbers) return lines;
  return lines.map((line) => ({
    ...line,
    references: referencesOf({ ...line.references, entry: undefined }),
  }));
}
