import { stat, statfs } from "node:fs/promises";
import { type DiskReserve, DiskSpace } from "./disk-space.ts";
import { listSegments, segmentPath, unlinkSegment } from "../segment.ts";

/** Bound of the archive; the oldest segments go when there are more. */
export interface ArchiveBound {
  /** Largest size. Default: no bound but the disk's. */
  readonly bytesMax?: number | undefined;
  /**
   * Space that stays free on the disk (disk-space.ts). The archive begins to delete segments when less than 1.5 times
   * as much is free.
   */
  readonly reserve?: DiskReserve | undefined;
}

/** Factor on the reserve. The archive makes room before the history does, and both before commands are refused. */
const MARGIN = 1.5;
const LOOK_MS = 1_000;
/** Unit of `blocks` in `stat`, on any file system. */
const BLOCK_BYTES = 512;

/** Keeps an archive within its bound: deletes its oldest segments. */
export class ArchiveTrimmer {
  /** Space that is needed in another directory, which may be on the same disk. */
  room: { readonly directory: string; readonly bytes: () => number } | undefined;
  private readonly space: DiskSpace;
  private readonly timer: NodeJS.Timeout;
  private isLooking = false;

  constructor(
    private readonly bound: ArchiveBound,
    private readonly directory: string,
    private readonly notice: (message: string) => void,
  ) {
    this.space = new DiskSpace(bound.reserve);
    this.timer = setInterval(() => void this.look(), LOOK_MS).unref();
  }

  /** Deletes the oldest segments above the bound. Called after segments arrived. @throws the system's errors */
  async trimToSize(): Promise<void> {
    const { bytesMax } = this.bound;
    if (bytesMax === undefined) return;
    let bytes = 0;
    for (const number of listSegments(this.directory).toReversed()) {
      const { blocks } = await stat(segmentPath(this.directory, number));
      bytes += blocks * BLOCK_BYTES;
      if (bytes > bytesMax) await unlinkSegment(this.directory, number);
    }
  }

  close(): void {
    clearInterval(this.timer);
  }

  private async roomBytes(): Promise<number> {
    if (this.room === undefined) return 0;
    const [own, other] = await Promise.all([stat(this.directory), stat(this.room.directory)]);
    return own.dev === other.dev ? this.room.bytes() : 0;
  }

  /** Deletes one segment at a time: some file systems need a moment until its room is free. */
  private async look(): Promise<void> {
    if (this.isLooking) return;
    this.isLooking = true;
    try {
      const { bavail, blocks, bsize } = await statfs(this.directory);
      this.space.observe((bavail * bsize - (await this.roomBytes())) / MARGIN, blocks * bsize);
      const [oldest] = this.space.shortage === undefined ? [] : listSegments(this.directory);
      if (oldest === undefined) return;
      await unlinkSegment(this.directory, oldest);
      const path = segmentPath(this.directory, oldest);
      this.notice(`disk space is low: deleting the oldest archived log segment, ${path}`);
    } catch {
      // The archive is not there yet, or its disk has failed: then segments wait, and the archive reports that.
    } finally {
      this.isLooking = false;
    }
  }
}
