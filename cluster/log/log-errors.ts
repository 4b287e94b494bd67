import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Thrown when the stored log, or the state beside it, differs from what was written and acknowledged. */
export class LogCorruptError extends CodedError {
  readonly file: string;
  /** Key of the record in its segment; `undefined` when the file as a whole is bad. */
  readonly key: number | undefined;
  /** Position of the first lost command; `undefined` when unknown. */
  readonly position: number | undefined;
  /** Index of the first lost batch; `undefined` when the state file is bad. */
  readonly index: number | undefined;

  constructor(what: {
    file: string;
    reason: string;
    advice: string;
    key?: number | undefined;
    position?: number | undefined;
    index?: number | undefined;
  }) {
    const place = [
      what.key === undefined ? "" : `key ${what.key}`,
      what.index === undefined ? "" : `index ${what.index}`,
      what.position === undefined ? "" : `position ${what.position}`,
    ].filter((part) => part !== "");
    super(
      "LOG_CORRUPT",
      `${what.file}${place.length > 0 ? ` (${place.join(", ")})` : ""}: ${what.reason}. ${what.advice}`,
    );
    this.file = what.file;
    this.key = what.key;
    this.position = what.position;
    this.index = what.index;
  }
}

/** Reported when a write or sync of the log failed; nothing after it may be acknowledged. */
export class LogWriteError extends CodedError {
  constructor(file: string, reason: string, options?: ErrorOptions) {
    super(
      "LOG_WRITE",
      `${file}: writing the log failed: ${reason}. The process must exit; check the disk ` +
        `(free space, kernel log) before starting it again`,
      options,
    );
  }
}

/** Thrown when another process has the data directory open. */
export class DirectoryInUseError extends CodedError {
  constructor(directory: string, holder: string, options?: ErrorOptions) {
    super(
      "DIRECTORY_IN_USE",
      `${directory} is open in another process (${holder}): stop that one first, or give this one another directory`,
      options,
    );
  }
}

/** Thrown when the data directory belongs to another cluster or node than the configuration names. */
export class WrongDirectoryError extends CodedError {
  constructor(directory: string, what: string, stored: number, configured: number) {
    super(
      "WRONG_DIRECTORY",
      `${directory} belongs to ${what} ${stored}, but the configuration says ${what} ${configured}: ` +
        `${what === "cluster" ? `start it with --cluster ${stored}` : "correct the configuration"}, or start with an empty directory`,
    );
  }
}
