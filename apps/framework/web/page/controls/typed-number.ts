import { readTypedAmount, UnitError } from "@lockstep/gateway/client";

/** Parses a whole number, such as a count of orders. @throws RangeError */
export function readCount(text: string): number {
  return readTyped(text, (typed) => readTypedAmount({ assetId: 0, code: "", decimals: 0 }, typed));
}

/** @throws RangeError whose text ends a sentence about the input */
export function readTyped(text: string, read: (decimal: string) => number): number {
  if (text.trim() === "") throw new RangeError("is missing");
  try {
    return read(text);
  } catch (error) {
    throw error instanceof UnitError ? new RangeError(`must be ${error.expected}`) : error;
  }
}
