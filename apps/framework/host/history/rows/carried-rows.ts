import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { History } from "@lockstep/cluster/history/history";
import { syncDirectory, syncFile } from "@lockstep/cluster/log/disk/directory";
import type { CarriedData } from "@lockstep/cluster/maintenance/carried-data";
import { isPresent, textIfPresent } from "@lockstep/cluster/optional-file";
import { type Application, historyOf } from "../../application.ts";
import { threadPort } from "../thread-port.ts";
import { emptyHistoryDirectory, hasRowsOf, restoreNote } from "./history-directory.ts";
import { remakeRows } from "./remake-rows.ts";
import { verifyHistory } from "./verify-history.ts";

/**
 * Copies a node's history rows into a copy of its data directory, up to the end of the copy's log. That log may begin
 * after a snapshot, so the older rows could not be rebuilt from it.
 */
export class CarriedRows implements CarriedData {
  /** Positions that the copied rows cover; `undefined` when the node keeps no rows. */
  reach: RowsReach | undefined;
  /** If the copied rows were ahead of the log and had to be rebuilt from it, the position that they had reached; otherwise 0. */
  rewoundFrom = 0;

  constructor(
    private readonly application: Application,
    private readonly notice: (message: string) => void,
  ) {}

  get isRewound(): boolean {
    return this.rewoundFrom > 0;
  }

  async copy(from: string, into: string): Promise<number> {
    const rows = join(from, "history");
    if (this.application.projections === undefined || !isPresent(join(rows, "data.mdb"))) return 0;
    const copy = emptyHistoryDirectory(join(into, "history"), this.application);
    // Rows of another projection version are copied, too. The node rebuilds them at its start if its log still allows
    // that.
    const note = join(rows, "projections");
    writeFileSync(join(copy, "projections"), textIfPresent(note) ?? "");
    await verifyHistory(rows, copy);
    await restoreNote(copy, this.application);
    if (!hasRowsOf(copy, this.application)) emptyHistoryDirectory(copy, this.application);
    this.reach = (await reachOfRows(copy, this.application)) ?? { position: 0, completeSince: 0 };
    return this.reach.position;
  }

  async complete(from: string, into: string, position: number, logDirectory: string = from): Promise<void> {
    if (this.reach === undefined) return;
    const making = join(into, "history");
    // A restore may stop before the rows' end; and a power cut may destroy the end of the log, but not its rows.
    if (this.reach.position > position) {
      emptyHistoryDirectory(making, this.application);
      this.rewoundFrom = this.reach.position;
    }
    if (this.reach.position !== position) {
      await remakeRows({
        directory: from,
        logDirectory,
        making,
        application: this.application,
        position: () => position,
        leaveOutThrough: position,
        copy: () => Promise.resolve(false),
        onProgress: () => Promise.resolve(),
        notice: this.notice,
      });
      this.reach = (await reachOfRows(making, this.application)) ?? { position: 0, completeSince: 0 };
    }
    if (!isPresent(join(making, "data.mdb"))) return; // No event has happened yet.
    rmSync(join(making, "lock.mdb"), { force: true });
    syncFile(join(making, "data.mdb"));
    syncDirectory(making);
  }
}

/** What the rows cover: they go up to the first position. If the second is not 0, the events up to it are missing. */
interface RowsReach {
  readonly position: number;
  readonly completeSince: number;
}

/** @returns `undefined` if there are no rows */
export async function reachOfRows(
  directory: string,
  application: Application,
): Promise<RowsReach | undefined> {
  if (!isPresent(join(directory, "data.mdb"))) return undefined;
  const store = threadPort.openStore(directory);
  const { position, completeSince } = new History(store, historyOf(application), () => {});
  await store.close();
  return { position, completeSince };
}
