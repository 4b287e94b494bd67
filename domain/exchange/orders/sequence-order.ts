import type { OrderFields } from "./order-fields.ts";

/** Values of a digit: the counts of all fit into the processor's first cache. */
const RADIX = 2_048;

/**
 * Sorts orders by their sequence, digit by digit from the lowest: a snapshot sorts millions of them, and comparisons would
 * take most of its time.
 *
 * @param unsorted slots; the function overwrites them
 */
export function bySequence(fields: Pick<OrderFields, "sequence">, unsorted: Int32Array): Int32Array {
  const { length } = unsorted;
  let slots = unsorted;
  let sequences = new Float64Array(length);
  let highest = 0;
  for (let at = 0; at < length; at++) {
    sequences[at] = fields.sequence(slots[at]);
    highest = Math.max(highest, sequences[at]);
  }
  let nextSlots: Int32Array = new Int32Array(length);
  let nextSequences = new Float64Array(length);
  for (let unit = 1; unit <= highest; unit *= RADIX) {
    const places = firstPlaces(sequences, unit);
    for (let at = 0; at < length; at++) {
      const place = places[digitOf(sequences[at], unit)]++;
      nextSlots[place] = slots[at];
      nextSequences[place] = sequences[at];
    }
    [slots, nextSlots] = [nextSlots, slots];
    [sequences, nextSequences] = [nextSequences, sequences];
  }
  return slots;
}

/** Returns for each value of a digit the place of the first sequence that has it. */
function firstPlaces(sequences: Float64Array, unit: number): Int32Array {
  const places = new Int32Array(RADIX + 1);
  for (let at = 0; at < sequences.length; at++) places[digitOf(sequences[at], unit) + 1]++;
  for (let digit = 1; digit < RADIX; digit++) places[digit] += places[digit - 1];
  return places;
}

/** The division by a power of two is exact, and `&` keeps the low bits of any integer. */
function digitOf(sequence: number, unit: number): number {
  return (sequence / unit) & (RADIX - 1);
}
