import { Batch } from "../log/batches/batch.ts";
import type { LogReader } from "../log/log-reader.ts";
import type { BatchVisitor } from "../log/log-store.ts";
import { SegmentReaders } from "../log/segment-readers.ts";
import { readBatches } from "../log/stored-log.ts";
import type { PastLog } from "../time-travel/past.ts";
import { type LogPiece, presentPathOf, readSegmentSource, type SegmentSource } from "./segment-sources.ts";

/**
 * Log of a backup, continued with segments that were written later, by any nodes of its cluster.
 *
 * A segment may end with batches that a later leader replaced. So the chain is built backwards, by hashes, from the
 * most up-to-date batch (Raft, section 5.4.1) that leads back to the backup's last one.
 */
export class ContinuedLog implements PastLog {
  readonly firstIndex: number;
  readonly lastIndex: number;
  /** Index up to which the batches are known to be committed. */
  readonly committedIndex: number;
  /** Reason why the log ends although the sources have, or had, later batches. */
  readonly obstacle: string | undefined;
  private readonly readers = new SegmentReaders(presentPathOf);
  /** Oldest first. Each counts from its first batch until the next begins. */
  private readonly chain: readonly LogPiece[];

  private constructor(
    private readonly backup: LogReader,
    sources: readonly SegmentSource[],
  ) {
    const pieces = sources
      .flatMap((source) => source.pieces)
      .filter(({ last }) => last.index > backup.lastIndex)
      .toSorted(({ last: one }, { last: other }) => other.term - one.term || other.index - one.index);
    const detached = new Set<LogPiece>();
    let chain: LogPiece[] = [];
    for (const head of pieces) {
      chain = this.chainTo(head, pieces, detached);
      if (chain.length > 0) break;
    }
    this.chain = chain;
    this.firstIndex = backup.firstIndex;
    this.lastIndex = chain.at(-1)?.last.index ?? backup.lastIndex;
    const committed = sources.flatMap((source) => source.committed);
    this.committedIndex = committed
      .filter(({ index }) => index > backup.state.highWater.index && index <= this.lastIndex)
      .filter(({ index, hash }) => this.hashAt(index) === hash)
      .reduce((highest, { index }) => Math.max(highest, index), backup.state.highWater.index);
    this.obstacle = this.findObstacle(sources, [...detached]);
  }

  /**
   * @param backup stays open; the caller closes it
   * @param directories folders of segments, or directories of nodes, in any order
   * @throws as readSegmentSource
   */
  static async open(backup: LogReader, directories: readonly string[]): Promise<ContinuedLog> {
    const sources: SegmentSource[] = [];
    for (const directory of directories) {
      sources.push(await readSegmentSource(directory, backup.state.clusterId, backup.lastIndex));
    }
    return new ContinuedLog(backup, sources);
  }

  hashAt(index: number): number {
    return index <= this.backup.lastIndex ? this.backup.hashAt(index) : new Batch(this.bytesAt(index)).hash;
  }

  read(fromIndex: number, bytesMax: number, visit: BatchVisitor, toIndex: number = Infinity): number {
    if (fromIndex <= this.backup.lastIndex) return this.backup.read(fromIndex, bytesMax, visit, toIndex);
    const lastIndex = Math.min(toIndex, this.lastIndex);
    return readBatches((index) => this.bytesAt(index), fromIndex, lastIndex, bytesMax, visit);
  }

  close(): void {
    this.readers.closeAll();
  }

  private bytesAt(index: number): Uint8Array {
    return this.readers.read([this.chain.findLast(({ first }) => first <= index)!.file], index);
  }

  /**
   * @param detached pieces that do not lead back to the backup; this call adds to them
   * @returns the pieces from the backup's end to `head`; none if there is no such chain
   */
  private chainTo(head: LogPiece, pieces: readonly LogPiece[], detached: Set<LogPiece>): LogPiece[] {
    const { lastIndex } = this.backup;
    const chain: LogPiece[] = [];
    for (let piece: LogPiece | undefined = head; piece !== undefined && !detached.has(piece);) {
      chain.unshift(piece);
      const { first, previousHash }: LogPiece = piece;
      if (first <= lastIndex + 1) {
        if (this.hashIn(piece, lastIndex) === this.backup.hashAt(lastIndex)) return chain;
        break;
      }
      piece = pieces.find((each) => each.first < first && this.hashIn(each, first - 1) === previousHash);
    }
    for (const piece of chain) detached.add(piece);
    return [];
  }

  /** @returns `undefined` if the piece neither has the batch nor follows it */
  private hashIn({ first, previousHash, last, file }: LogPiece, index: number): number | undefined {
    if (index < first - 1 || index > last.index) return undefined;
    return index === first - 1 ? previousHash : new Batch(this.readers.read([file], index)).hash;
  }

  private findObstacle(sources: readonly SegmentSource[], detached: readonly LogPiece[]): string | undefined {
    const next = this.lastIndex + 1;
    const damages = sources.flatMap((source) => source.damages);
    const damage = damages.find(({ from, through }) => from <= next && next <= through);
    if (damage !== undefined) return damage.text;
    const piece = detached.toSorted((one, other) => one.first - other.first).at(0);
    if (piece !== undefined && piece.first <= next) {
      return `${piece.file.path} does not continue the log before it: it has the same cluster id, but another history`;
    }
    if (piece !== undefined) {
      const { firstPosition } = new Batch(this.readers.read([piece.file], piece.first));
      return `a segment is missing before ${piece.file.path}, which begins at position ${firstPosition}`;
    }
    const committed = sources.flatMap((source) => source.committed);
    const lost = committed.find(({ index }) => index >= next);
    return lost && `a segment is missing: a node had acknowledged the batches up to index ${lost.index}`;
  }
}
