import type { Body } from "./envelope.ts";
import type { EventReference } from "./event-references.ts";

/** Marks a message that the log keeps before the client gets it. */
export interface Report {
  /** Order whose state the next gateway reads from the message. */
  readonly orderId?: string;
  /** True if the next gateway needs that state. */
  readonly isOpen?: boolean;
  /** True for the report of an order's acceptance. */
  readonly isFirst?: boolean;
  /** Set if the report can be built again from an event. */
  readonly reference?: EventReference | undefined;
  /** Written fields that the next gateway gets with the message, and the client does not. */
  readonly memo?: string | undefined;
}

/** Message without a number yet, the place of an account's last reported event, or both. */
export interface Waiting {
  readonly type?: string | undefined;
  readonly body?: Body | undefined;
  readonly report?: Report | undefined;
  /** Set for the last message of a connection. */
  readonly onSent?: (() => void) | undefined;
  accountId: number;
  place: string | undefined;
  /** Number of the client's first message that is not answered with this one. */
  readonly nextTargetSeqNum: number;
  /** True if the log must get it in one command with the one before. */
  readonly isJoined: boolean;
}

/** Messages that stay together. */
export const JOINED_MAX = 16;

/** Queue of a session's messages, from which each command of the log takes as many as fit. */
export class WaitingMessages {
  #all: Waiting[] = [];
  /** Number of messages that the log does not keep. */
  #plainCount = 0;
  /** Number of messages that the running `join` has added; undefined outside of one. */
  #joinedCount: number | undefined;

  get count(): number {
    return this.#all.length;
  }

  add(
    type: string | undefined,
    body: Body | undefined,
    report: Report | undefined,
    onSent: (() => void) | undefined,
    nextTargetSeqNum: number,
  ): void {
    const isJoined = this.#joinedCount !== undefined && this.#joinedCount++ % JOINED_MAX > 0;
    this.#all.push({
      type,
      body,
      report,
      onSent,
      accountId: 0,
      place: undefined,
      nextTargetSeqNum,
      isJoined,
    });
    if (type !== undefined && report === undefined) this.#plainCount++;
  }

  addPlace(accountId: number, place: string, nextTargetSeqNum: number): void {
    // Most places follow the report of their event, and need no entry of their own.
    const last = this.#joinedCount ? this.#all.at(-1)! : undefined;
    if (
      last?.report === undefined ||
      last.place !== undefined ||
      last.nextTargetSeqNum !== nextTargetSeqNum
    ) {
      this.add(undefined, undefined, undefined, undefined, nextTargetSeqNum);
    }
    const waiting = this.#all.at(-1)!;
    waiting.accountId = accountId;
    waiting.place = place;
  }

  /** Keeps all that a function adds together. */
  join(add: () => void): void {
    if (this.#joinedCount !== undefined) return add();
    this.#joinedCount = 0;
    try {
      add();
    } finally {
      this.#joinedCount = undefined;
    }
  }

  /** Hands on the first messages while there is room for reports, and none behind the last one of a connection. */
  take(hasRoom: () => boolean, onEach: (waiting: Waiting) => void): Waiting[] {
    let count = 0;
    for (const waiting of this.#all) {
      const mayBeReport = waiting.report !== undefined || this.#all.at(count + 1)?.isJoined === true;
      if (mayBeReport && !waiting.isJoined && !hasRoom()) break;
      count++;
      if (isPlain(waiting)) this.#plainCount--;
      onEach(waiting);
      if (waiting.onSent) break;
    }
    return this.#all.splice(0, count);
  }

  /** Takes the messages that the log does not keep, so that heartbeats and a Logout pass reports that wait for room. */
  takePlain(): Waiting[] {
    if (this.#plainCount === 0) return [];
    const plain = this.#all.filter(isPlain);
    this.#all = this.#all.filter((waiting) => !isPlain(waiting));
    this.#plainCount = 0;
    const last = plain.findIndex(({ onSent }) => onSent !== undefined);
    return last < 0 ? plain : plain.slice(0, last + 1);
  }
}

const isPlain = ({ type, report }: Waiting): boolean => type !== undefined && report === undefined;
