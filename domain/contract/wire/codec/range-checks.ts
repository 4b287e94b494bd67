import type { Primitive } from "../schema/schema.ts";
import type { FieldCheck } from "./validator.ts";

/** Checks all numbers of a block. @returns true if they are within their bounds */
export type RangeCheck = (view: DataView, at: number, blockLength: number) => boolean;

/** True if the field is checked by two bounds alone. */
export function isRange({ scalar, order, primitive }: FieldCheck): boolean {
  return scalar.ends !== undefined && order === "littleEndian" && primitive in readers;
}

/** Text that reads a number at an offset. */
const readers: Partial<Record<Primitive, (at: string) => string>> = {
  uint8: (at) => `view.getUint8(${at})`,
  uint16: (at) => `view.getUint16(${at}, true)`,
  uint32: (at) => `view.getUint32(${at}, true)`,
  uint64: (at) => `view.getUint32(${at}, true) + view.getUint32(${at} + 4, true) * 4294967296`,
  int32: (at) => `view.getInt32(${at}, true)`,
  int64: (at) => `view.getUint32(${at}, true) + view.getInt32(${at} + 4, true) * 4294967296`,
};

/** Smallest and largest number that the bytes of a primitive can hold. */
const most: Partial<Record<Primitive, readonly [min: number, max: number]>> = {
  uint8: [0, 2 ** 8 - 1],
  uint16: [0, 2 ** 16 - 1],
  uint32: [0, 2 ** 32 - 1],
  uint64: [0, 2 ** 64],
  int32: [-(2 ** 31), 2 ** 31 - 1],
  int64: [-(2 ** 63), 2 ** 63],
};

/**
 * Compiles the check of all numbers of a block, because every command that arrives passes it: a loop over their offsets
 * and bounds takes nearly three times as long. Checks that every number would pass are left out.
 */
export function rangeCheck(all: readonly FieldCheck[]): RangeCheck {
  const checks = all
    .filter((check) => isRange(check) && canFail(check))
    .toSorted((one, other) => one.blockEnd - other.blockEnd);
  const lines = checks.map((check) => {
    const { blockEnd, isOptional, offset, primitive, scalar } = check;
    const [min, max] = scalar.ends!;
    const isAbsent = isOptional ? ` && n !== ${scalar.nullRaw}` : "";
    return `
      if (blockLength < ${blockEnd}) return true;
      n = ${readers[primitive]!(`at + ${offset}`)};
      if ((n < ${min} || n > ${max})${isAbsent}) return false;`;
  });
  // oxlint-disable-next-line typescript/no-implied-eval -- The text has only numbers of the contract.
  return new Function("view", "at", "blockLength", `let n;${lines.join("")} return true;`) as RangeCheck;
}

function canFail({ isOptional, primitive, scalar }: FieldCheck): boolean {
  const [min, max] = scalar.ends!;
  const [least, greatest] = most[primitive]!;
  const absent = isOptional ? Number(scalar.nullRaw) : NaN;
  return (absent === min - 1 ? absent : min) > least || (absent === max + 1 ? absent : max) < greatest;
}
