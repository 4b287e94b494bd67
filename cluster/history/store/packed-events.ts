import { EVENT_HEADER_BYTES } from "../gathered-events.ts";

/*
 * The stored form of a stretch of events (gathered-events.ts). Events of one list mostly repeat each other: the header,
 * the account, the market, the upper half of every number. So an event keeps only the 32-bit words in which it differs from
 * its model, the last event of the same template. In words:
 *
 *     bytes of the stretch, or RAW if its bytes follow as they are
 *     for each event: its size x 256 + its model's slot; then for each 32 further words a mask, and those that differ
 *
 * Hot path of the history's thread.
 */

const RAW = -1;
const SLOTS = 256;
const EVENT_BYTES_MAX = 2 ** 24;
/** The word whose upper half is the template id. */
const TEMPLATE_WORD = EVENT_HEADER_BYTES / 4;

/** First word of the last event in each slot, or -1. A shorter model runs on into later words, which both sides know. */
const models = new Int32Array(SLOTS);
let scratch = new Int32Array(65_536);

/** @returns bytes that are valid until the next call */
export function packEvents(stretch: Uint8Array): Buffer {
  const { length } = stretch;
  const packed = scratchFor(2 * length);
  const { buffer, byteOffset } = stretch.byteOffset % 4 === 0 ? stretch : new Uint8Array(stretch);
  const end = length % 4 === 0 ? packWords(new Int32Array(buffer, byteOffset, length / 4), packed) : RAW;
  packed[0] = end === RAW ? RAW : length;
  const bytes = Buffer.from(packed.buffer, 0, end === RAW ? 4 + length : 4 * end);
  if (end === RAW) bytes.set(stretch, 4);
  return bytes;
}

export function unpackEvents(bytes: Buffer): Uint8Array {
  const length = bytes.readInt32LE(0);
  if (length === RAW) return new Uint8Array(bytes.subarray(4));
  const packed = scratchFor(bytes.length);
  new Uint8Array(packed.buffer).set(bytes); // Aligns them.
  const stretch = Buffer.allocUnsafe(length);
  unpackWords(packed, new Int32Array(stretch.buffer, stretch.byteOffset, length / 4));
  return stretch;
}

/** @returns the end of the packed words; RAW if the words are not events */
function packWords(words: Int32Array, packed: Int32Array): number {
  models.fill(-1);
  let written = 1;
  for (let event = 0, end = 0; event < words.length; event = end) {
    const bytes = words[event];
    end = event + (bytes >> 2);
    if (bytes <= EVENT_HEADER_BYTES || bytes >= EVENT_BYTES_MAX || (bytes & 3) !== 0 || end > words.length) {
      return RAW;
    }
    const slot = (words[event + TEMPLATE_WORD] >> 16) & (SLOTS - 1);
    const distance = models[slot] < 0 ? 0 : event - models[slot];
    const modelBits = distance === 0 ? 0 : -1; // Without a model, zeros are left out.
    models[slot] = event;
    packed[written++] = (bytes << 6) | slot;
    for (let from = event + 1; from < end; from += 32) {
      const maskAt = written++;
      const to = Math.min(from + 32, end);
      let mask = 0;
      for (let at = from, bit = 1; at < to; at = (at + 1) | 0, bit <<= 1) {
        const word = words[at];
        if (word === (words[(at - distance) | 0] & modelBits)) continue;
        packed[written++] = word;
        mask |= bit;
      }
      packed[maskAt] = mask;
    }
  }
  return written;
}

function unpackWords(packed: Int32Array, words: Int32Array): void {
  models.fill(-1);
  let read = 1;
  for (let event = 0, end = 0; event < words.length; event = end) {
    const head = packed[read++];
    const slot = head & (SLOTS - 1);
    const distance = models[slot] < 0 ? 0 : event - models[slot];
    const modelBits = distance === 0 ? 0 : -1;
    models[slot] = event;
    end = event + (head >> 8);
    words[event] = 4 * (head >> 8);
    for (let from = event + 1; from < end; from += 32) {
      const to = Math.min(from + 32, end);
      for (let at = from, mask = packed[read++]; at < to; at++, mask >>= 1) {
        words[at] = (mask & 1) === 0 ? words[at - distance] & modelBits : packed[read++];
      }
    }
  }
}

function scratchFor(bytes: number): Int32Array {
  if (scratch.byteLength < bytes) scratch = new Int32Array(Math.ceil(bytes / 4));
  return scratch;
}
