import { GroupedRecords } from "@lockstep/domain/contract/values/grouped-records";
import type { EventTime } from "@lockstep/domain/contract/projection";

/**
 * An event in a list, little-endian, 8-aligned:
 *
 *     0 u32 length     with this header and its padding
 *     4 u16 step       then u16 zero
 *     8 u53 position
 *    16 u53 timeUs     cluster time
 *    24 an SBE message, zero padding
 */
export const EVENT_HEADER_BYTES = 24;

const HEADER_WORDS = 6;
const TWO_TO_32 = 4_294_967_296;

/** Events of a channel that are not committed yet, by the key of their list. Hot path of the history's thread. */
export class GatheredEvents extends GroupedRecords {
  /**
   * @param message memory that reaches to the message's next multiple of 8 bytes
   * @param from index of the message's first word
   * @param length bytes of the message
   */
  append(key: number, message: Int32Array, from: number, length: number, at: EventTime): void {
    const size = HEADER_WORDS + (((length + 7) >> 3) << 1);
    const event = 2 * this.claim(key, size >> 1);
    const { words } = this;
    const { position, timeUs } = at;
    words[event] = 4 * size;
    words[event + 1] = at.step;
    words[event + 2] = position; // Takes the low 32 bits.
    words[event + 3] = position / TWO_TO_32; // Truncates.
    words[event + 4] = timeUs;
    words[event + 5] = timeUs / TWO_TO_32;
    const end = event + size;
    for (let read = from, written = event + HEADER_WORDS; written < end; read += 2, written += 2) {
      const low = message[read];
      const high = message[read + 1];
      words[written] = low;
      words[written + 1] = high;
    }
    // The bytes behind the message may be those of an earlier one.
    const restBits = 8 * (length & 7);
    if (restBits === 0) return;
    if (restBits < 32) words[end - 2] &= (1 << restBits) - 1;
    words[end - 1] &= restBits <= 32 ? 0 : (1 << (restBits - 32)) - 1;
  }
}
