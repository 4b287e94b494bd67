import { type DiskReserve, DiskSpace, parseDiskReserve } from "@lockstep/cluster/log/disk/disk-space";
import { statfsSync } from "node:fs";
import { statfs } from "node:fs/promises";
import type { KeptRows } from "./kept-rows.ts";

const LOOK_MS = 5_000;
/** Factor on the disk reserve: the history removes rows before the node would refuse commands. */
const MARGIN = 1.25;
/** Share of the recorded time whose rows are removed in one step. */
const SHARE = 0.1;
const LENGTH_US_MIN = 1_000_000;
/** Free disk space below which the history writes nothing. */
const FULL_BYTES = 2 ** 26;
/** Fill level of a file that may not grow; LMDB needs free pages for every write. */
const FULL = 0.9;

export interface DiskQuotaOptions {
  readonly rows: KeptRows;
  /** The node's directory. */
  readonly directory: string;
  /** Size limit of the rows, in the format of `--disk-reserve`; undefined: all space above the reserve. */
  readonly size: string | undefined;
  readonly diskReserve: string | undefined;
  readonly notice: (text: string) => void;
  /** Awaited after every other wait, before rows are used; never settles once the rows are closed. */
  readonly goOn: () => Promise<void> | undefined;
}

/**
 * Keeps a node's rows within their share of the disk, so that the log always has room. The oldest rows are removed
 * first; while the disk is full, events wait.
 */
export class DiskQuota {
  /** True while events wait for room. */
  isFull = false;
  private readonly space: DiskSpace;
  private readonly reserve: DiskReserve | undefined;
  private readonly sizeMax: DiskReserve | undefined;
  private lookedMs = -Infinity;

  constructor(private readonly options: DiskQuotaOptions) {
    const { diskReserve, size } = options;
    this.reserve = diskReserve === undefined ? undefined : parseDiskReserve(diskReserve);
    this.space = new DiskSpace(this.reserve);
    this.sizeMax = size === undefined ? undefined : parseDiskReserve(size);
  }

  /** Settled when there is room for more rows; undefined if the disk was checked a moment ago. */
  make(): Promise<void> | undefined {
    if (performance.now() - this.lookedMs < LOOK_MS) return undefined;
    return this.look().finally(() => (this.isFull = false));
  }

  /** True if a second copy of the rows would leave so much room that none are removed. */
  fitsCopy(): boolean {
    const { bavail, blocks, bsize } = statfsSync(this.options.directory);
    const space = new DiskSpace(this.reserve);
    space.observe((bavail * bsize - this.options.rows.size().usedBytes) / MARGIN, blocks * bsize);
    return space.shortage === undefined;
  }

  private async look(): Promise<void> {
    const { rows, notice } = this.options;
    for (;;) {
      const { bytesMax, isFull } = await this.observe();
      this.lookedMs = performance.now();
      if (rows.size().usedBytes <= bytesMax) return;
      if (await this.removeOldest()) continue;
      if (!isFull) return;
      if (!this.isFull) notice("the disk is full: the history stores no events until there is room");
      this.isFull = true;
      await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    }
  }

  /** @returns false if there were no rows to remove */
  private async removeOldest(): Promise<boolean> {
    const { rows } = this.options;
    const { history } = rows;
    const beginsUs = rows.read(() =>
      history.completeSinceUs === 0 ? history.firstTimeUs : history.completeSinceUs,
    );
    if (beginsUs === undefined || rows.damage !== undefined) return false;
    const lengthUs = (history.taken.timeUs - beginsUs) * SHARE;
    if (lengthUs < LENGTH_US_MIN) return false;
    const beforeUs = Math.ceil(beginsUs + lengthUs);
    const date = new Date(beforeUs / 1_000).toISOString();
    this.options.notice(`the disk is nearly full: the history removed its rows from before ${date}`);
    await rows.forgetBefore(beforeUs, async () => {
      await new Promise((resolve) => setImmediate(resolve));
      await this.options.goOn();
    });
    return true;
  }

  private async observe(): Promise<{ readonly bytesMax: number; readonly isFull: boolean }> {
    const { rows, directory, goOn } = this.options;
    const { bavail, blocks, bsize } = await statfs(directory);
    await goOn();
    const [freeBytes, totalBytes] = [bavail * bsize, blocks * bsize];
    this.space.observe(freeBytes / MARGIN, totalBytes);
    const own = this.sizeMax === undefined ? Infinity : bytesOf(this.sizeMax, totalBytes);
    const isShort = this.space.shortage !== undefined;
    const bytesMax = isShort ? Math.min(own, rows.size().fileBytes * FULL) : own;
    return { bytesMax, isFull: freeBytes < FULL_BYTES };
  }
}

function bytesOf(size: DiskReserve, totalBytes: number): number {
  return "bytes" in size ? size.bytes : size.share * totalBytes;
}
