/**
 * Place of a continuous backup: a port, with the guarantees of S3. An object appears whole or not at all, and reads and
 * lists see every completed write. A call that fails may have taken effect, or may still do so.
 *
 * Names are ASCII, with slashes between folders. A write may detach its bytes, so the caller does not use them again,
 * unless they are in shared memory: the store has read those when the call settles, and keeps no reference.
 */
export interface ObjectStore {
  /** @returns undefined if there is no such object */
  get(name: string): Promise<Uint8Array | undefined>;
  has(name: string): Promise<boolean>;
  put(name: string, bytes: Uint8Array): Promise<void>;
  /** Writes an object unless it exists: of concurrent calls, one wins. @returns false if it exists */
  create(name: string, bytes: Uint8Array): Promise<boolean>;
  /** Lists the full names in a folder and below it, in ascending order. @param folder ends with a slash */
  list(folder: string, range?: ListRange): Promise<string[]>;
  /** Deletes objects, in any order. A missing one is no error. */
  remove(names: readonly string[]): Promise<void>;
}

export interface ListRange {
  /** Lists only greater names. */
  readonly after?: string | undefined;
  /** Default: all. */
  readonly limit?: number | undefined;
}
