import type { OrderFields } from "./order-fields.ts";

/** Bits of a digit: the counts of all its values fit into the processor's first cache. */
const DIGIT_BITS = 11;
const RADIX = 1 << DIGIT_BITS;
/** Values of a key, which is 32 bits of a sequence. */
const KEY_RANGE = 2 ** 32;

/**
 * Sorts orders by their sequence, digit by digit from the lowest: a snapshot sorts millions of them, and comparisons would
 * take most of its time.
 *
 * @param unsorted slots; the function overwrites them
 */
export function bySequence(fields: Pick<OrderFields, "sequence">, unsorted: Int32Array): Int32Array {
  const { length } = unsorted;
  let from: Keyed = { slots: unsorted, keys: new Int32Array(length) };
  let to: Keyed = { slots: new Int32Array(length), keys: new Int32Array(length) };
  for (let unit = 1, highest = 1; unit <= highest; unit *= KEY_RANGE) {
    highest = readKeys(fields, from, unit);
    for (let shift = 0; shift < 32 && unit * (1 << shift) <= highest; shift += DIGIT_BITS) {
      sortByDigit(from, to, shift);
      [from, to] = [to, from];
    }
  }
  return from.slots;
}

interface Keyed {
  readonly slots: Int32Array;
  readonly keys: Int32Array;
}

/** @returns the highest sequence */
function readKeys(fields: Pick<OrderFields, "sequence">, { slots, keys }: Keyed, unit: number): number {
  let highest = 0;
  for (let at = 0; at < slots.length; at++) {
    const sequence = fields.sequence(slots[at]);
    keys[at] = sequence / unit; // The division by a power of two is exact, and the array keeps the low bits.
    if (sequence > highest) highest = sequence;
  }
  return highest;
}

/** Orders with equal digits keep their order. */
function sortByDigit({ slots, keys }: Keyed, { slots: toSlots, keys: toKeys }: Keyed, shift: number): void {
  const places = new Int32Array(RADIX + 1);
  for (let at = 0; at < keys.length; at++) places[((keys[at] >>> shift) & (RADIX - 1)) + 1]++;
  for (let digit = 1; digit < RADIX; digit++) places[digit] += places[digit - 1];
  for (let at = 0; at < keys.length; at++) {
    const place = places[(keys[at] >>> shift) & (RADIX - 1)]++;
    toSlots[place] = slots[at];
    toKeys[place] = keys[at];
  }
}
