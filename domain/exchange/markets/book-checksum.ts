import { BUY, type OrderBook, SELL } from "./order-book.ts";
import { NO_BID, NO_OFFER } from "./price-ladder.ts";

/** Levels of each side in the checksum. */
const LEVELS = 10;

/**
 * Computes the CRC-32 of the ten best levels of both sides, for comparison with a copy of the book. Its input
 * is the text "bid:lots:offer:lots:bid:lots…", the best levels first, without the missing levels of a side.
 * Cold.
 */
export function bookChecksum(
  book: Pick<OrderBook, "bestBid" | "bestOffer" | "behind" | "quantityAt">,
): number {
  const parts: number[] = [];
  let [bid, offer] = [book.bestBid, book.bestOffer];
  for (let level = 0; level < LEVELS; level++) {
    if (bid !== NO_BID) {
      parts.push(bid, book.quantityAt(BUY, bid));
      bid = book.behind(BUY, bid);
    }
    if (offer !== NO_OFFER) {
      parts.push(offer, book.quantityAt(SELL, offer));
      offer = book.behind(SELL, offer);
    }
  }
  return crc32(parts.join(":"));
}

/** Remainders of the 256 bytes. */
const remainders = Int32Array.from({ length: 256 }, (_, byte) => {
  for (let bit = 0; bit < 8; bit++) byte = (byte >>> 1) ^ (0xedb8_8320 & -(byte & 1));
  return byte;
});

function crc32(text: string): number {
  let crc = -1;
  for (let at = 0; at < text.length; at++) {
    crc = (crc >>> 8) ^ remainders[(crc ^ text.charCodeAt(at)) & 0xff];
  }
  return ~crc >>> 0;
}
