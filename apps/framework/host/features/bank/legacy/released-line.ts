// Up to version 5, both products stored fingerprints of what the readers gave them. Those entries stay known only while the
// readers can still tell what they gave.
import { isIncoming, type StatementLine } from "../bank-entry.ts";
import { withOccurrences } from "../transfer-identity.ts";

/** Gives a line as it was read up to version 5. */
export const asReleased = (line: StatementLine): StatementLine =>
  line.released === undefined ? line : { ...line, ...line.released };

/** Notes the former values that differ from the line's. */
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

/** A batch with a rest was one line. The rest now stands for that line, and the details for lines that were never booked. */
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
