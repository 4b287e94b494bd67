import { HistoryDamagedError } from "@lockstep/cluster/history/store/history-damage";
import type { KeptRows } from "./kept-rows.ts";

const SCRUB_MS = 86_400_000;
const RETRY_MS = 60_000;

/** Reads the whole history once a day, so that damage to rows that no query reads is found while other copies exist. */
export class Scrubber {
  /** Why the last check or copy could not be made. */
  problem: string | undefined;
  private dueMs: number;

  constructor(
    private readonly rows: KeptRows,
    isDue: boolean,
  ) {
    this.dueMs = performance.now() + (isDue ? 0 : SCRUB_MS);
  }

  /** Starts a scrub if one is due. */
  look(): void {
    if (performance.now() < this.dueMs) return;
    this.dueMs = performance.now() + SCRUB_MS;
    void this.run(() => this.rows.verify());
  }

  /** Makes a verified copy. @returns false if it could not */
  copyTo(directory: string): Promise<boolean> {
    return this.run(() => this.rows.copyTo(directory));
  }

  private async run(check: () => Promise<void>): Promise<boolean> {
    try {
      await check();
      this.problem = undefined;
      return true;
    } catch (error) {
      this.dueMs = performance.now() + RETRY_MS;
      // The rows report their damage themselves.
      this.problem = error instanceof HistoryDamagedError ? undefined : (error as Error).message;
      return false;
    }
  }
}
