import { execFile } from "node:child_process";
import { compiledBeside } from "../../compiled-beside.ts";
import type { HistoryDamage } from "./history-damage.ts";

export interface FileCheck {
  /** Directory with a history's file. */
  readonly directory: string;
  /** True before a node opens the file: the check also tries a commit. */
  readonly isBeforeUse?: boolean;
  /** True to read for a second at most. */
  readonly isBrief?: boolean;
  /** Directory into which the file is copied. The copy is what is checked then. */
  readonly copyTo?: string;
}

export interface FileVerdict {
  readonly damage?: HistoryDamage;
  /** True if the time was up before the end of the file. */
  readonly isPartial?: boolean;
}

const CRASHES: ReadonlySet<unknown> = new Set([
  "SIGSEGV",
  "SIGBUS",
  "SIGABRT",
  "SIGFPE",
  "SIGILL",
  "SIGTRAP",
]);

/**
 * Checks a history's file in another process, because LMDB trusts its pages: reading damaged ones may kill the reader.
 *
 * @throws Error (as a rejection) if the check fails and the data is not to blame
 */
export function checkFile(check: FileCheck): Promise<FileVerdict> {
  const args = [compiledBeside(import.meta.url, "file-checker.js"), JSON.stringify(check)];
  return new Promise((resolve, reject) => {
    execFile(process.execPath, args, (error, output, errors) => {
      const [, verdict] = /^verdict (.*)$/m.exec(output) ?? [];
      if (verdict !== undefined) {
        resolve(JSON.parse(verdict) as FileVerdict);
      } else if (output.startsWith("reading") && CRASHES.has(error?.signal)) {
        resolve({ damage: { reason: `LMDB crashes on its file (${error?.signal})`, isContained: false } });
      } else {
        reject(
          new Error(`the history cannot be checked: ${errors.trim() || (error?.signal ?? error?.code)}`),
        );
      }
    });
  });
}
