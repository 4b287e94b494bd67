import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Makes the error for a file in the folder of a venue that the site cannot use. */
export function folderError(path: string, problem: string): CodedError {
  return new CodedError("SITE_FOLDER", `${path}: ${problem}`);
}

/**
 * Reads a file or directory that its folder lists, so that no error means that it is absent.
 *
 * @throws CodedError SITE_FOLDER for an error of the file system
 */
export function readListed<Content>(path: string, read: () => Content): Content {
  try {
    return read();
  } catch (error) {
    const { syscall, code, message } = error as NodeJS.ErrnoException;
    if (syscall === undefined) throw error;
    const reason = code === "ENOENT" ? "it links to a missing target. Is its volume mounted?" : message;
    throw folderError(path, `it cannot be read: ${reason}`);
  }
}
