import type { SessionSocket } from "./client-socket.ts";

export interface TurnTaker {
  /** Sends what has waited, while `hasRoom` is true. */
  flush(nowMs: number): void;
}

/**
 * Shares a full socket among the streams of a connection, in round-robin order. Otherwise the first streams, or the busiest,
 * take all the room that comes free, and a fill waits for ever behind order books.
 */
export class StreamTurns {
  readonly #socket: Pick<SessionSocket, "isSlow">;
  /** In the order of their next turns. */
  readonly #streams = new Set<TurnTaker>();
  /** True from a full socket until every stream has had its turn. */
  #isContended = false;
  #isInRound = false;

  constructor(socket: Pick<SessionSocket, "isSlow">) {
    this.#socket = socket;
  }

  /** True if a stream may send now. While others wait, it may do so only in its turn. */
  get hasRoom(): boolean {
    if (!this.#socket.isSlow) return this.#isInRound || !this.#isContended;
    this.#isContended = true;
    return false;
  }

  add(stream: TurnTaker): void {
    this.#streams.add(stream);
  }

  delete(stream: TurnTaker): void {
    this.#streams.delete(stream);
  }

  /** Gives the streams their turns, until the socket is full. */
  flush(nowMs: number): void {
    if (this.#socket.isSlow) return;
    let servedCount = 0;
    this.#isInRound = true;
    this.#isContended = false;
    for (const stream of this.#streams) {
      stream.flush(nowMs);
      if (!this.hasRoom) break;
      servedCount++;
    }
    this.#isInRound = false;
    // The stream that filled the socket may have had little room, so it goes on, unless the whole round was its own.
    if (this.#isContended) this.#moveToBack(Math.max(1, servedCount));
  }

  #moveToBack(count: number): void {
    for (const stream of [...this.#streams].slice(0, count)) {
      this.#streams.delete(stream);
      this.#streams.add(stream);
    }
  }
}
