/** Most partitions. The ranges of numbers that services give each partition leave room for no more. */
export const PARTITIONS_MAX = 10;

/** Size of each partition's range of ids. The ranges follow each other; the first begins at 1. */
export const PARTITION_IDS: number = 2 ** 49;

/** Finds the partition, from 1, that an id belongs to. */
export function partitionOfId(id: number): number {
  return Math.ceil(id / PARTITION_IDS);
}

/** Returns the last id of the previous partitions. */
export function idBefore(partition: number): number {
  return (partition - 1) * PARTITION_IDS;
}
