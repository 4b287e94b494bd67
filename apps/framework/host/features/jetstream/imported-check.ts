import { type JetStreamManager, jetstreamManager } from "@nats-io/jetstream";
import { Batch } from "@lockstep/cluster/log/batches/batch";
import type { StoppedLog } from "@lockstep/cluster/maintenance/compared-logs";
import type { WriterLease } from "@lockstep/cluster/shared-log/shared-log";
import { closeNats, connectNats } from "../nats-connection.ts";
import { LEASE_KEY } from "./jetstream-log.ts";
import { type LogAddress, parseLogAddress } from "./log-address.ts";
import { successorIn } from "./log-closing.ts";
import { addressText, checkNotSuperseded, hasAddress, markedAddressOf, supersededError } from "./log-mark.ts";
import { hasStreams, streamsOfLog } from "./log-stream.ts";

/**
 * Refuses to take a node to another log if its present one was imported: its cluster would run again beside the new one. An import
 * marks only the directories that it reads, so this also asks the servers that the directory names, and those of the target, which
 * may be the same under another address. Servers that do not answer are no obstacle: a move is the way out of a lost log.
 *
 * @param defaultName of a log whose stored address has none, as earlier builds wrote it
 * @returns the address of the present log if its own servers could not be asked
 * @throws OtherLogError
 */
export async function checkNotImported(
  source: StoppedLog,
  target: LogAddress,
  defaultName: string,
): Promise<string | undefined> {
  const { directory } = source;
  checkNotSuperseded(directory);
  if (!hasAddress(directory)) return undefined;
  const present = parseLogAddress(markedAddressOf(directory), defaultName);
  const onTarget = { ...target, name: present.name };
  let successorId = await successorAt(onTarget, source);
  if (successorId === undefined && addressText(onTarget) !== addressText(present)) {
    try {
      successorId = await successorAt(present, source);
    } catch {
      return addressText(present); // The caller warns that these servers could not be asked.
    }
  }
  if (successorId !== undefined) throw supersededError(directory, successorId);
  return undefined;
}

/** Only reads: opening a log would create a missing one, and refuse one with bad settings. */
async function successorAt(address: LogAddress, source: StoppedLog): Promise<number | undefined> {
  const connection = await connectNats({ ...address, name: "lockstep-log" });
  try {
    return await successorOfOwn(await jetstreamManager(connection), address.name, source);
  } finally {
    await closeNats(connection);
  }
}

/** On other servers, the same name may belong to another cluster, even to one with the same id. */
async function successorOfOwn(
  manager: JetStreamManager,
  name: string,
  source: StoppedLog,
): Promise<number | undefined> {
  const [stream, leases] = streamsOfLog(name);
  if (!(await hasStreams(manager, [stream]))) return undefined;
  const { first_seq: first, last_seq: last } = (await manager.streams.info(stream)).state;
  const read = async (seq: number): Promise<Uint8Array | undefined> =>
    seq < Math.max(1, first) ? undefined : (await manager.streams.getMessage(stream, { seq }))?.data;
  const successorId = successorIn(await read(last));
  if (successorId === undefined) return undefined;

  const { state, firstIndex } = source.reader;
  const lease = (await hasStreams(manager, [leases]))
    ? await manager.streams.getMessage(leases, { last_by_subj: `$KV.${name}-lease.${LEASE_KEY}` })
    : null;
  if (lease !== null && lease.json<WriterLease>().clusterId !== state.clusterId) return undefined;
  const end = await read(last - 1);
  const shared = end && (await read(last - 1 - Math.max(0, new Batch(end).index - state.highWater.index)));
  const batch = shared && new Batch(shared);
  return batch !== undefined && batch.index >= firstIndex && !source.has(batch) ? undefined : successorId;
}
