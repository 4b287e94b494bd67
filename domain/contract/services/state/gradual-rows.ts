import type { GradualCopy } from "../../context.ts";
import { readUtf8, utf8Length, writeUtf8 } from "../../values/text.ts";

/** About a millisecond of work. */
const STEP_ROWS = 256;
const ESTIMATED_ROW_BYTES = 128;
/** Members that stand for the values which JSON lacks. No field has such a name. */
const [BYTES, BIGINT] = ["(bytes)", "(bigint)"];

/** Copies immutable rows of plain values for the snapshot's thread, a few between two commands. */
export class GradualRows implements GradualCopy {
  /** Slices of the rows as JSON. */
  readonly buffers: ArrayBuffer[] = [];
  readonly bytes: number;

  /** @param onEnd called once the rows may change again */
  constructor(
    private readonly rows: readonly unknown[],
    private readonly onEnd?: () => void,
  ) {
    this.bytes = rows.length * ESTIMATED_ROW_BYTES;
  }

  step(): boolean {
    const from = this.buffers.length * STEP_ROWS;
    const text = JSON.stringify(
      this.rows.slice(from, from + STEP_ROWS),
      function (this: Record<string, unknown>, name, value: unknown) {
        const original = this[name]; // A Buffer has already turned itself into something else.
        if (original instanceof Uint8Array) return { [BYTES]: [...original] };
        return typeof value === "bigint" ? { [BIGINT]: `${value}` } : (value ?? null);
      },
    );
    const buffer = new ArrayBuffer(utf8Length(text));
    writeUtf8(new DataView(buffer), 0, text);
    this.buffers.push(buffer);
    const isComplete = from + STEP_ROWS >= this.rows.length;
    if (isComplete) this.onEnd?.();
    return isComplete;
  }
}

/** Reads the `buffers` of a complete copy. */
export function* copiedRows(buffers: readonly ArrayBuffer[]): Iterable<object> {
  for (const buffer of buffers) {
    yield* revived(JSON.parse(readUtf8(new DataView(buffer), 0, buffer.byteLength))) as object[];
  }
}

function revived(json: unknown): unknown {
  if (typeof json !== "object" || json === null) return json ?? undefined;
  const members = json as Record<string, unknown>;
  if (BYTES in members) return new Uint8Array(members[BYTES] as number[]);
  if (BIGINT in members) return BigInt(members[BIGINT] as string);
  for (const name of Object.keys(members)) members[name] = revived(members[name]);
  return members;
}
