// A file that cannot be read is not a file that is absent: its default would replace somebody's settings, secret or state.
// `existsSync` is false for both, and ENOENT is also the error of a link to a volume that is not mounted.
import { lstatSync, readFileSync, type Stats, statSync } from "node:fs";
import { dirname } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/**
 * Looks up a file or directory that need not exist.
 *
 * @returns undefined only if nothing has this name
 * @throws CodedError FILE_UNREADABLE for a dangling link anywhere in the path, and for any other error of the system
 */
export function statIfPresent(path: string): Stats | undefined {
  try {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats !== undefined) return stats;
    checkAbsent(path);
    return undefined;
  } catch (error) {
    throw unreadable(path, error);
  }
}

/** @throws CodedError FILE_UNREADABLE */
export const isPresent = (path: string): boolean => statIfPresent(path) !== undefined;

/** @throws CodedError FILE_UNREADABLE */
export const isDirectory = (path: string): boolean => statIfPresent(path)?.isDirectory() === true;

/**
 * Reads a file or directory that need not exist, or that another process may remove meanwhile.
 *
 * @returns undefined only if nothing has this name
 * @throws CodedError FILE_UNREADABLE, also for a directory in a file's place
 */
export function readIfPresent<Content>(path: string, read: (path: string) => Content): Content | undefined {
  if (!isPresent(path)) return undefined;
  try {
    return read(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT" && !isPresent(path)) return undefined;
    throw unreadable(path, error);
  }
}

/** As `readIfPresent`, for UTF-8. */
export const textIfPresent = (path: string): string | undefined =>
  readIfPresent(path, () => readFileSync(path, "utf8"));

/** Finds the longest part of a missing path that exists, which must be a directory that can be reached. */
function checkAbsent(path: string): void {
  let found = path;
  while (lstatSync(found, { throwIfNoEntry: false }) === undefined && found !== dirname(found)) {
    found = dirname(found);
  }
  const stats = statSync(found, { throwIfNoEntry: false });
  if (stats === undefined) {
    // Without a link, another process has removed it meanwhile.
    if (lstatSync(found, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return;
    const reason = `${found === path ? "it" : found} links to a missing target. Is its volume mounted?`;
    throw new CodedError("FILE_UNREADABLE", `${path} cannot be read: ${reason}`);
  }
  if (found !== path && !stats.isDirectory()) {
    throw new CodedError("FILE_UNREADABLE", `${path} cannot be read: ${found} is not a directory`);
  }
}

/** Names the file, which the system's errors of a read do not. Other errors stay as they are. */
function unreadable(path: string, error: unknown): unknown {
  const { syscall, message } = error as NodeJS.ErrnoException;
  if (syscall === undefined) return error;
  return new CodedError("FILE_UNREADABLE", `${path} cannot be read: ${message}`, { cause: error });
}
