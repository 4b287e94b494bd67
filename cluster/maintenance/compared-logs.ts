import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { DirectoryLock } from "../log/disk/directory-lock.ts";
import { LogReader } from "../log/log-reader.ts";
import type { LogPoint } from "../log/log-store.ts";
import { configurationAt } from "../members/membership.ts";
import type { Configuration } from "../raft/configuration.ts";
import { StoredSnapshots } from "../snapshots/stored-snapshots.ts";
import { batchAt } from "../time-travel/past.ts";

/** The log in a stopped node's directory, which is locked until `close`, so that the node stays stopped. */
export class StoppedLog {
  private constructor(
    readonly directory: string,
    readonly reader: LogReader,
    private readonly lock: DirectoryLock,
  ) {}

  /** @throws DirectoryInUseError, LogCorruptError, ENOENT when there is no node's data */
  static async open(directory: string): Promise<StoppedLog> {
    const lock = await DirectoryLock.acquire(directory, "read");
    try {
      return new StoppedLog(directory, await LogReader.open(directory), lock);
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  get last(): LogPoint {
    const { reader } = this;
    if (reader.lastIndex < reader.firstIndex) return reader.base;
    const { index, term, hash } = batchAt(reader, reader.lastIndex);
    return { index, term, hash };
  }

  /** True if the log has this batch, or begins right after it. */
  has({ index, hash }: LogPoint): boolean {
    const { reader } = this;
    return index >= reader.firstIndex - 1 && index <= reader.lastIndex && reader.hashAt(index) === hash;
  }

  configurationAt(index: number): Configuration {
    const { reader, directory } = this;
    const snapshot = new StoredSnapshots(directory, () => {}).list.find((each) => each.index <= index);
    return configurationAt(reader, index, reader.state, [], snapshot).configuration;
  }

  async close(): Promise<void> {
    await this.reader.close();
    await this.lock.release();
  }
}

/** Opens the logs of stopped nodes for the duration of `use`. @throws as `StoppedLog.open` */
export async function withStoppedLogs<Result>(
  directories: readonly string[],
  use: (logs: readonly StoppedLog[]) => Promise<Result>,
): Promise<Result> {
  const logs: StoppedLog[] = [];
  try {
    for (const directory of directories) logs.push(await StoppedLog.open(directory));
    return await use(logs);
  } finally {
    for (const log of logs) await log.close();
  }
}

/** True if a log that ends at `one` is more up to date than one that ends at `other` (Raft, section 5.4.1). */
export function isLater(one: LogPoint, other: LogPoint): boolean {
  return one.term === other.term ? one.index > other.index : one.term > other.term;
}

/**
 * Finds the most up-to-date of some logs, the first among equals, and checks that it has what each of them has committed. The
 * longest one may end in batches of a deposed leader, and a node's note of what is committed lags.
 *
 * @throws CodedError RESTORE_SOURCE if they are not of one cluster and one history
 */
export function latestOf(logs: readonly StoppedLog[]): StoppedLog {
  const latest = logs.reduce((best, each) => (isLater(each.last, best.last) ? each : best));
  for (const { directory, reader } of logs) {
    const { clusterId, highWater } = reader.state;
    if (clusterId !== latest.reader.state.clusterId) {
      throw new CodedError(
        "RESTORE_SOURCE",
        `${directory} belongs to cluster ${clusterId}, and ${latest.directory} to cluster ${latest.reader.state.clusterId}`,
      );
    }
    if (highWater.index >= latest.reader.firstIndex && !latest.has(highWater)) {
      throw new CodedError(
        "RESTORE_SOURCE",
        `${directory} has committed a batch at index ${highWater.index} that ${latest.directory} lacks: they have the same cluster id, but different histories`,
      );
    }
  }
  return latest;
}
