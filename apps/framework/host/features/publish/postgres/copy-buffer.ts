import { dateOf } from "@lockstep/gateway/http/csv";

const [TAB, NEWLINE, BACKSLASH, ZERO] = [9, 10, 92, 48];
/** PostgreSQL's texts cannot hold the character 0. */
const ESCAPES: Readonly<Record<string, string>> = {
  "\\": "\\\\",
  "\t": "\\t",
  "\n": "\\n",
  "\r": "\\r",
  "\0": "\uFFFD",
};
/** Room for a cell that is no text. */
const NUMBER_BYTES_MAX = 32;
const BILLION = 1_000_000_000;

/** Rows in the text format of PostgreSQL's `COPY`. They are written as bytes, because joining texts costs several times more. */
export class CopyBuffer {
  private memory = Buffer.allocUnsafe(4_096);
  private length = 0;
  /** Many events in a row have the same time. */
  private lastTime = { timeUs: -1, text: "" };

  /** Valid until `clear`. */
  get bytes(): Buffer {
    return this.memory.subarray(0, this.length);
  }

  clear(): void {
    this.length = 0;
  }

  /** Each cell ends with a tab, and the last one's becomes the end of the line. */
  endRow(): void {
    this.memory[this.length - 1] = NEWLINE;
  }

  none(): void {
    const memory = this.reserve(3);
    memory[this.length++] = BACKSLASH;
    memory[this.length++] = 78; // N
    memory[this.length++] = TAB;
  }

  /** Writes `1050e-2` for 1050 with two places, which PostgreSQL stores as 10.50. @param value a safe integer */
  decimal(value: number, places: number): void {
    const memory = this.reserve(NUMBER_BYTES_MAX);
    if (value < 0) memory[this.length++] = 45; // -
    const size = Math.abs(value);
    if (size < BILLION) this.digits(size | 0, 1);
    else {
      const low = size % BILLION;
      this.digits(((size - low) / BILLION) | 0, 1);
      this.digits(low | 0, 9);
    }
    if (places > 0) {
      memory[this.length++] = 101; // e
      memory[this.length++] = 45;
      this.digits(places, 1);
    }
    memory[this.length++] = TAB;
  }

  time(timeUs: number): void {
    if (timeUs !== this.lastTime.timeUs) this.lastTime = { timeUs, text: dateOf(timeUs) };
    this.text(this.lastTime.text);
  }

  text(text: string): void {
    const memory = this.reserve(3 * text.length + 1);
    let end = this.length;
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (code < 32 || code > 126 || code === BACKSLASH) {
        const escaped = text.replaceAll(/[\\\t\n\r\0]/g, (mark) => ESCAPES[mark]);
        end = this.length + memory.write(escaped, this.length);
        break;
      }
      memory[end++] = code;
    }
    memory[end] = TAB;
    this.length = end + 1;
  }

  private digits(value: number, countMin: number): void {
    let count = 1;
    for (let bound = 10; count < 9 && value >= bound; bound *= 10) count++;
    const { memory, length: begin } = this;
    this.length += Math.max(count, countMin);
    for (let at = this.length - 1, rest = value; at >= begin; at--, rest = (rest / 10) | 0) {
      memory[at] = ZERO + (rest % 10);
    }
  }

  private reserve(size: number): Buffer {
    if (this.length + size > this.memory.length) {
      this.memory = Buffer.concat([this.bytes], 2 * (this.length + size));
    }
    return this.memory;
  }
}
