/*
 * Invariant: whether an LMDB file opens does not depend on when other processes close it.
 *
 * The last process to close a file destroys the mutexes in its lock file. One that is opening it just then takes that process
 * for a user, and so does not initialise them: its first transaction fails with EINVAL, and so do those of all who come
 * while it has the file open. The remedy is that they all close it and try again.
 */
import { constants } from "node:os";
import { type Key, openAsClass, type RootDatabase, type RootDatabaseOptions } from "lmdb";

/** The pauses add up to about five seconds. */
const ATTEMPTS_MAX = 140;

/** What `openAsClass` returns; its typings declare a method in place of the constructor. */
interface RootClass<Value, K extends Key> {
  new (name: null, options: object): RootDatabase<Value, K>;
  readonly prototype: RootDatabase<Value, K>;
}

/** Opens a file as `lmdb.open` does. If it loses the race, it blocks the thread, mostly for under a millisecond. */
export function openLmdb<Value, K extends Key>(
  path: string,
  options: RootDatabaseOptions,
): RootDatabase<Value, K> {
  for (let attempt = 1; ; attempt++) {
    // `lmdb.open` takes the same two steps, but leaves the file open when the second fails.
    const Root = openAsClass({ ...options, path }) as unknown as RootClass<Value, K>;
    try {
      return new Root(null, { ...options, isRoot: true });
    } catch (error) {
      void Root.prototype.close.call({ isRoot: true }); // Synchronous, as nothing was written.
      if ((error as { readonly code?: unknown }).code !== constants.errno.EINVAL) throw error;
      if (attempt === ATTEMPTS_MAX) {
        const advice = "stop the other processes that have it open";
        throw new Error(`the locks of ${path} are unusable: ${advice}`, { cause: error });
      }
    }
    // Random, or two processes could keep the file open in turns.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Math.random() * attempt);
  }
}
