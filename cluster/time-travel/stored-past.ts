import { join } from "node:path";
import { ANSWERS_NAME, StoredAnswers } from "../consistency/answer-files.ts";
import { LogReader } from "../log/log-reader.ts";
import { StoredSnapshots } from "../snapshots/stored-snapshots.ts";
import type { SkipCommand } from "../state-machine/system-messages.ts";
import type { Past } from "./past.ts";

/** Past in a node's data directory: read without changing or locking it, also while the node writes it. */
export class StoredPast implements Past {
  readonly name: string;
  readonly log: LogReader;
  readonly snapshots: StoredSnapshots;
  readonly notes: StoredAnswers;
  readonly skips: readonly SkipCommand[] = [];

  private constructor(directory: string, log: LogReader, snapshots: StoredSnapshots) {
    this.name = directory;
    this.log = log;
    this.snapshots = snapshots;
    this.notes = new StoredAnswers(join(directory, ANSWERS_NAME));
  }

  /**
   * @param notice called with files that are not usable snapshots
   * @param archive false to leave it out: everything that is opened is verified first
   * @throws LogCorruptError; ENOENT when there is no node's data
   */
  static async open(
    directory: string,
    notice: (message: string) => void,
    archive: boolean = true,
  ): Promise<StoredPast> {
    const log = await LogReader.open(directory, { archive });
    return new StoredPast(directory, log, new StoredSnapshots(directory, notice));
  }

  get clusterId(): number {
    return this.log.state.clusterId;
  }

  close(): Promise<void> {
    return this.log.close();
  }
}
