import { Packr } from "msgpackr";
import { readKey, writeKey } from "ordered-binary";
import type { RowKey, RowRange } from "@lockstep/domain/contract/projection";
import { formatOf, seal } from "../../checksum.ts";
import type { SortedValues, StoreFormat } from "../history-store.ts";
import { BlockTree, type StoredValue } from "./block-tree.ts";
import { type BlockReference, type BlockStore, type ByteString, CheckedBlocks } from "./blocks.ts";
import { HistoryDamagedError } from "./history-damage.ts";
import { packEvents, unpackEvents } from "./packed-events.ts";

/** Block 0, the only one with its own checksum: u32 checksum, u32 magic, u32 format, then this as JSON. */
interface Superblock {
  readonly lastId: number;
  readonly root?: BlockReference | undefined;
  /** Field names of rows, which refer to them by number. */
  readonly structures: object[];
}

const SUPERBLOCK = 0;
const MAGIC = 0x54_53_49_48; // "HIST"
const FORMAT = 6;
const HEADER_BYTES = 12;

/** A history's rows and events in a `BlockTree`: every read is right, or throws HistoryDamagedError. */
export class CheckedStore implements StoreFormat {
  readonly rows: SortedValues<object>;
  readonly events: SortedValues<Uint8Array>;
  private readonly blocks: CheckedBlocks;
  private readonly tree: BlockTree;
  private structures: object[];

  /** Writes an empty history. Call it in a transaction. */
  static create(store: BlockStore): void {
    writeSuperblock(store, { lastId: SUPERBLOCK, structures: [] });
  }

  constructor(private readonly store: BlockStore) {
    const { lastId, root, structures } = readSuperblock(store);
    this.structures = structures;
    this.blocks = new CheckedBlocks(store, lastId);
    this.tree = new BlockTree(this.blocks, root);
    const packr = new Packr({
      copyBuffers: true,
      getStructures: () => this.structures.map((names) => [...(names as string[])]),
      saveStructures: (all) => void (this.structures = [...all]),
    });
    this.rows = new TreeValues<object>(this.tree, "r", {
      encode: (row) => packr.pack(row),
      decode: (bytes) => packr.unpack(bytes) as object,
    });
    this.events = new TreeValues(this.tree, "e", { encode: packEvents, decode: unpackEvents });
  }

  transaction(work: () => void): void {
    const { store, tree, blocks } = this;
    const { root } = tree;
    try {
      store.transaction(() => {
        work();
        tree.flush();
        writeSuperblock(store, { lastId: blocks.lastId, root: tree.root, structures: this.structures });
      });
    } catch (error) {
      tree.rollBack(root);
      throw error;
    }
  }

  verify(goesOn: () => boolean = () => true): void {
    let first: HistoryDamagedError | undefined;
    for (const error of this.tree.scrub()) {
      first ??= error; // Worse damage may follow.
      if (!goesOn()) break;
    }
    if (first !== undefined) throw first;
  }
}

function readSuperblock(store: BlockStore): Superblock {
  const bytes = store.get(SUPERBLOCK);
  if (bytes === undefined || formatOf(bytes, MAGIC) !== FORMAT) {
    throw new HistoryDamagedError({ reason: "its first block is missing or invalid", isContained: false });
  }
  return JSON.parse(bytes.toString("utf8", HEADER_BYTES)) as Superblock;
}

function writeSuperblock(store: BlockStore, superblock: Superblock): void {
  const bytes = Buffer.from(" ".repeat(HEADER_BYTES) + JSON.stringify(superblock));
  bytes.writeUInt32LE(MAGIC, 4);
  bytes.writeUInt32LE(FORMAT, 8);
  store.put(SUPERBLOCK, seal(bytes));
}

interface Codec<Value> {
  encode(value: Value): Buffer;
  decode(bytes: Buffer): Value;
}

const keyBytes = Buffer.alloc(8_192);

/** The part of a tree whose keys begin with a prefix. */
class TreeValues<Value> implements SortedValues<Value> {
  constructor(
    private readonly tree: BlockTree,
    private readonly prefix: string,
    private readonly codec: Codec<Value>,
  ) {}

  get(key: RowKey): Value | undefined {
    const stored = this.tree.get(this.encodeKey(key));
    return stored === undefined ? undefined : this.decode(stored);
  }

  set(key: RowKey, value: Value): void {
    this.tree.set(this.encodeKey(key), this.codec.encode(value));
  }

  delete(key: RowKey): void {
    this.tree.delete(this.encodeKey(key));
  }

  *range({ from, to, isReverse = false }: RowRange): Iterable<Entry<Value>> {
    for (const [key, stored] of this.tree.range(this.encodeKey(from), this.encodeKey(to), isReverse)) {
      yield new Entry(this, key, stored);
    }
  }

  decode(stored: StoredValue): Value {
    return this.codec.decode(this.tree.bytesOf(stored));
  }

  private encodeKey(key: RowKey): ByteString {
    return keyBytes.toString("latin1", 0, writeKey([this.prefix, ...key], keyBytes, 0));
  }
}

/** Decodes on demand: many readers want only the key, or only the value. */
class Entry<Value> {
  constructor(
    private readonly values: TreeValues<Value>,
    private readonly encodedKey: ByteString,
    private readonly stored: StoredValue,
  ) {}

  get key(): RowKey {
    const end = keyBytes.write(this.encodedKey, "latin1");
    keyBytes.writeDoubleLE(0, end); // The decoder looks beyond the end.
    return (readKey(keyBytes, 0, end) as RowKey).slice(1);
  }

  get value(): Value {
    return this.values.decode(this.stored);
  }
}
