import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Makes the error for a file in the folder of a venue that the site cannot use. */
export function folderError(path: string, problem: string): CodedError {
  return new CodedError("SITE_FOLDER", `${path}: ${problem}`);
}
