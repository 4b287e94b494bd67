import type { History, Table } from "../../contract/projection.ts";
import { keyNumberOf, lookupNumberOf } from "../../contract/values/personal.ts";
import type { Buyer } from "./order-book.ts";
import { spellingsOf, wordsOf } from "./searchable.ts";

export type BuyerRow = Buyer & { readonly orderId: number };

/** The buyers of consecutive orders. */
interface Block {
  /** The newest first. */
  readonly buyers: readonly { readonly orderId: number; readonly text: string }[];
  /** Bloom filter of the texts' trigrams. */
  readonly filter: Uint8Array;
  /** Keys that have decrypted the texts. */
  readonly keyNumbers: readonly number[];
  /** Keys by which the buyers are found. */
  readonly lookupNumbers: readonly number[];
}

const BLOCK_ORDERS = 64;
/** The buyers of a block set about an eighth of the bits. */
const FILTER_BITS_LOG2 = 13;

/**
 * Finds buyers by parts of their name and address. A search tests one filter for each block, and reads only those that may match.
 *
 * Rows must not have plain text, or anything derived from it, so the index is only in memory. A block is decrypted in the
 * background, or by the search that reaches it first. It is dropped as a whole when one of its rows changes or one of its keys is erased.
 */
export class BuyerIndex {
  private readonly blocks = new Map<number, Block>();
  /** Blocks that have or had buyers, in ascending order; undefined until the first use. */
  private blockNumbers: number[] | undefined;

  constructor(
    private readonly history: Pick<History, "reveal">,
    private readonly rows: Pick<Table<BuyerRow>, "range">,
  ) {}

  /** Notes that the row of an order was set or deleted. */
  changed(orderId: number): void {
    const { blocks, blockNumbers } = this;
    if (blockNumbers === undefined) return;
    const number = blockOf(orderId);
    if (blocks.delete(number)) return;
    const before = blockNumbers.findLastIndex((each) => each <= number);
    if (blockNumbers[before] !== number) blockNumbers.splice(before + 1, 0, number);
  }

  /** Decrypts the newest block that is missing. @returns false if there was none */
  prepare(): boolean {
    const missing = this.numbers().findLast((number) => !this.blocks.has(number));
    if (missing !== undefined) this.block(missing);
    return missing !== undefined;
  }

  dropErased(isErased: (keyNumber: number) => boolean): void {
    for (const [number, { keyNumbers }] of this.blocks) {
      if (keyNumbers.some(isErased)) this.blocks.delete(number);
    }
  }

  /** Lists the orders whose buyer has each word of a search, the newest first. For queries only. */
  *matching(search: string, beforeOrderId: number = Infinity): Generator<number> {
    const words = wordsOf(search);
    const bits = words.flatMap(trigramBitsOf);
    const numbers = this.numbers();
    for (let at = numbers.length - 1; at >= 0; at--) {
      if (numbers[at] > blockOf(beforeOrderId)) continue;
      const { buyers, filter } = this.block(numbers[at]);
      if (!bits.every((bit) => (filter[bit >> 3] & (1 << (bit & 7))) !== 0)) continue;
      for (const { orderId, text } of buyers) {
        if (orderId < beforeOrderId && words.every((word) => text.includes(word))) yield orderId;
      }
    }
  }

  /** Lists rows among which are all that have one of these lookup keys, the oldest first. For queries only. */
  *around(lookupNumbers: ReadonlySet<number>): Generator<BuyerRow> {
    for (const number of this.numbers()) {
      if (this.block(number).lookupNumbers.some((each) => lookupNumbers.has(each))) {
        yield* this.rowsOf(number);
      }
    }
  }

  private numbers(): readonly number[] {
    if (this.blockNumbers !== undefined) return this.blockNumbers;
    const numbers: number[] = [];
    for (;;) {
      const from = [((numbers.at(-1) ?? -1) + 1) * BLOCK_ORDERS];
      const [next] = this.rows.range({ from, to: [Number.MAX_SAFE_INTEGER] });
      if (next === undefined) return (this.blockNumbers = numbers);
      numbers.push(blockOf(next.value.orderId));
    }
  }

  private block(number: number): Block {
    const known = this.blocks.get(number);
    if (known !== undefined) return known;
    const [keyNumbers, lookupNumbers] = [new Set<number>(), new Set<number>()];
    const reveal = (value: string): string => {
      const [text, keyNumber] = [this.history.reveal(value), keyNumberOf(value)];
      if (text !== "" && keyNumber !== undefined) {
        keyNumbers.add(keyNumber);
        lookupNumbers.add(lookupNumberOf(value)!);
      }
      return text;
    };
    const buyers = this.rowsOf(number)
      .toReversed()
      .map(({ orderId, name, mail }) => ({ orderId, text: spellingsOf(`${reveal(name)} ${reveal(mail)}`) }));
    const filter = new Uint8Array((1 << FILTER_BITS_LOG2) / 8);
    for (const { text } of buyers) for (const bit of trigramBitsOf(text)) filter[bit >> 3] |= 1 << (bit & 7);
    const block = { buyers, filter, keyNumbers: [...keyNumbers], lookupNumbers: [...lookupNumbers] };
    this.blocks.set(number, block);
    return block;
  }

  private rowsOf(number: number): BuyerRow[] {
    const range = { from: [number * BLOCK_ORDERS], to: [(number + 1) * BLOCK_ORDERS] };
    return Array.from(this.rows.range(range), ({ value }) => value);
  }
}

const blockOf = (orderId: number): number => Math.floor(orderId / BLOCK_ORDERS);

/** Returns the bit of a filter for each three consecutive characters, by Fibonacci hashing. */
function trigramBitsOf(text: string): number[] {
  const bits: number[] = [];
  for (let at = 2; at < text.length; at++) {
    const trigram = (text.charCodeAt(at - 2) << 20) ^ (text.charCodeAt(at - 1) << 10) ^ text.charCodeAt(at);
    bits.push(Math.imul(trigram, 0x9e37_79b1) >>> (32 - FILTER_BITS_LOG2));
  }
  return bits;
}
