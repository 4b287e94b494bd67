import { checksum } from "../../checksum.ts";
import { HistoryDamagedError } from "./history-damage.ts";

/** Numbered blocks of bytes. Nothing that it returns is trusted. */
export interface BlockStore {
  /** @returns bytes that are valid until the next call */
  get(id: number): Buffer | undefined;
  put(id: number, bytes: Uint8Array): void;
  delete(id: number): void;
  /** Runs `work`. After a crash, all of its writes are there, or none. */
  transaction(work: () => void): void;
}

/** Bytes as a Latin-1 string, which V8 slices, joins and compares without a call into Node. */
export type ByteString = string;

/** A block's id (u48) and the CRC-32 of its bytes. */
export type BlockReference = ByteString;

const ID_BYTES = 6;
export const REFERENCE_BYTES: number = ID_BYTES + 4;
/** LMDB gives a block of over half a page whole pages, of which the first has a header. */
export const PAGE = { bytes: 4_096, headerBytes: 24, sharedBytesMax: 2_000 };
const scratch = Buffer.alloc(REFERENCE_BYTES);

/** Reads and writes blocks by references. The checksum is not in the block, so a stale or misplaced one fails it, too. */
export class CheckedBlocks {
  constructor(
    private readonly store: BlockStore,
    public lastId: number,
  ) {}

  /**
   * @returns bytes that are valid until the next call
   * @throws HistoryDamagedError
   */
  read(reference: BlockReference): Buffer {
    const id = idOf(reference);
    const bytes = this.store.get(id);
    if (bytes === undefined) {
      throw new HistoryDamagedError({ reason: `block ${id} is missing`, isContained: false });
    }
    if (referenceTo(id, bytes) === reference) return bytes;
    throw new HistoryDamagedError({ reason: `block ${id} fails its checksum`, isContained: true });
  }

  write(bytes: Uint8Array, replaced?: BlockReference): BlockReference {
    const id = replaced === undefined ? ++this.lastId : idOf(replaced);
    this.store.put(id, bytes);
    return referenceTo(id, bytes);
  }

  delete(reference: BlockReference): void {
    this.store.delete(idOf(reference));
  }
}

function referenceTo(id: number, bytes: Uint8Array): BlockReference {
  scratch.writeUIntLE(id, 0, ID_BYTES);
  scratch.writeUInt32LE(checksum(bytes), ID_BYTES);
  return scratch.toString("latin1");
}

function idOf(reference: BlockReference): number {
  scratch.write(reference, "latin1");
  return scratch.readUIntLE(0, ID_BYTES);
}
