import { setImmediate as nextTurn } from "node:timers/promises";
import { hasArchive } from "../../log/disk/archive.ts";
import { type BatchSource, repairArchive } from "../../maintenance/archive-repair.ts";
import { SnapshotCorruptError } from "../../snapshots/snapshot-errors.ts";
import type { SnapshotTasks } from "../../snapshots/snapshot-tasks.ts";
import type { Logger } from "../ports.ts";

const FIRST_MS = 60_000;
const INTERVAL_MS = 3_600_000;
/** An intact archive is read less often, because it may fill the disk. */
const ARCHIVE_INTERVAL_MS = 86_400_000;

/** Reads the files that a running node does not, so that their damage is found while there is still something to repair it from. */
export class StorageScrub {
  /** Damage that could not be repaired, or why the files cannot be read. */
  problem: string | undefined;
  /** Set by the process that keeps a continuous backup. */
  backup: BatchSource | undefined;
  private timer: NodeJS.Timeout | undefined;
  private archiveReadMs = -Infinity;

  constructor(
    private readonly directory: string,
    private readonly snapshots: SnapshotTasks | undefined,
    private readonly logger: Logger,
  ) {
    this.runAfter(FIRST_MS);
  }

  stop(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  async run(withArchive: boolean): Promise<void> {
    const problem = await this.read(withArchive).catch(({ message }: Error) => message);
    if (problem !== undefined && problem !== this.problem) this.logger.error({}, problem);
    this.problem = problem;
  }

  private runAfter(delayMs: number): void {
    const runAndRepeat = async (): Promise<void> => {
      await this.run(
        this.problem !== undefined || performance.now() - this.archiveReadMs >= ARCHIVE_INTERVAL_MS,
      );
      if (this.timer !== undefined) this.runAfter(INTERVAL_MS);
    };
    this.timer = setTimeout(() => void runAndRepeat(), delayMs).unref();
  }

  private async read(withArchive: boolean): Promise<string | undefined> {
    const { directory, snapshots, logger } = this;
    for (const snapshot of snapshots?.store.list ?? []) {
      try {
        for (const _ of snapshots!.readChecked(snapshot)) {
          await nextTurn();
          if (this.timer === undefined) return undefined;
        }
      } catch (error) {
        if (!(error instanceof SnapshotCorruptError)) throw error; // `readChecked` has reported and replaced it.
      }
    }
    if (snapshots?.problem !== undefined) snapshots.takeNow();
    if (!withArchive || !hasArchive(directory)) return undefined;
    this.archiveReadMs = performance.now();
    return repairArchive(directory, this.backup, (message) => logger.warn({}, message));
  }
}
