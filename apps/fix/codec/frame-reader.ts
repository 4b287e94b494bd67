import { SEPARATOR } from "./message.ts";

/** Longest body of a message, in bytes. Orders have a few hundred. */
export const BODY_BYTES_MAX = 65_536;

const BEGIN = Buffer.from("8=FIX");
/** Begin string and length, which the message's type must follow; a longer beginning is none. */
const HEAD = new RegExp(`^(8=FIX[^${SEPARATOR}]{1,12}${SEPARATOR}9=(\\d{1,6})${SEPARATOR})35=`);
const HEAD_BYTES_MAX = 35;
const TRAILER = new RegExp(`^10=\\d{3}${SEPARATOR}$`);
const CHECKSUM_BYTES = 7;

/**
 * Cuts a stream of bytes into messages. As the standard says, it skips a message whose length or checksum is wrong,
 * and continues at the next one that begins. It keeps no more than one message of the greatest length.
 */
export class FrameReader {
  #bytes: Buffer = Buffer.alloc(0);
  /** Number of messages that were skipped because they were garbled. */
  garbledCount = 0;

  /** Number of bytes that wait for the rest of their message. */
  get waitingBytes(): number {
    return this.#bytes.length;
  }

  /** @returns the whole messages that have arrived, with one character for each byte */
  push(chunk: Buffer): string[] {
    const bytes = this.#bytes.length === 0 ? chunk : Buffer.concat([this.#bytes, chunk]);
    const messages: string[] = [];
    let at = 0;
    for (;;) {
      const begin = bytes.indexOf(BEGIN, at);
      if (begin < 0) {
        // The next message may have begun with the last bytes.
        at = Math.max(at, bytes.length - BEGIN.length + 1);
        break;
      }
      at = begin;
      const end = this.#endOf(bytes, begin);
      if (end === undefined) break;
      if (end === GARBLED) {
        this.garbledCount++;
        at = begin + BEGIN.length;
        continue;
      }
      // A message with a wrong checksum is skipped whole, so that no byte is summed twice.
      const text = bytes.toString("latin1", begin, end);
      if (Number(text.slice(-4, -1)) === sumOf(bytes, begin, end - CHECKSUM_BYTES)) messages.push(text);
      else this.garbledCount++;
      at = end;
    }
    this.#bytes = Buffer.from(bytes.subarray(at)); // A copy, so that the large chunk can be freed.
    return messages;
  }

  /** @returns undefined if a part of the message has not arrived yet */
  #endOf(bytes: Buffer, begin: number): number | undefined {
    const head = bytes.toString("latin1", begin, begin + HEAD_BYTES_MAX);
    const found = HEAD.exec(head);
    if (found === null) return head.length < HEAD_BYTES_MAX ? undefined : GARBLED;
    const bodyBytes = Number(found[2]);
    if (bodyBytes > BODY_BYTES_MAX) return GARBLED;
    const bodyEnd = begin + found[1]!.length + bodyBytes;
    const end = bodyEnd + CHECKSUM_BYTES;
    if (end > bytes.length) return undefined;
    return TRAILER.test(bytes.toString("latin1", bodyEnd, end)) ? end : GARBLED;
  }
}

const GARBLED = -1;

function sumOf(bytes: Buffer, begin: number, end: number): number {
  let sum = 0;
  for (let at = begin; at < end; at++) sum += bytes[at]!;
  return sum & 255;
}
