// Offsets and masks of the fields of orders/order-record.ts.
import * as record from "../orders/order-record.ts";

export const LINE_BYTES = 64;

export interface PlacedField extends record.RecordField {
  readonly name: string;
  /** Cache line: 0 or 1. */
  readonly line: number;
  /** Bytes from the beginning of the line. */
  readonly offset: number;
}

export interface PlacedFlag extends record.FlagField {
  readonly name: string;
  readonly shift: number;
  /** Of the value, before it is shifted. */
  readonly mask: number;
}

export const firstLine: readonly PlacedField[] = placeFields(record.fields, 0);
export const secondLine: readonly PlacedField[] = placeFields({ ...record.details, ...record.extras }, 1);
export const details: readonly PlacedField[] = secondLine.filter(({ name }) => name in record.details);
export const flags: readonly PlacedFlag[] = placeFlags();
export const closedFields: readonly PlacedField[] = Object.entries(record.closedFields).map(
  ([name, field]) => ({ ...field, name, line: 0, offset: fieldNamed(field.over).offset }),
);
/** Fields of the first line that a closed order still has. */
export const keptFields: readonly PlacedField[] = firstLine.filter(({ offset }) =>
  closedFields.every((over) => offset < over.offset || offset >= over.offset + bytesOf(over)),
);

export function fieldNamed(name: string): PlacedField {
  const field = [...firstLine, ...secondLine].find((each) => each.name === name);
  if (field === undefined) {
    throw new Error(`order-record.ts has no field ${name}; declare it, or correct the name`);
  }
  return field;
}

export function bytesOf({ type }: record.RecordField): number {
  return type === "f64" ? 8 : 4;
}

function placeFields(table: typeof record.fields, line: number): PlacedField[] {
  let end = 0;
  return Object.entries(table).map(([name, field]) => {
    const offset = Math.ceil(end / bytesOf(field)) * bytesOf(field);
    end = offset + bytesOf(field);
    if (end > LINE_BYTES) throw noRoom(name);
    return { ...field, name, line, offset };
  });
}

function placeFlags(): PlacedFlag[] {
  let end = 0;
  return Object.entries(record.flags).map(([name, flag]) => {
    end += flag.bits;
    if (end > 32) throw noRoom(name);
    return { ...flag, name, shift: end - flag.bits, mask: (1 << flag.bits) - 1 };
  });
}

function noRoom(name: string): Error {
  return new Error(`an order's record has no room for ${name}; declare the new field in order-terms.ts`);
}
