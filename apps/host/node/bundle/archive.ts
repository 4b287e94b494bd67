import { openSync, readSync, renameSync, writeFileSync } from "node:fs";

const LENGTH_BYTES = 4;

type Extents = Readonly<Record<string, readonly [offset: number, length: number]>>;

/**
 * Named parts in one file: the length of their table, the table as JSON, and the parts. The file stays open, so a running
 * node keeps reading the code that it started with when a build replaces the file.
 */
export class Archive {
  readonly #file: number;
  readonly #extents: Extents;
  readonly #partsOffset: number;

  constructor(path: string) {
    this.#file = openSync(path, "r");
    const tableBytes = this.#read(0, LENGTH_BYTES).readUInt32LE();
    this.#extents = JSON.parse(this.#read(LENGTH_BYTES, tableBytes).toString()) as Extents;
    this.#partsOffset = LENGTH_BYTES + tableBytes;
  }

  part(name: string): Buffer | undefined {
    if (!Object.hasOwn(this.#extents, name)) return undefined;
    const [offset, length] = this.#extents[name];
    return this.#read(this.#partsOffset + offset, length);
  }

  #read(offset: number, length: number): Buffer {
    const bytes = Buffer.allocUnsafeSlow(length);
    if (readSync(this.#file, bytes, 0, length, offset) === length) return bytes;
    throw new Error("a file in .bundle is truncated: delete that folder, and run npm run build");
  }
}

/** Replaces the file atomically. */
export function writeArchive(path: string, parts: ReadonlyMap<string, Uint8Array>): void {
  let end = 0;
  const extents = [...parts].map(([name, { length }]) => [name, [(end += length) - length, length]]);
  const table = Buffer.from(JSON.stringify(Object.fromEntries(extents)));
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32LE(table.length);
  const temporary = `${path}.${process.pid}`;
  writeFileSync(temporary, Buffer.concat([length, table, ...parts.values()]), { flush: true });
  renameSync(temporary, path);
}
