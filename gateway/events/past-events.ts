import type { ChannelEntry } from "../catalog.ts";
import type { EventCursor } from "../cluster-port.ts";

/** Additional methods of a port whose node keeps a history. */
export interface PastEvents {
  /**
   * Reads events that the node no longer has in memory: those of one value of the channel's key after a cursor, up to
   * the applied position.
   */
  readPast(channel: ChannelEntry, key: string, after: EventCursor, listener: PastListener): void;
}

export interface PastListener {
  /** True once it needs no further events. */
  readonly isOver?: boolean;
  /** @param message SBE message from offset 0; messages arrive without a gap and in order */
  onEvent(message: DataView, position: number, step: number, timeUs?: number): void;
  /** Called when everything up to this cursor was delivered. */
  onEnd(cursor: EventCursor): void;
  /** Called when the history lacks a part of the events. */
  onGap(): void;
}
