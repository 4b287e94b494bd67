import type { EventCursor } from "@lockstep/domain/contract/projection";

/** Events in the order of the log, as records (state-machine/outputs.ts). */
export interface EventStretch {
  /** Cursor behind which the stretch begins: no event between it and the first record is left out. */
  readonly after: EventCursor;
  readonly records: Uint8Array;
  /** Rejected commands of the positions that end in the stretch, as records (rejected-commands.ts). Only a history needs them. */
  readonly rejected?: Uint8Array | undefined;
  /** Pairs of the last position of a batch and the batch's cluster time. */
  readonly times: ArrayLike<number>;
  /** Cursor up to which every event was delivered; `undefined` if that is the last record. */
  readonly through: EventCursor | undefined;
}

/** Takes committed events in order: a history, or a stream to other programs. */
export interface EventTaker {
  /** Cursor up to which everything was taken. */
  readonly cursor: EventCursor;
  /** Takes a stretch that `continues` its cursor, and skips the events that it has taken before. */
  take(stretch: EventStretch): void;
  /** Begins after a position. The events before it are unknown for good. */
  beginAfter(position: number, timeUs: number): void;
}
