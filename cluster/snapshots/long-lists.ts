// `postMessage` clones about a million rows a second, in one turn. So the long lists of a state's copy go to the snapshot's
// thread ahead of the rest, a slice at a time, whichever service has them.
import type { GradualCopy } from "@lockstep/domain/contract/context";
import { compiled } from "@lockstep/domain/contract/services/declaration/row-functions";

/** Rows of one message, and the most that stay in the copy. */
export const SLICE_ROWS = 256;
const ESTIMATED_ROW_BYTES = 128;
/** Levels of a copy that are searched. A copy may have cycles. */
const DEPTH_MAX = 8;

/** Next rows of the list with that index. */
export interface ListSlice {
  readonly list: number;
  /** Properties of each row, if all rows are plain objects with the same ones. */
  readonly names?: readonly string[];
  /** The rows; with `names`, the values of one row after the other, which are cloned in a third of the time. */
  readonly values: readonly unknown[];
}

/** Takes the long lists out of a copy, and sends them in steps. The copy itself is not changed: it shares rows with the state. */
export class LongLists<Copy> implements GradualCopy {
  /** The copy with an empty list in the place of each long one. */
  readonly rest: Copy;
  /** Those empty lists. A message with them and `rest` keeps their identity, so the receiver can fill them. */
  readonly places: unknown[][] = [];
  readonly buffers: readonly ArrayBuffer[] = [];
  private readonly lists: (readonly unknown[])[] = [];
  private list = 0;
  private sentCount = 0;

  constructor(
    copy: Copy,
    private readonly send: (slice: ListSlice) => void,
  ) {
    this.rest = this.without(copy, DEPTH_MAX) as Copy;
  }

  get bytes(): number {
    return this.lists.reduce((sum, { length }) => sum + length * ESTIMATED_ROW_BYTES, 0);
  }

  step(): boolean {
    const rows = this.lists[this.list];
    if (rows === undefined) return true;
    this.send(sliceOf(this.list, rows.slice(this.sentCount, (this.sentCount += SLICE_ROWS))));
    if (this.sentCount >= rows.length) [this.list, this.sentCount] = [this.list + 1, 0];
    return this.list === this.lists.length;
  }

  private without(value: unknown, depth: number): unknown {
    if (typeof value !== "object" || value === null || isMemory(value) || depth === 0) return value;
    if (Array.isArray(value) && value.length > SLICE_ROWS) {
      if (isMemory(value[0])) return value; // Memory moves or is shared, and a slice would copy it.
      this.lists.push(value);
      return this.places[this.places.push([]) - 1];
    }
    let result = value;
    for (const [name, member] of Object.entries(value)) {
      const rest = this.without(member, depth - 1);
      if (Object.is(rest, member)) continue;
      if (result === value) result = Array.isArray(value) ? [...value] : { ...value };
      Reflect.set(result, name, rest);
    }
    return result;
  }
}

/** Collects slices in the receiving thread. */
export class ReceivedLists {
  private slices: { readonly list: number; readonly rows: readonly unknown[] }[] = [];
  /** Functions that make a row of its values, by the text of its names. */
  private readonly makers = new Map<string, RowMaker>();

  add({ list, names, values }: ListSlice): void {
    if (names === undefined) return void this.slices.push({ list, rows: values });
    const make = this.makers.getOrInsertComputed(JSON.stringify(names), () => makerOf(names));
    const rows: object[] = [];
    for (let at = 0; at < values.length; at += names.length) rows.push(make(values, at));
    this.slices.push({ list, rows });
  }

  /** Moves the rows into the `places` of their copy. */
  fill(places: readonly unknown[][]): void {
    for (const { list, rows } of this.slices) places[list]!.push(...rows);
    this.slices = [];
  }
}

type RowMaker = (values: readonly unknown[], at: number) => object;

function sliceOf(list: number, rows: readonly unknown[]): ListSlice {
  const names = isPlain(rows[0]) ? Object.keys(rows[0]) : [];
  const values: unknown[] = [];
  const addValues = (row: unknown): boolean => {
    if (!isPlain(row)) return false;
    let count = 0;
    for (const name in row) {
      if (name !== names[count++]) return false;
      values.push(row[name]);
    }
    return count === names.length;
  };
  const isFlat = names.length > 0 && !names.includes("__proto__") && rows.every(addValues);
  return isFlat ? { list, names, values } : { list, values: rows };
}

function makerOf(names: readonly string[]): RowMaker {
  const members = names.map((name, nth) => `${JSON.stringify(name)}: values[at + ${nth}]`);
  return compiled("values, at", `({ ${members.join(", ")} })`);
}

const isPlain = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;

const isMemory = (value: unknown): boolean => ArrayBuffer.isView(value) || value instanceof ArrayBuffer;
