import { writeU53 } from "@lockstep/domain/contract/values/integers";
import { ByteRing } from "./byte-ring.ts";

/*
 * An entry; little-endian:
 *
 *     0 u32 length        of the entry with this header
 *     4 u32 fingerprint   of the command's message
 *     8 u53 sequence
 *    16 the reply's record (outputs.ts)
 */
const HEADER_BYTES = 16;
/** Most sessions have one reply or a few. */
const SMALLEST_RING_BYTES = 256;
const TWO_TO_32 = 4_294_967_296;

const headerView = new DataView(new ArrayBuffer(HEADER_BYTES));

/** First answer to a command. */
export interface KeptReply {
  readonly fingerprint: number;
  readonly record: Uint8Array;
}

/**
 * Replies to the commands of one client of a gateway, until the client acknowledges them. The client numbers its commands,
 * and they may arrive in any order and with gaps: a gateway refuses some, a retry comes after later ones, and others go to
 * another partition (the completion records of RIFL: Lee et al., SOSP 2015).
 *
 * Invariant: a command above `floor` was applied if and only if it has an entry.
 */
export class ClientSession {
  /** Sequence number up to which no command is applied any more: it was acknowledged, or its reply was dropped. */
  floor = 0;
  /** Position of the last command that was applied. */
  position = 0;
  expiresUs = 0;
  /** Highest sequence number that was applied. */
  private highest = 0;
  /** Entries in the order in which their commands were applied. */
  private readonly entries = new ByteRing(SMALLEST_RING_BYTES);
  private freedBytes = 0;
  /** Starts of the entries by sequence number, in bytes since the beginning. Made only when a number arrives late. */
  private starts: Map<number, number> | undefined;

  /** @param key identifies the session in its table */
  constructor(
    readonly key: string,
    readonly principalId: number,
  ) {}

  get usedBytes(): number {
    return this.entries.used;
  }

  /** Finds the reply to a command above the floor. Hot path: one comparison for numbers that arrive in order. */
  find(sequence: number): KeptReply | undefined {
    if (sequence > this.highest) return undefined;
    this.starts ??= new Map(this.sequences());
    const start = this.starts.get(sequence);
    if (start === undefined) return undefined;
    const { entries } = this;
    const at = start - this.freedBytes;
    const record = entries.copy(at + HEADER_BYTES, entries.lengthAt(at) - HEADER_BYTES);
    return { fingerprint: entries.wordAt(at + 4), record };
  }

  /** True if a command was applied, or never will be. Hot path: it is mostly the last one. */
  hasPassed(sequence: number): boolean {
    return sequence === this.highest || sequence <= this.floor || this.find(sequence) !== undefined;
  }

  /** Keeps the reply whose record lies between `from` and `to`. Hot path. */
  add(sequence: number, fingerprint: number, replies: DataView, from: number, to: number): void {
    headerView.setUint32(0, HEADER_BYTES + to - from, true);
    headerView.setUint32(4, fingerprint, true);
    writeU53(headerView, 8, sequence);
    this.starts?.set(sequence, this.freedBytes + this.entries.used);
    this.entries.appendShort(headerView, 0, HEADER_BYTES);
    this.entries.appendShort(replies, from, to);
    if (sequence > this.highest) this.highest = sequence;
  }

  /** Raises the floor, and frees the oldest entries that are not above it. */
  acknowledge(sequence: number): void {
    const { entries } = this;
    this.floor = Math.max(this.floor, sequence);
    while (entries.used > 0 && this.sequenceAt(0) <= this.floor) {
      const length = entries.lengthAt(0);
      this.starts?.delete(this.sequenceAt(0));
      entries.drop(length);
      this.freedBytes += length;
    }
    if (entries.used === 0) this.starts = undefined;
    entries.shrink();
  }

  /** Frees the oldest entry although it is not acknowledged. A retry of its command is refused then. */
  dropOldest(): void {
    this.acknowledge(this.sequenceAt(0));
  }

  /** Copies all entries, oldest first: for snapshots and hashes. */
  toBytes(): Uint8Array {
    return this.entries.copy(0, this.entries.used);
  }

  /** Fills an empty session with the entries of `toBytes`. */
  restore(bytes: Uint8Array): void {
    this.entries.adoptState([bytes]);
    for (const [sequence] of this.sequences()) this.highest = Math.max(this.highest, sequence);
  }

  private *sequences(): Generator<[sequence: number, start: number]> {
    for (let at = 0; at < this.entries.used; at += this.entries.lengthAt(at)) {
      yield [this.sequenceAt(at), this.freedBytes + at];
    }
  }

  private sequenceAt(at: number): number {
    return this.entries.wordAt(at + 8) + this.entries.wordAt(at + 12) * TWO_TO_32;
  }
}
