import { byteSum, EQUALS, SEPARATOR, wholeIn } from "./wire.ts";

/** Longest body of a message, in bytes. Orders have a few hundred. */
export const BODY_BYTES_MAX = 65_536;

const BEGIN = "8=FIX";
/** Begin string and length, which the message's type must follow; a longer beginning is none. Engines may pad the length. */
const HEAD = new RegExp(`8=FIX[^${SEPARATOR}]{1,12}${SEPARATOR}9=\\d{1,10}${SEPARATOR}(?=35=)`, "y");
const HEAD_BYTES_MAX = 39;
const TRAILER = new RegExp(`10=\\d{3}${SEPARATOR}`, "y");
const CHECKSUM_BYTES = 7;
const NO_BYTES: Buffer = Buffer.alloc(0);

/**
 * Cuts a stream of bytes into messages. As the standard says, it skips a message whose length or checksum is wrong,
 * and continues at the next one that begins. It keeps no more than one message of the greatest length.
 */
export class FrameReader {
  #bytes: Buffer = NO_BYTES;
  /** Number of messages that were skipped because they were garbled. */
  garbledCount = 0;

  /** Number of bytes that wait for the rest of their message. */
  get waitingBytes(): number {
    return this.#bytes.length;
  }

  /** @returns the whole messages that have arrived, with one character for each byte */
  push(chunk: Buffer): string[] {
    const bytes = this.#bytes.length === 0 ? chunk : Buffer.concat([this.#bytes, chunk]);
    const all = bytes.toString("latin1");
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const messages: string[] = [];
    let at = 0;
    for (;;) {
      const begin = all.indexOf(BEGIN, at);
      if (begin < 0) {
        // The next message may have begun with the last bytes.
        at = Math.max(at, bytes.length - BEGIN.length + 1);
        break;
      }
      at = begin;
      const end = this.#endOf(all, begin);
      if (end === undefined) break;
      if (end === GARBLED) {
        this.garbledCount++;
        at = begin + BEGIN.length;
        continue;
      }
      // A message with a wrong checksum is skipped whole, so that no byte is summed twice.
      const isWhole = wholeIn(all, end - 4, end - 1) === byteSum(view, begin, end - CHECKSUM_BYTES);
      // A copy: an id that is cut from the message keeps it in memory, and should not keep the whole chunk.
      if (isWhole) messages.push(bytes.toString("latin1", begin, end));
      else this.garbledCount++;
      at = end;
    }
    this.#bytes = at === bytes.length ? NO_BYTES : Buffer.from(bytes.subarray(at)); // A copy frees the large chunk.
    return messages;
  }

  /** @returns undefined if a part of the message has not arrived yet */
  #endOf(all: string, begin: number): number | undefined {
    HEAD.lastIndex = begin;
    if (!HEAD.test(all)) return all.length - begin < HEAD_BYTES_MAX ? undefined : GARBLED;
    let lengthAt = HEAD.lastIndex - 2;
    while (all.charCodeAt(lengthAt - 1) !== EQUALS) lengthAt--;
    const bodyBytes = wholeIn(all, lengthAt, HEAD.lastIndex - 1);
    if (bodyBytes > BODY_BYTES_MAX) return GARBLED;
    TRAILER.lastIndex = HEAD.lastIndex + bodyBytes;
    const end = TRAILER.lastIndex + CHECKSUM_BYTES;
    if (end > all.length) return undefined;
    return TRAILER.test(all) ? end : GARBLED;
  }
}

const GARBLED = -1;
