/**
 * An operation of a history that the simulator or clients of real processes recorded. Inputs and outputs are those of
 * the object's model; files have them in JSON, where an undefined output is unknown.
 */
export interface RecordedOperation {
  /** Object of the operation, such as a market. Each object is judged alone, by its own model. */
  readonly object: string;
  /** Number of a process or a session. */
  readonly client: number;
  /**
   * Identifies the operation. A command that concerns several objects is recorded once for each of them, with the same
   * id.
   */
  readonly id: string;
  /** A local query may return an old state; its position identifies the state. */
  readonly kind: "command" | "query" | "local query";
  readonly input: unknown;
  /** Time of a clock that all clients share. */
  readonly calledAt: number;
  /** Undefined without a known end. */
  readonly returnedAt?: number | undefined;
  /** Undefined if unknown. */
  readonly output?: unknown;
  /**
   * Position of a command, or of the state that a query saw. A command without a known end has one if it was found in
   * the log afterwards.
   */
  readonly position?: number | undefined;
  /** Term of the entry with the command, if known. */
  readonly term?: number | undefined;
}

/** A whole history. */
export interface RecordedHistory {
  /**
   * True if commands of unknown outcome were looked up in the log: those without a position then had no effect.
   * Otherwise they may have had one at any time after their call.
   */
  readonly isLogKnown: boolean;
  readonly operations: readonly RecordedOperation[];
}
