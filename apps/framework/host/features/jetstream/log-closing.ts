import { Batch, BATCH_HEADER_BYTES } from "@lockstep/cluster/log/batches/batch";
import type { SharedLog } from "@lockstep/cluster/shared-log/shared-log";
import { ONLY_THE_SUCCESSOR, OtherLogError } from "./log-mark.ts";

/*
 * A log that was imported ends in a message that is no batch: a header of zeros, and the id of the new cluster. No node has that
 * message in its own log, so none can become the writer, whatever its build. It also fences a writer that was only paused.
 */

/**
 * Closes a log for good.
 *
 * @param lastIndex end of the log when it was read
 * @returns false if a node has appended since; then nothing has changed
 */
export function closeLog(log: SharedLog, lastIndex: number, successorId: number): Promise<boolean> {
  const message = Buffer.concat([Buffer.alloc(BATCH_HEADER_BYTES), Buffer.from(`${successorId}`)]);
  return log.append(lastIndex + 1, message).catch(async (error: unknown) => {
    if ((await successorOf(log)) === successorId) return true; // Only the acknowledgement was lost.
    throw error;
  });
}

/** Takes the lease from its holder, so that a paused writer answers no reads when it wakes up. */
export async function revokeLease(log: SharedLog): Promise<void> {
  for (let stored = await log.readLease(); stored !== undefined; stored = await log.readLease()) {
    const { lease, revision } = stored;
    if ((await log.replaceLease({ ...lease, term: lease.term + 1, holder: 0 }, revision)) !== undefined) {
      return;
    }
  }
}

/**
 * @param clusterId of the directory that is to use the log
 * @throws OtherLogError if the log was closed
 */
export async function checkNotClosed(log: SharedLog, clusterId?: number): Promise<void> {
  const successorId = await successorOf(log);
  if (successorId === undefined) return;
  const advice =
    clusterId === successorId
      ? "Start this directory without --log, or export it to another name: nats://host:4222/name"
      : ONLY_THE_SUCCESSOR;
  throw new OtherLogError(
    `the log there is closed: lockstep log import has made cluster ${successorId} of it. ${advice}`,
  );
}

async function successorOf(log: SharedLog): Promise<number | undefined> {
  const { lastIndex } = await log.bounds();
  return successorIn(lastIndex === 0 ? undefined : await log.read(lastIndex));
}

/** Returns the new cluster's id if a log's last message closes it. */
export function successorIn(bytes: Uint8Array | undefined): number | undefined {
  if (bytes === undefined || new Batch(bytes).index !== 0) return undefined;
  return Number(Buffer.from(bytes.subarray(BATCH_HEADER_BYTES)).toString());
}
