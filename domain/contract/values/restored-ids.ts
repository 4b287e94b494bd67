/*
 * A restored cluster has lost the end of its log, but the world has not: tickets, bank transfers and other programs
 * still carry the ids of the lost time. Nothing in the backup tells how far the counters had come, or whether it was
 * restored before. So in `onRestored` each counter jumps, in one of two ways.
 */
import type { Context } from "../context.ts";

/**
 * Returns the number at which a counter continues: the time of the restore, in its own unit. No earlier cluster has
 * reached it, whichever backup that began with, unless it gave out more than `idsPerSecond` on average.
 *
 * @param idsPerSecond a power of ten, at most a million
 */
export function clockId({ now }: Pick<Context, "now">, idsPerSecond: number): number {
  return Math.floor(now / (1_000_000 / idsPerSecond));
}

/**
 * Returns how many ids to skip where there is no room for a clock: from a 64th to a 16th of the unused ones, so that they
 * never run out. The microsecond of the restore chooses, because `context.random` is the same in two restores of a backup.
 */
export function skippedIds({ now }: Pick<Context, "now">, unusedCount: number): number {
  const least = Math.floor(unusedCount / 64);
  return least === 0 ? 0 : least + (now % (3 * least));
}
