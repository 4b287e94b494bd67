import { mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { LogReader } from "@lockstep/cluster/log/log-reader";
import { positionsOf } from "@lockstep/cluster/time-travel/past";
import { isPresent } from "@lockstep/cluster/optional-file";
import { emptyHistoryDirectory, hasRowsOf } from "./history-directory.ts";
import { type RemakeOptions, remakeRows } from "./remake-rows.ts";
import { verifyHistory } from "./verify-history.ts";

export interface BackupCopyOptions extends Omit<RemakeOptions, "logDirectory" | "leaveOutThrough" | "copy"> {
  /** Downloads the backup into an empty directory, laid out like a node's. @returns false if it could not */
  readonly fetchBackup: (directory: string) => Promise<boolean>;
}

/**
 * Makes rows in `making` from the backup: those of its base, continued with its log up to `position` at most.
 *
 * @returns false if there is no backup with such rows
 */
export async function copyFromBackup(options: BackupCopyOptions): Promise<boolean> {
  const { making, fetchBackup, notice } = options;
  const fetched = `${making}-backup`;
  const remove = (directory: string): void => rmSync(directory, { recursive: true, force: true });
  try {
    remove(fetched);
    mkdirSync(fetched);
    if (!(await fetchBackup(fetched)) || !(await rollForward(fetched, options))) return false;
    remove(making);
    renameSync(join(fetched, "history"), making);
    notice("copied the rows of the history from the backup");
    return true;
  } catch (error) {
    notice(`the rows of the history cannot be copied from the backup: ${(error as Error).message}`);
    return false;
  } finally {
    remove(fetched);
  }
}

async function rollForward(fetched: string, options: BackupCopyOptions): Promise<boolean> {
  const making = join(fetched, "history");
  if (isPresent(join(making, "data.mdb")) && hasRowsOf(making, options.application)) {
    await verifyHistory(making);
  } else emptyHistoryDirectory(making, options.application);
  const log = await LogReader.open(fetched, { archive: false });
  const position = Math.min(positionsOf(log).last, options.position());
  await log.close();
  const remade = await remakeRows({
    ...options,
    logDirectory: fetched,
    making,
    position: () => position,
    leaveOutThrough: 0,
    copy: () => Promise.resolve(false),
  });
  return remade === "made";
}
