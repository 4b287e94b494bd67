import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Batch } from "../log/batches/batch.ts";
import { pointText, type RestoreTarget } from "../maintenance/restore-point.ts";
import { BackupDamagedError, getRequired, unlessDamage } from "./backup-records.ts";
import { type Base, type BaseManifest, listBases, partNames } from "./bases.ts";
import {
  batchesOf,
  type ChunkEnd,
  chunkName,
  firstIndexOf,
  listChunksFrom,
  readChunk,
} from "./log-chunks.ts";
import type { ObjectStore } from "./object-store.ts";

/** Requests in flight. Most chunks are small, so their latency decides the time of a restore. */
const READ_AHEAD = 16;

type Point = BaseManifest["point"];

/**
 * Lists the bases from which the target can be reached, best first: the newest, but one with a history before those without.
 *
 * @throws CodedError RESTORE_SOURCE or RESTORE_TARGET
 */
export async function basesFor(store: ObjectStore, target: RestoreTarget | undefined): Promise<Base[]> {
  const all = await listBases(store);
  if (all.length === 0) {
    throw new CodedError(
      "RESTORE_SOURCE",
      "the backup is not complete yet: let its cluster run until lockstep status shows no lag",
    );
  }
  const pointOf = ({ position, timeMs }: Base): Pick<Point, "position" | "clusterTimeUs"> => ({
    position,
    clusterTimeUs: timeMs * 1_000,
  });
  const earlier = all.filter((base) => compare(pointOf(base), target) <= 0);
  if (earlier.length === 0) {
    throw new CodedError(
      "RESTORE_TARGET",
      `the backup goes back only to ${pointText(pointOf(all.at(-1)!))}: choose a later target`,
    );
  }
  return earlier
    .filter(({ index }) => index >= earlier[0].chainStart)
    .toSorted((one, other) => Number(other.hasHistory) - Number(one.hasHistory));
}

/** Reads the files of a base, in order. @throws BackupDamagedError */
export function readParts(
  store: ObjectStore,
  base: Base,
  manifest: BaseManifest,
): AsyncGenerator<{ path: string; bytes: Uint8Array }> {
  return inOrder(partNames(base, manifest), async ({ path, name }) => ({
    path,
    bytes: await getRequired(store, name),
  }));
}

/**
 * Reads the log after a base, up to the chunk that has the target, and checks the hash chain.
 *
 * @throws CodedError RESTORE_TARGET if it breaks off before that
 */
export async function* readLog(
  store: ObjectStore,
  after: Point,
  target: RestoreTarget | undefined,
): AsyncGenerator<{ batches: Batch[]; notes: Uint8Array; end: ChunkEnd; share: number }> {
  const names = await listChunksFrom(store, after.index + 1);
  let [last, count] = [after, 0];
  try {
    for await (const chunk of inOrder(names, (name) => readChunk(store, name))) {
      const name = names[count++];
      const { index, hash } = last;
      const batches = [...batchesOf(chunk)].filter((batch) => batch.index > index);
      if (batches.length === 0) continue;
      if (batches[0].index !== index + 1 || batches[0].previousHash !== hash) {
        throw new BackupDamagedError(
          name,
          `begins at position ${batches[0].firstPosition}, and the log before it is missing`,
        );
      }
      yield { batches, notes: chunk.notes, end: chunk.end, share: count / names.length };
      last = chunk.end;
      if (compare(last, target) > 0) return;
    }
  } catch (error) {
    if (!(error instanceof BackupDamagedError)) throw error;
    if (compare(last, target) >= 0) return;
    const advice =
      last.position === 0
        ? ""
        : `. The log is complete up to ${pointText(last)}: --to ${last.position} restores that`;
    throw new CodedError("RESTORE_TARGET", error.message + advice, { cause: error });
  }
}

/**
 * Reads the batches between two indexes, as far as the backup has them. It goes on after a gap.
 *
 * @param onGap gets the last index that is missing
 */
export async function* readBatches(
  store: ObjectStore,
  afterIndex: number,
  lastIndex: number,
  onGap: (error: BackupDamagedError, lastIndex: number) => void,
): AsyncGenerator<{ batches: Batch[]; notes: Uint8Array; share: number }> {
  if (lastIndex <= afterIndex) return;
  const names = (await listChunksFrom(store, afterIndex + 1)).filter(
    (name) => firstIndexOf(name) <= lastIndex,
  );
  let [next, count] = [afterIndex + 1, 0];
  let damaged: string[] = [];
  const reach = (index: number): void => {
    const lost = index <= next ? [] : damaged.length > 0 ? damaged : [chunkName(next)];
    for (const name of lost) onGap(new BackupDamagedError(name, "is missing or damaged"), index - 1);
    damaged = [];
  };
  for await (const chunk of inOrder(names, (name) => readChunk(store, name).catch(unlessDamage))) {
    if (chunk === undefined) damaged.push(names[count]);
    count++;
    const batches = [...(chunk ? batchesOf(chunk) : [])].filter(
      ({ index }) => index >= next && index <= lastIndex,
    );
    if (batches.length === 0) continue;
    reach(batches[0].index);
    next = batches.at(-1)!.index + 1;
    yield { batches, notes: chunk!.notes, share: count / names.length };
  }
  reach(lastIndex + 1);
}

/** Positive if the point is after the target. Times count in whole milliseconds, as tools print them. */
export function compare(
  point: Pick<Point, "position" | "clusterTimeUs">,
  target: RestoreTarget | undefined,
): number {
  if (target === undefined) return -1;
  if ("position" in target) return point.position - target.position;
  return Math.floor(point.clusterTimeUs / 1_000) - Math.floor(target.timeUs / 1_000);
}

/** Reads ahead. A failure is thrown when its turn comes, so one after the reader's last item does no harm. */
async function* inOrder<Item, Result>(
  items: readonly Item[],
  read: (item: Item) => Promise<Result>,
): AsyncGenerator<Result> {
  // A read that fails early is thrown when its turn comes.
  const begin = (item: Item): Promise<[PromiseSettledResult<Result>]> => Promise.allSettled([read(item)]);
  const pending = items.slice(0, READ_AHEAD).map(begin);
  for (let next = READ_AHEAD; pending.length > 0; next++) {
    const [outcome] = await pending.shift()!;
    if (outcome.status === "rejected") throw outcome.reason;
    if (next < items.length) pending.push(begin(items[next]));
    yield outcome.value;
  }
}
