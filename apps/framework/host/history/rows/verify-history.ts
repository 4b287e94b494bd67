import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { FileVerdict } from "@lockstep/cluster/history/store/file-check";
import { HistoryDamagedError } from "@lockstep/cluster/history/store/history-damage";
import { isPresent } from "@lockstep/cluster/optional-file";
import type { Application } from "../../application.ts";
import { threadPort } from "../thread-port.ts";
import { restoreNote } from "./history-directory.ts";

/** Empty files that count the runs in a row that have neither read the whole history nor stopped in good order. */
const UNVERIFIED_RUNS = ["unverified-1", "unverified-2"];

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

/**
 * Checks a node's history, if it has one, before this process opens it. Queries wait for this, so most of a large file is
 * left to the scrubber, unless its damage may be what has ended the last runs.
 */
export async function checkBeforeUse(nodeDirectory: string, application: Application): Promise<FileVerdict> {
  const directory = join(nodeDirectory, "history");
  if (!isPresent(join(directory, "data.mdb"))) return {};
  const mark = UNVERIFIED_RUNS.map((name) => join(directory, name)).find((path) => !isPresent(path));
  const verdict = await threadPort.checkFile({ directory, isBeforeUse: true, isBrief: mark !== undefined });
  if (verdict.isPartial === true) writeFileSync(mark!, "");
  else if (verdict.damage === undefined) forgetUnverifiedRuns(nodeDirectory);
  if (verdict.damage === undefined) await restoreNote(directory, application);
  return verdict;
}

export function forgetUnverifiedRuns(nodeDirectory: string): void {
  for (const name of UNVERIFIED_RUNS) rmSync(join(nodeDirectory, "history", name), { force: true });
}
