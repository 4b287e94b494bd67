import { existsSync } from "node:fs";
import { join } from "node:path";
import type { FileVerdict } from "@lockstep/cluster/history/store/file-check";
import { HistoryDamagedError } from "@lockstep/cluster/history/store/history-damage";
import type { Application } from "../../application.ts";
import { threadPort } from "../thread-port.ts";
import { restoreNote } from "./history-directory.ts";

/**
 * Reads a whole history, also while a node uses it.
 *
 * @param directory has the file `data.mdb`
 * @param copyTo directory for a copy, which is then what is read
 * @throws HistoryDamagedError
 */
export async function verifyHistory(directory: string, copyTo?: string): Promise<void> {
  const { damage } = await threadPort.checkFile({ directory, ...(copyTo === undefined ? {} : { copyTo }) });
  if (damage !== undefined) throw new HistoryDamagedError(damage);
}

/** Checks a node's history, if it has one, before this process opens it. */
export async function checkBeforeUse(nodeDirectory: string, application: Application): Promise<FileVerdict> {
  const directory = join(nodeDirectory, "history");
  if (!existsSync(join(directory, "data.mdb"))) return {};
  const verdict = await threadPort.checkFile({ directory, isBeforeUse: true });
  if (verdict.damage === undefined) await restoreNote(directory, application);
  return verdict;
}
