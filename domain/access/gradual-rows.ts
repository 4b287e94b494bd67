import type { GradualCopy } from "../contract/context.ts";
import { readUtf8, utf8Length, writeUtf8 } from "../contract/values/text.ts";

/** About a millisecond of work. */
const STEP_ROWS = 256;
const USUAL_ROW_BYTES = 128;

/** Copies immutable rows of texts, integers, flags and bytes for the snapshot's thread, a few between two commands. */
export class GradualRows implements GradualCopy {
  /** Slices of the rows as JSON. */
  readonly buffers: ArrayBuffer[] = [];
  readonly bytes: number;

  constructor(private readonly rows: readonly object[]) {
    this.bytes = rows.length * USUAL_ROW_BYTES;
  }

  step(): boolean {
    const from = this.buffers.length * STEP_ROWS;
    const text = JSON.stringify(
      this.rows.slice(from, from + STEP_ROWS),
      function (this: Record<string, unknown>, name, value: unknown) {
        const original = this[name]; // A Buffer has already turned itself into something else.
        return original instanceof Uint8Array ? [...original] : value;
      },
    );
    const buffer = new ArrayBuffer(utf8Length(text));
    writeUtf8(new DataView(buffer), 0, text);
    this.buffers.push(buffer);
    return from + STEP_ROWS >= this.rows.length;
  }
}

/** Reads the `buffers` of a complete copy. */
export function* copiedRows(buffers: readonly ArrayBuffer[]): Iterable<object> {
  for (const buffer of buffers) {
    const rows = JSON.parse(readUtf8(new DataView(buffer), 0, buffer.byteLength)) as Record<
      string,
      unknown
    >[];
    for (const row of rows) {
      for (const [name, value] of Object.entries(row)) {
        if (Array.isArray(value)) row[name] = new Uint8Array(value);
      }
      yield row;
    }
  }
}
