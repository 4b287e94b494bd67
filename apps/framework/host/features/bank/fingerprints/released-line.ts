// Both products store fingerprints of a line's values. An entry stays known only while its line gives the same fingerprints, so
// they are made of the released reading, which never changes, however much the readers improve.
import { isIncoming, type StatementLine } from "../bank-entry.ts";
import { withOccurrences } from "../transfer-identity.ts";

/** Gives a line in the released reading. */
export const asReleased = (line: StatementLine): StatementLine =>
  line.released === undefined ? line : { ...line, ...line.released };

/** Notes the released values that differ from the line's. */
export function withReleased(line: StatementLine, former: Partial<StatementLine>): StatementLine {
  let released: Record<string, unknown> | undefined;
  for (const name of Object.keys(former) as (keyof StatementLine)[]) {
    if (line[name] !== former[name]) (released ??= {})[name] = former[name];
  }
  return released === undefined ? line : { released, ...line };
}

/** Puts a file's incoming transfers first, and numbers the equal ones: the fingerprints depend on both. */
export function inReleasedOrder(lines: readonly StatementLine[]): StatementLine[] {
  const wasIncoming = (line: StatementLine): boolean => isIncoming(asReleased(line));
  const incoming = lines.filter(wasIncoming);
  const numbered = withOccurrences(incoming.map(asReleased));
  return [
    ...incoming.map((line, at) => ({ occurrence: numbered[at]!.occurrence!, ...line })),
    ...lines.filter((line) => !wasIncoming(line)),
  ];
}

/** In the released reading, a batch with a rest is one line. The rest stands for it, and the details for lines that are not booked. */
export function withReleasedWhole(
  details: readonly StatementLine[],
  rest: StatementLine,
  whole: StatementLine,
): StatementLine[] {
  const { kind, bookedOn, decimal, payer, text, purpose = "" } = asReleased(whole);
  return [
    ...details.map((line): StatementLine => ({ ...line, released: { kind: "collective" } })),
    { ...rest, released: { kind, bookedOn, decimal, payer, text, purpose } },
  ];
}
