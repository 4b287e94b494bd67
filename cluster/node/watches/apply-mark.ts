import { closeSync, openSync, readFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { readIfPresent } from "../../optional-file.ts";

// The leader writes this marker too, although that costs it time: otherwise a restart could not tell a command that crashed
// the node from a kill.

/** Name of the file in a node's directory. */
const FILE = "applying";
const FIELDS = 4;

/** Part of the log that is being applied, or was when the process ended. */
export interface ApplyPlace {
  readonly fromIndex: number;
  readonly toIndex: number;
  /** Position of the command; 0 while only the batches are known. */
  readonly position: number;
  /** Number of the handler at the position, from 1: those of timers come before that of the command. */
  readonly step: number;
}

/**
 * Notes for the next process what this one is applying. The file's bytes stay in the page cache, which the system keeps
 * when it ends a process, and nothing waits for a disk. After a power cut they may be old: the next start then only
 * looks more closely.
 *
 * Hot path: two writes of 32 bytes for each turn that applies batches.
 */
export class ApplyMark {
  private readonly file: number;
  private readonly values = new Float64Array(FIELDS);
  private readonly bytes = new Uint8Array(this.values.buffer);

  /** @throws the system's errors */
  constructor(directory: string) {
    this.file = openSync(join(directory, FILE), "w", 0o600);
    this.write();
  }

  /**
   * @returns the place that the node's last process was applying when it ended; `undefined` when it was applying none
   */
  static read(directory: string): ApplyPlace | undefined {
    const bytes = readIfPresent(join(directory, FILE), (path) => readFileSync(path));
    if (bytes === undefined || bytes.length < FIELDS * 8) return undefined;
    const [fromIndex, toIndex, position, step] = new Float64Array(new Uint8Array(bytes).buffer, 0, FIELDS);
    return fromIndex > 0 ? { fromIndex, toIndex, position, step } : undefined;
  }

  /** Notes that these batches are applied from now on. */
  begin(fromIndex: number, toIndex: number, position: number = 0, step: number = 0): void {
    const { values } = this;
    values[0] = fromIndex;
    values[1] = toIndex;
    values[2] = position;
    values[3] = step;
    this.write();
  }

  /** Notes that nothing is applied now. */
  end(): void {
    if (this.values[0] === 0) return;
    this.values[0] = 0;
    this.write();
  }

  close(): void {
    this.end();
    closeSync(this.file);
  }

  private write(): void {
    writeSync(this.file, this.bytes, 0, this.bytes.length, 0);
  }
}
