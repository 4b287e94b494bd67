const THOUSANDTHS = Array.from({ length: 1_000 }, (_, rest) => String(rest).padStart(3, "0"));

/** Writes an id. V8 takes twice as long for one beyond 32 bits, such as an order's, as for its two parts. */
export function idText(id: number | bigint): string {
  if (typeof id !== "number" || id < 2 ** 31 || id >= 1_000 * 2 ** 31) return `${id}`;
  const thousands = (id / 1_000) | 0;
  return `${thousands}${THOUSANDTHS[(id - 1_000 * thousands) | 0]}`;
}
