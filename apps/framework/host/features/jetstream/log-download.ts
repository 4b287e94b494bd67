import { Batch, verifyBatch } from "@lockstep/cluster/log/batches/batch";
import type { NewDataDirectory } from "@lockstep/cluster/maintenance/data-directory";
import type { SharedLog } from "@lockstep/cluster/shared-log/shared-log";
import { OtherLogError } from "./log-mark.ts";

/** Appends the stream's batches to a log on disk, which must end before `lastIndex`. @throws OtherLogError */
export function appendThrough(
  lastIndex: number,
  log: SharedLog,
  target: Pick<NewDataDirectory, "log" | "room">,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const stop = log.follow(target.log.lastIndex + 1, async (bytes) => {
      const index = target.log.lastIndex + 1;
      if (index > lastIndex) return;
      try {
        if (verifyBatch(bytes) !== "valid" || new Batch(bytes).previousHash !== target.log.lastHash) {
          throw new OtherLogError(
            `the log there is damaged at index ${index}: export it from the nodes to another name, and import that`,
          );
        }
        target.log.append(bytes);
        await target.room();
        if (index < lastIndex) return;
        resolve();
      } catch (error) {
        reject(error as Error);
      }
      stop();
    });
  });
}
